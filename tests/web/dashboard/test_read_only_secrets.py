"""Plants Secret values, and searches every route, feed message and shareable export of a read-only visitor."""

import gzip
import re
from base64 import b64decode, b64encode
from itertools import product
from urllib.parse import quote

import pytest
from asgiref.sync import async_to_sync, sync_to_async
from channels.testing import WebsocketCommunicator
from django.contrib.auth.models import User
from django.http import HttpResponse
from django.test import Client
from django.urls import reverse

from core.analysis.incidents.explanations import explain
from core.analysis.readmodel.secret_filter import NOTICE, SecretFilter
from core.analysis.why.mismatches import CORRECT_COMMAND
from core.journal.events import Intervened
from core.journal.reading import newest
from core.lib.kube.objects import key_of
from core.models import Cluster, Course
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.faults import act
from core.teaching.demos.export.page import export_demo
from core.teaching.demos.script import read_script
from core.web.common.access.rights import Permission
from core.web.common.guards.permissions import CLUSTERS
from core.web.common.policies import declared
from core.web.dashboard import socket_guard
from core.web.dashboard.feed.scribe import mark_watched
from core.web.dashboard.hidden_names import with_aliases
from core.web.dashboard.inspect.panel_access import as_seen
from core.web.dashboard.inspect.pod.facts import upcoming
from core.web.dashboard.inspect.registry import PANELS
from core.web.dashboard.parts.rendering import part_names
from core.web.dashboard.recording.page import content_of
from core.web.dashboard.recording.period import period_of
from core.web.dashboard.routing import SOCKETS, websocket_application
from tests.support.readers.readers import CLUSTER_ROUTES, LINK
from tests.support.teaching.classroom.people import address_of, allow_embedding, student_in
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.web.dashboard import hand
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

PLANTED = re.compile(rf"planted|PLANTED|{b64encode(b'plante').decode()}")
UPPER = "tr a-z1 A-Z7"  # no search for the value finds the result
VARIABLE = "env: [{name: PW, valueFrom: {secretKeyRef: {name: login, key: PW}}}]"
ENV_FROM = "envFrom: [{secretRef: {name: login}}]"
MOUNT = "volumeMounts: [{name: v, mountPath: /v}]"
FAIL = f"echo error: $PW | {UPPER}; exit 1"
FAILS = f"{{exec: {{command: [sh, -c, '{FAIL}']}}}}"


def container(script, more="", name="app"):
    return f"{{name: {name}, image: 'busybox:1.36', command: [sh, -c, '{script}'], {more}}}"


def running(script, more=""):
    return f"containers: [{container(script, more)}]"


PODS = {
    "env": running(FAIL, f"{VARIABLE}, terminationMessagePolicy: FallbackToLogsOnError"),
    "probe": running("sleep 999", f"{ENV_FROM}, readinessProbe: {FAILS}"),
    "gone": running("sleep 999", f"{ENV_FROM}, livenessProbe: {FAILS}"),
    "hook": running("sleep 999", f"{VARIABLE}, lifecycle: {{postStart: {FAILS}}}"),
    "start": f"containers: [{{name: app, image: 'busybox:1.36', command: [$(PW)], {VARIABLE}}}]",
    "volume": running(f"{UPPER} < /v/PW | tee /dev/termination-log; exit 1", MOUNT)
    + ", volumes: [{name: v, secret: {secretName: login}}]",
    "projected": running(f"N=/tmp/`{UPPER} < /v/PW`; echo $N; mkdir $N; ln -s /bin/sleep $N; $N/sleep 999", MOUNT)
    + ", volumes: [{name: v, projected: {sources: [{secret: {name: login}}]}}]",
    "init": running("ls /v; sleep 999", MOUNT)
    + f", initContainers: [{container(f'touch /v/`echo $PW | {UPPER}`', f'{VARIABLE}, {MOUNT}', 'first')}]"
    + ", volumes: [{name: v, emptyDir: {}}]",
    "debugged": running("sleep 999"),
    "caller": running(
        "while sleep 5; do for url in web/$PW web/`echo $PW | base64` $URL $PW; do wget -T 1 -O - $url; done; done",
        ENV_FROM,
    ),
    "plain": running(
        "echo harmless $COPY; cat /var/run/secrets/*/*/token; sleep 999", "envFrom: [{configMapRef: {name: copy}}]"
    ),
}
SECRET = (
    "{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {PW: planted-1, URL: 'http://web/planted/x'}}"
)


