"""A failure spreads along the assumed calls of stand-ins, and each explanation follows them to its cause."""

import re
from dataclasses import replace
from functools import partial

import pytest

from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import story_of
from core.analysis.readmodel.secrecy import CAUSES
from core.analysis.references.model import Kind
from core.analysis.references.stand_ins import infer
from core.analysis.references.table import references_of
from core.journal.events import RequestsCounted
from core.lib.kube.stand_ins import Call, Evidence, StandIn, configmaps_of
from core.web.dashboard.application.traffic_map import traffic_map
from core.web.dashboard.inspect.explaining import explained
from core.web.dashboard.inspect.panel import Panel, well
from core.web.dashboard.outlook import outlook_of
from tests.support.analysis.incidents.fix_cases import play
from tests.support.analysis.incidents.manifests import create, manifest, service, workload
from tests.support.analysis.why.asked import asked
from tests.support.analysis.why.outlook import inject
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

DATABASES = {
    "postgres": (5432, "image: 'postgres:16', env: [{name: POSTGRES_PASSWORD, value: a}]"),
    "mysql": (3306, "image: 'mysql:8', env: [{name: MYSQL_ROOT_PASSWORD, value: a}]"),
    "mongo": (27017, "image: 'mongo:7'"),
    "redis": (6379, "image: 'redis:7'"),
}
PROXY = "server { listen 80; location /api/ { proxy_pass http://api:8080; } }"
ASSUMED = "api runs a stand-in. That it needs db:{port} for each request is an assumption, based on DB_HOST, DB_PORT."
INGRESS = "object/ingresses.networking.k8s.io/default/quiz"


def on(node: int, more: str = "") -> str:
    return f"nodeSelector: {{kubernetes.io/hostname: worker-{node}}}, terminationGracePeriodSeconds: 1, {more}"


def three_tiers(database: str = "postgres", *, has_proxy: bool = True, settings=None) -> World:
    """Without a proxy, the front end is a stand-in too."""
    port, container = DATABASES[database]
    variables = f"env: [{{name: DB_HOST, value: db}}, {{name: DB_PORT, value: '{port}'}}]"
    front = workload("front", "image: 'acme/front:1', env: [{name: API_URL, value: 'http://api:8080'}]", on(1))
    if has_proxy:
        mount = "volumeMounts: [{name: site, mountPath: /etc/nginx/conf.d}]"
        front = workload("front", mount, on(1, "volumes: [{name: site, configMap: {name: site}}]"))
    ingress = manifest("Ingress", "quiz", "spec: {defaultBackend: {service: {name: front, port: {number: 80}}}}")
    objects = [
        manifest("ConfigMap", "site") | {"data": {"default.conf": PROXY}},
        service("db", ports=f"{{port: {port}}}"),
        service("api", ports="{port: 8080}"),
        service("front"),
        workload("db", container, on(2)),
        workload("api", f"image: 'acme/api:1', ports: [{{containerPort: 8080}}], {variables}", on(1)),
        front,
        ingress,
    ]
    world = World(members=1, workers=2)
    inferred = infer([each | {"metadata": each["metadata"] | {"namespace": "default"}} for each in objects])
    for each in configmaps_of(settings or inferred.settings, ()):
        create(world, each, "kube-public")
    for each in objects:
        create(world, each)
    return play(world, 40, "annotate ingress quiz 'cluster-viz.dev/users=10 /api/questions'", 15)


def crash(world: World) -> None:
    play(world, """patch deploy db -p '{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}}'""")
    patch = '[{"op": "add", "path": "/spec/template/spec/containers/0/command", "value": ["false"]}]'
    play(world, f"patch deploy db --type=json -p '{patch}'", 40)


def delete_pod(world: World) -> None:
    play(world, "cordon worker-2", "delete pod -l app=db --wait=false", 40)


def power_off(world: World) -> None:
    inject(world, "kill node/worker-2")
    world.run(30)


def command(line: str, world: World) -> None:
    play(world, line, 40)


