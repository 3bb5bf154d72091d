"""The form of a stand-in, and the one click after `kubectl apply`."""

import pytest
from django.test import Client

from core.lib.kube.pods import is_ready
from core.lib.kube.stand_ins import CONFIGMAP, NAMESPACE, Call, Evidence, StandIn, configmaps_of, key_for, stand_ins_in
from core.lib.kube.users import USERS
from core.models import LabRun
from core.web.dashboard.inspect.stand_in import section_about
from tests.support.analysis.incidents.fix_cases import play
from tests.support.analysis.incidents.readers import causes, why
from tests.support.analysis.why.outlook import get
from tests.support.kubernetes.own_application import database, deployment, service
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

API, PANEL = "Deployment/default/api", "object/deployments.apps/default/api"
DB_CALL = Call("tcp://$DB_HOST:5432", Evidence.VARIABLE, "DB_HOST")


@pytest.fixture
def world():
    api = deployment("api", "shop-api:dev", 8080, {"DB_HOST": "db"})
    return play(World(members=1, workers=1), *database(), api, service("api", 80, 8080, type="LoadBalancer"), 60)


def post(world, **data):
    with in_virtual_time(world):
        url = f"/clusters/{world.cluster.name}/stand-in"
        return Client(headers={"Host": "localhost"}).post(url, {"target": API, "container": "app", **data})


def stored(world):
    return stand_ins_in(world.get("configmaps", NAMESPACE, CONFIGMAP)).settings[API]["app"]


def test_one_click_runs_a_local_image_that_needs_its_database(world):
    assert "Run as a stand-in" in get(world).json()["pane"]
    assert "Run as a stand-in" in get(world, f"inspect/{PANEL}").text
    assert post(world, verb="infer").status_code == 204
    world.run(8)
    assert all(map(is_ready, world.all("pods", "default")))
    assert stored(world) == StandIn(calls=(DB_CALL,))
    assert "The variable DB_HOST names it." in get(world, f"inspect/{PANEL}").text

    play(world, f"annotate service api {USERS}=20", 60)
    assert causes(world) == []
    play(world, "set env deploy/api DB_HOST=dbb", 60)
    assert "the namespace default has no Service dbb" in why(world)
    assert causes(world) == ["update Deployment api"]
    play(world, "set env deploy/api DB_HOST=db", 120, "scale deploy/db --replicas=0", 60)
    assert "That it needs db:5432 for each request is an assumption, based on DB_HOST." in why(world)
    assert "2. Deployment db is scaled to 0 replicas.\n  3. api depends on db" in why(world)
    play(world, "scale deploy/db --replicas=1", 120)
    post(world, calls="tcp://db:5433")
    world.run(60)
    assert causes(world) == [f"update ConfigMap {CONFIGMAP}"]


def test_the_form_saves_valid_settings_and_names_an_invalid_one(world):
    post(world, verb="infer")
    post(world, ports="8080, 9090", calls=f"{DB_CALL.url}\r\nhttp://auth", start_seconds="2.5", memory="64")
    saved = StandIn((8080, 9090), (DB_CALL, Call("http://auth")), 2.5, 64)
    assert stored(world) == saved
    for field, value, message in (
        ("ports", "80.5", "ports from 1 to 65535"),
        ("calls", "db", '"db" is not a call'),
        ("calls", "tcp://db", "is not a call"),
        ("start_seconds", "nan", "from 0 to 3600 seconds"),
        ("memory", "0", "amount of memory"),
        ("container", "other", "runs no stand-in"),
        ("target", "Deployment/default/db", "has no stand-in"),
        ("target", "Deployment", "has no stand-in"),
    ):
        response = post(world, **{field: value})
        assert (response.status_code, message in response.text) == (400, True), (field, response.text)
    assert stored(world) == saved
    assert get(world, f"stand-in?target={API}").url.endswith(f"/?section=stand-in#{PANEL}")


def test_a_lab_offers_no_stand_in(world):
    assert section_about(view_of(world), PANEL)
    LabRun.objects.create(cluster=world.cluster, lab="basics-pods")
    world.cluster.refresh_from_db()
    assert section_about(view_of(world), PANEL) is None
    assert post(world, verb="infer").status_code == 409


def test_the_panel_explains_each_inferred_call_and_an_invalid_entry(world):
    calls = tuple(Call(f"tcp://db:{port}", evidence, "x") for port, evidence in enumerate(Evidence, 1))
    play(world, *configmaps_of({API: {"app": StandIn(calls=calls)}}, ()))
    [form] = section_about(view_of(world), PANEL).forms
    assert [reason for _, reason in form.reasons] == [
        "The variable x names it.",
        "The container's arguments name it.",
        "The file x names it.",
        "Assumed, because the init container x waits for it.",
        "Assumed, because both get variables from x.",
        "Assumed, because the NetworkPolicy x allows it.",
        "Assumed, because nothing else calls this Service.",
    ]
    play(world, f"""-n {NAMESPACE} patch configmap {CONFIGMAP} -p '{{"data": {{"{key_for(API)}": "["}}}}'""")
    assert "The stored settings are invalid" in get(world, f"inspect/{PANEL}").text