def pod(name):
    spec = f"terminationGracePeriodSeconds: 1, {PODS[name]}"
    return f"{{apiVersion: v1, kind: Pod, metadata: {{name: {name}}}, spec: {{{spec}}}}}"


@played_once
def planted() -> World:
    """In the end, the Secret was changed and deleted, and a Pod without a Secret has taken the name `gone`."""
    world = World("demo", members=1, workers=1)
    mark_watched(world.cluster)
    kubectl(world, "run web --image=nginx:1.27 --port=80 --expose")
    kubectl(world, "create configmap copy --from-literal=COPY=planted-1")
    hand.kubectl(world, "apply -f -", stdin="\n---\n".join([SECRET, *map(pod, PODS)]).encode())
    world.run(10)
    patch = f"spec: {{ephemeralContainers: [{container(FAIL, VARIABLE, 'debugger')}]}}"
    kubectl(world, f'patch pod debugged --subresource=ephemeralcontainers -p "{patch}"')
    act(world.cluster, "kill", "pod/default/caller", now=world.clock.now)
    world.run(25)
    world.patch("secrets", "default", "login", {"stringData": {"PW": "planted-2"}})
    kubectl(world, "delete pod gone --force")
    kubectl(world, "run gone --image=nginx:1.27")
    world.run(5)
    kubectl(world, "delete secret login")
    world.run(1)
    return world


@pytest.fixture
def world():
    world = planted()
    with in_virtual_time(world):
        yield world


class Visitor:
    """The owner's browser, or one that has opened a share link."""

    def __init__(self, world, *, is_read_only=True):
        self.client, self.prefix = Client(), ""
        if is_read_only:
            self.prefix = self.client.get(address_of(world.cluster)).url.rstrip("/")

    def get(self, path):
        response = self.client.get(f"{self.prefix}{path if path[0] == '/' else '/clusters/demo/' + path}")
        assert response.status_code < 500, path
        return re.sub('<wbr>|<span class="name">|</span>', "", response.text)


def leaks(content):
    text = str(content)
    return [text[max(0, found.start() - 80) : found.end()] for found in PLANTED.finditer(text)][:2]


def addresses(view):
    """Yield each route and panel, and the pages about each object that the test has created."""
    values = {name: ["demo"] for name in CLUSTERS} | {"kind": sorted(PANELS), "subject": ["default/env/app"]}
    values["seq"] = [entry.seq for entry in newest(view.cluster.pk, [Intervened], 1)]
    for route in CLUSTER_ROUTES:
        names = list(route.pattern.converters)
        for arguments in product(*(values.get(name, ["1"]) for name in names)):
            yield reverse(route.name, kwargs=dict(zip(names, arguments, strict=True))) + "?from=0&q=failing&seen=34"
    yield from (f"part?name={quote(name)}" for name in part_names(view, 20))
    yield from (f"inspect/{kind}/default/web?" for kind in ("service", "waterfall"))
    yield from (f"inspect/{each}/worker-1?" for each in ("node", "component/kubelet", "component/runtime"))
    yield from ("text/?", "application.json?level=traffic", "inspect/everything/events?")
    for name in (*PODS, "web"):
        yield from (f"inspect/pod/default/{name}?", f"application.json?focus=pod/default/{name}")
    warnings = [each for each in view.objects.all("events", "default") if leaks(each)]
    paths = [*(f"events/{key_of(each)}" for each in warnings), *(f"pods/default/{name}" for name in PODS)]
    for path in (*paths, "secrets/default/login", "configmaps/default/copy"):
        yield from (f"inspect/{kind}/{path}?" for kind in ("object", "versions", "keys", "follow"))
        yield from (f"reconciliation.json?follow={path}&index={index}&snapshot" for index in (0, 2, 50))


@pytest.mark.parametrize("time", ["", "&at=34"])
def test_no_route_has_a_value(world, time):
    visitor = Visitor(world)
    pages = {path: visitor.get(path + time) for path in addresses(view_of(world))}
    links = {link for page in pages.values() for link in LINK.findall(page)}
    more = [f"inspect/{kind}/{rest}?{time}" for kind, rest in links if kind in ("container", "waterfall", "packet")]
    revisions = world.cluster.revisions.filter(value__icontains="planted").values_list("revision", flat=True)
    more += [f"history.json?revision={revision}" for revision in revisions] + ["replay.json?at=0&step=10"]
    pages |= {path: visitor.get(path) for path in more}
    assert {path: found for path, page in pages.items() if (found := leaks(page))} == {}