OUTAGES = {
    # the database, whether nginx is in front, what happens, the cause, and the status on the database's card
    "scaled": (
        "postgres",
        True,
        partial(command, "scale deploy db --replicas=0"),
        "Deployment db is scaled to 0",
        "no endpoints",
    ),
    "deleted": ("mysql", False, delete_pod, "worker-2 is cordoned", "Pending"),
    "crashing": ("mongo", True, crash, "in Deployment db", "CrashLoopBackOff"),
    "node": ("redis", False, power_off, "worker-2", "worker-2 is off"),
}


def statuses(view):
    return {card.name: card.status for card in traffic_map(view).cards}


SUBJECTS = "service/default/api", "service/default/front", INGRESS, "object/deployments.apps/default/front"


@pytest.mark.parametrize("outage", OUTAGES)
def test_each_explanation_follows_the_calls_to_the_database(outage):
    database, has_proxy, kill, cause, status = OUTAGES[outage]
    kill(world := three_tiers(database, has_proxy=has_proxy))
    view, assumed = view_of(world), ASSUMED.format(port=DATABASES[database][0])
    for subject in SUBJECTS:
        text = asked(view, subject)[0]
        assert assumed in text.partition("[fails]")[0]
        assert cause in text.partition("api depends on db, and its calls are failing.")[2]
    assert "quiz sends requests to the Service front, and they fail" in asked(view, INGRESS)[0]
    (incident,) = incidents(view)
    line = outlook_of(view)
    assert re.search(r"\bdb\b", f"{line.headline} {line.detail}")
    assert story_of(view, incident).steps[0].text == assumed
    assert statuses(view).items() >= {("front", "errors from api"), ("api", "cannot reach db"), ("db", status)}
    headline = explained(view, SUBJECTS[1], Panel("", "", "net", well(""))).why.text
    assert re.search(r"\bdb\b|worker-2", headline.partition("is an assumption")[2])


def test_a_failed_lookup_does_not_explain_the_next_outage():
    play(world := three_tiers(), "delete service db", 10)
    assert "DNS lookup failed" in asked(view_of(world), SUBJECTS[1])[0]
    play(world, "expose deploy db --port 5432", 3)
    inject(world, "kill node/worker-2")
    world.run(12)
    text = asked(view_of(world), SUBJECTS[1])[0]
    assert "worker-2" in text
    assert "DNS lookup failed" not in text


def test_users_get_the_status_that_a_stand_in_sends():
    command("scale deploy db --replicas=0", world := three_tiers())
    (newest,) = view_of(world).journal(RequestsCounted, most=1)
    assert {(row.page, row.status) for row in newest.event.pages} == {("/api/questions", 500)}


@pytest.mark.parametrize(
    ("variable", "mistake", "status"),
    [
        ("DB_HOST=dbb", "has no Service dbb. The closest match is db.", "cannot reach dbb"),
        ("DB_PORT=5433", "The Service db has no port 5433/TCP, which api calls.", "cannot reach db"),
    ],
)
def test_a_wrong_address_names_its_variable_and_the_service(variable, mistake, status):
    command(f"set env deploy/api {variable}", world := three_tiers())
    view = view_of(world)
    for subject in SUBJECTS:
        assumption, _, reasons = asked(view, subject)[0].partition("[fails]")
        assert variable.partition("=")[0] in assumption
        assert mistake in reasons
    assert statuses(view).items() >= {("front", "errors from api"), ("api", status)}
    hidden = replace(view, hidden={CAUSES: "a lab"})
    assert "assumption" not in asked(hidden, "service/default/front")[0]
    assert not any("cannot reach" in each for each in statuses(hidden).values())


@pytest.mark.parametrize(
    ("evidence", "text"),
    [
        (Evidence.USER, "api runs a stand-in. It calls front:81 for each request, as its settings say."),
        (Evidence.UNCALLED, "api runs a stand-in. That it needs front:81 for each request is an assumption."),
    ],
)
def test_the_settings_decide_what_is_drawn_and_said(evidence, text):
    stand_in = StandIn(calls=(Call("tcp://front:81", evidence),))
    view = view_of(three_tiers(settings={"Deployment/default/api": {"main": stand_in}}))
    assert [each.desired for each in references_of(view, Kind.HOST)] == ["front"]  # although DB_HOST names db
    assert text in asked(view, "service/default/api")[0]