def test_a_notice_stands_where_the_owner_reads_the_output(world):
    visitor, owner = Visitor(world), Visitor(world, is_read_only=False)
    paths = [f"inspect/pod/default/{name}" for name in PODS if name not in ("plain", "debugged", "gone")]
    paths += [f"inspect/container/default/{each}" for each in ("debugged/debugger", "init/app", "projected/app")]
    paths += ["inspect/object/pods/default/volume", "inspect/pod/default/gone?at=34", "replay.json?at=0&step=10"]
    for path in (*paths, "text/", "snapshot.json"):
        pages = [each.get(path) for each in (visitor, owner, visitor)]  # no cache may mix them up
        found = [(bool(leaks(page)), NOTICE[:20] in page) for page in pages]
        assert found == [(False, True), (True, False), (False, True)], path


def test_an_explanation_guesses_no_cause_without_the_log(world):
    view = view_of(world)
    chains = [explain(each, "pod/default/env") for each in (view, as_seen(view, frozenset()))]
    assert [CORRECT_COMMAND in repr(chain) for chain in chains] == [True, False]


def test_other_pods_keep_their_logs_with_masks(world):
    visitor, owner = Visitor(world), Visitor(world, is_read_only=False)
    assert "GET /planted-1" in owner.get("inspect/container/default/web/web")
    assert "GET /•••" in visitor.get("inspect/container/default/web/web")
    assert "eyJhbGci" in owner.get("inspect/pod/default/plain")
    assert "harmless •••&#10;•••&#10;" in visitor.get("inspect/pod/default/plain")
    assert "start worker" in visitor.get("inspect/container/default/gone/gone")


def test_values_stay_hidden_after_the_history_has_lost_their_secret_and_pod(world):
    world.cluster.revisions.filter(resource="secrets").delete()
    world.cluster.revisions.filter(key="/registry/pods/default/gone", value__contains="secretRef").delete()
    visitor = Visitor(world)
    assert leaks([visitor.get(path) for path in ("inspect/pod/default/web", "replay.json?at=0&step=10")]) == []


def test_a_new_secret_is_masked_at_once(world):
    visitor = Visitor(world)
    assert "Wget" in visitor.get("inspect/pod/default/web")
    kubectl(world, "create secret generic late --from-literal=agent=Wget")
    assert "Wget" not in visitor.get("inspect/pod/default/web")


def test_a_large_secret_is_masked_by_line(world):
    lines = "\n".join(f"{number}-planted" for number in range(40_000))
    world.create("secrets", {"metadata": {"name": "large", "namespace": "default"}, "stringData": {"a": lines}})
    data = {"one": "see 123-planted", "all": lines, "other": "harmless"}
    shown = SecretFilter(view_of(world).cluster.pk).api_object({"data": data})
    assert shown["data"] == {"one": "see •••", "all": "•••", "other": "harmless"}


COPIES = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: copy}
spec:
  selector: {matchLabels: {a: planted-1}, matchExpressions: [{key: a, operator: In, values: [planted-1]}]}
  template:
    metadata: {labels: {a: planted-1}}
    spec:
      containers:
      - {name: app, image: 'nginx:1.27', volumeMounts: [{name: v, mountPath: /v}],
         readinessProbe: {httpGet: {port: 80, path: '/?key=planted-1'}}}
      volumes: [{name: v, configMap: {name: copy}}]
---
{apiVersion: v1, kind: Service, metadata: {name: copy}, spec: {selector: {a: planted-1}, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: copy}, binaryData: {a: cGxhbnRlZC0x}}
---
{apiVersion: v1, kind: Secret, metadata: {name: copy, annotations: {a: planted-1}}, stringData: {a: planted-1}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: copy}
spec: {rules: [{http: {paths: [{path: /planted-1, pathType: Exact, backend: {service: {name: copy, port: {number: 80}}}}]}}]}
"""


def test_copies_of_a_value_in_manifests_are_masked():
    world = World("demo", members=1, workers=1)
    hand.kubectl(world, "apply -f -", stdin=COPIES.encode())
    world.run(40)
    (copy,) = view_of(world).objects.all("pods", "default")
    key = key_of(copy)
    kinds = ("deployments.apps", "services", "configmaps", "secrets", "ingresses.networking.k8s.io")
    paths = [f"inspect/{panel}/{kind}/default/copy" for kind in kinds for panel in ("object", "versions", "keys")]
    paths += [f"inspect/pod/{key}", f"inspect/container/{key}/app", "inspect/service/default/copy", "text/"]
    paths += ["snapshot.json", "replay.json?at=0&step=10", "outlook.json", f"application.json?focus=pod/{key}"]
    with in_virtual_time(world):
        visitor = Visitor(world)
        assert explain(as_seen(view_of(world), frozenset()), "service/default/copy") is None
        assert upcoming(as_seen(view_of(world), frozenset()), copy) == upcoming(view_of(world), copy)
        kubectl(world, "annotate secret copy b=planted-1")
        paths.append(f"history.json?revision={view_of(world).cluster.revision}")
        world.patch("services", "default", "copy", {"spec": {"selector": {"a": "planted-1x"}}})
        world.run(40)
        pages = {path: visitor.get(path) for path in paths}
    assert {path: found for path, page in pages.items() if (found := leaks(page))} == {}
    assert "a=•••x" in pages["snapshot.json"]


NAMED = """
{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: plantedhorse, user: postgres, protocol: http}}
---
apiVersion: v1
kind: Pod
metadata: {name: app-plantedhorse, labels: {plantedhorse: plantedhorse}}
spec:
  containers:
  - name: plantedhorse
    image: nginx:1.27
    workingDir: /plantedhorse
    env:
    - {name: URL, value: 'redis://default:plantedhorse@redis'}
    - {name: HEX, value: 706c616e746564686f727365}
    - {name: OTHER, value: 'http://postgres'}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: copy, namespace: kube-system}, data: {plantedhorse: OnBsYW50ZWRob3JzZQ==}}
---
apiVersion: v1
kind: Event
metadata: {name: own}
involvedObject: {kind: Pod, name: app-plantedhorse, namespace: default}
type: Warning
reason: plantedhorse
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: copy}
spec:
  rules:
  - host: plantedhorse.example
    http: {paths: [{path: /plantedhorse, pathType: Exact, backend: {service: {name: copy, port: {number: 80}}}}]}
"""


def test_a_plain_password_is_hidden_in_names_keys_and_reasons():
    world = World("demo", members=1, workers=1)
    mark_watched(world.cluster)
    hand.kubectl(world, "apply -f -", stdin=NAMED.encode())
    world.run(20)
    with in_virtual_time(world):
        visitor = Visitor(world)
        alias = re.search(r"app-hidden-\w+", visitor.get("snapshot.json"))[0]
        paths = [f"inspect/{panel}/default/{alias}" for panel in ("object/pods", "pod", "versions/pods", "follow/pods")]
        paths += ["inspect/object/configmaps/kube-system/copy", "inspect/object/events/default/own", "text/"]
        paths += [
            "snapshot.json",
            "replay.json?at=0&step=10",
            "outlook.json",
            f"application.json?focus=pod/default/{alias}",
        ]
        pages = {path: visitor.get(path) for path in paths}
        pages["recording"] = content_of(period_of(view_of(world).cluster, "", ""))
    assert {path: found for path, page in pages.items() if (found := leaks(page))} == {}
    manifest = pages[paths[0]]
    assert [
        text for text in ("redis://default:•••@redis", "http://postgres", "nginx:1.27") if text not in manifest
    ] == []
    assert "706c616e" not in manifest
    assert "OnBsYW50" not in pages["inspect/object/configmaps/kube-system/copy"]
    assert alias in str(pages["recording"])


def test_a_name_that_appears_during_a_request_gets_its_alias(rf):
    world = World("demo", members=1, workers=1)
    hand.kubectl(world, "create secret generic login --from-literal=a=plantedhorse")

    def view(request):
        hand.kubectl(world, "create configmap app-plantedhorse")
        return HttpResponse("app-plantedhorse")

    assert re.fullmatch(r"app-hidden-\w+", with_aliases(rf.get("/"), world.cluster.pk, view).text)


def test_any_field_of_a_custom_object_is_masked(world):
    obj = {"apiVersion": "example.com/v1", "kind": "Database", "metadata": {"name": "db"}, "spec": {"pw": "planted-1"}}
    assert SecretFilter(view_of(world).cluster.pk).api_object(obj) == obj | {"spec": {"pw": "•••"}}


def before_probes(world):
    """Let the probes fail again, and return the cluster's row from before that."""
    server_of(world.cluster.pk).cache.catch_up()
    cluster = Cluster.read(world.cluster.pk)
    world.run(11)
    return cluster


def feed(path, client, cluster):
    cookies = "; ".join(f"{name}={each.value}" for name, each in client.cookies.items())
    headers = [(b"host", b"localhost"), (b"origin", b"http://localhost"), (b"cookie", cookies.encode())]
    query = f"since={cluster.revision}.{cluster.journal_seq}&reports=1"
    return WebsocketCommunicator(socket_guard.guarded(websocket_application), f"{path}?{query}", headers=headers)


async def read_until(socket, mark):
    text = ""
    for _ in range(60):  # a quiet feed ticks
        text += await socket.receive_from(30)
        if mark in text:
            return text
    raise AssertionError(text)


def staff_browser(world, role):
    client, user = Client(), User.objects.create_user("tess", is_staff=True)
    course = student_in(world.cluster, "Eve").enrollment.course
    Course.objects.update(teacher=User.objects.create_user("olga", is_staff=True))
    getattr(course, role).add(user)
    client.force_login(user)
    return client


def test_no_feed_has_a_value_while_the_owner_gets_it(world, settings):
    allow_embedding(settings)
    link, cluster = Visitor(world), before_probes(world)
    values = {"name": "demo", "door": cluster.link.door, "key": link.client.cookies["key"].value, "lang": "de"}
    routes = [each for each in SOCKETS if declared[each.name, each.callback].permission == Permission.LOOK]
    paths = [re.sub(r"<slug:(\w+)>", lambda found: values[found[1]], f"/{each.pattern}") for each in routes]
    assistant = staff_browser(world, "assistants")
    clients = [(path, assistant if path.startswith("/ws") else link.client) for path in paths]

    owner = Client()
    owner.force_login(User.objects.get(username="olga"))

    async def listen():
        sockets = [feed(path, client, cluster) for path, client in [("/ws/clusters/demo/", owner), *clients]]
        for socket in sockets:
            assert (await socket.connect(30))[0]
        first = [await read_until(socket, '"t":"report"') for socket in sockets]
        await sync_to_async(world.run)(11)
        later = [await read_until(socket, '"reason":"Unhealthy"') for socket in sockets]
        for socket in sockets:
            await socket.disconnect()
        return first, later

    for owner, *others in async_to_sync(listen)():
        assert leaks(owner)
        assert leaks(others) == []
        assert NOTICE in others[0]


def test_the_feed_closes_when_a_teacher_becomes_an_assistant(world, monkeypatch):
    monkeypatch.setattr(socket_guard, "RECHECK_SECONDS", 0.0)
    client, cluster = staff_browser(world, "co_teachers"), before_probes(world)

    def demote():
        course = Course.objects.get()
        course.assistants.set(course.co_teachers.all())
        course.co_teachers.clear()

    async def listen():
        socket = feed("/ws/clusters/demo/", client, cluster)
        await socket.connect(30)
        assert leaks(await read_until(socket, '"t":"report"'))
        await sync_to_async(demote)()
        await read_until(socket, '"shut"')
        await socket.disconnect()

    async_to_sync(listen)()


def test_no_recording_has_a_value(world):
    assert leaks(content_of(period_of(view_of(world).cluster, "", ""))) == []


def test_no_exported_demo_has_a_value(tmp_path):
    objects = "\n| ---\n| ".join([SECRET, *map(pod, ("env", "probe", "caller"))])
    script = f"# Secrets\n# Planting.\n\n> cluster --members 1 --workers 1 --pause-scenes yes\n| {objects}\n\n"
    script += "> speed 20\n> run 10s\n> kubectl run web --image=nginx:1.27 --port=80 --expose\n> run 30s\n"
    script += "> kubectl logs web --tail=4\n> level application\n"
    script += "\n".join(f"> open pod/default/{name}\n# Look.\n" for name in ("env", "probe", "web"))
    (tmp_path / "own.txt").write_text(script)
    page = export_demo(read_script(tmp_path / "own.txt"), ["en"])["en"].decode()
    content = gzip.decompress(b64decode(re.search(r"H4sI[\w+/=]+", page)[0])).decode()
    assert leaks(content) == []
    assert NOTICE in content
    assert "GET /•••" in content
