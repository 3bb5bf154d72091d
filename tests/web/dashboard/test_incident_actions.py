"""An incident has one main action, and gives the diagram its focus, its marks and its figures."""

import re
from html import unescape

import pytest
from django.test import Client

from core.analysis.incidents.fixes import client as fixes
from core.analysis.incidents.fixes.model import Progress, SearchResult
from core.analysis.readmodel.secrecy import CAUSES
from core.journal.events import Continued
from core.kubernetes.etcd import Group
from core.models import ChaosExperiment
from core.simulator.jobs import positions
from core.web.common.job_position import browser_key
from tests.support.analysis.why.outlook import get, inject, web_cluster
from tests.support.linux.kernel.load.shop import change, shop
from tests.support.traffic.clusters import add_client, isolate, kubectl
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def broken(monkeypatch) -> World:
    monkeypatch.setattr(fixes, "find_fix", lambda view, incident, _: [fixes.find_fix_inline(view, incident)])
    change(world := web_cluster(), "web", image="nginx:nope-x")
    world.run(30)
    return world


def post(world: World, action: str, **fields: str):
    with in_virtual_time(world):
        return Client().post(f"/clusters/{world.cluster.name}/do/{action}", fields)


def data(html: str, name: str) -> str:
    return unescape(re.findall(f'data-{name}="([^"]+)"', html)[0])


def search(world: World) -> str:
    return post(world, "find-fix", target=data(get(world).json()["pane"], "target")).text


def buttons(world: World) -> list[str]:
    return re.findall(r">\s*([^<>]+?)\s*</button>", get(world).json()["pane"])


@pytest.mark.parametrize(
    ("faults", "label"),
    [
        (["kill etcd-0", "kill etcd-1"], "Restart"),
        (["kill node/worker-1"], "Restart"),
        (["partition node/worker-1 apiserver"], "End the fault"),
    ],
)
def test_the_main_action_ends_an_injected_fault(faults, label):
    inject(world := web_cluster(), *faults)
    world.run(10)
    assert buttons(world) == [label]
    post(world, "undo-cause", target=data(get(world).json()["pane"], "target"))
    assert "faults" not in get(world).json()


def test_the_browser_can_read_the_progress_of_its_search(broken, monkeypatch, client, rf):
    client.cookies["csrftoken"] = rf.cookies["csrftoken"] = "a" * 32
    texts = []

    def find_fix(*_):
        yield Progress(2, "")
        texts.append(client.get("/job-position").text)
        yield SearchResult(None, "The search gave up at its limit.", gave_up=True)

    monkeypatch.setattr(fixes, "find_fix", find_fix)
    with positions.published_as(browser_key(rf.get("/"))):
        assert "The search gave up" in search(broken)
    assert [*texts, client.get("/job-position").text] == ["Running attempt 2 on a copy…", ""]


def test_a_fix_is_applied_only_on_request_unaltered_and_once(broken):
    assert buttons(broken) == ["Find a fix"]
    html = search(broken)
    token = data(html, "fix")
    assert data(html, "copy").startswith("kubectl ")
    assert [post(broken, "apply-fix", fix=each).status_code for each in ("", "ü", token[:40] + token[44:])] == [409] * 3
    assert "nope-x" in kubectl(broken, "get deployment web -o wide")
    assert [post(broken, "apply-fix", fix=token).status_code for _ in range(2)] == [200, 409]
    assert "nope-x" not in kubectl(broken, "get deployment web -o wide")


def test_a_fix_is_refused_during_an_exercise_and_after_a_change(broken):
    token = data(search(broken), "fix")
    experiment = ChaosExperiment.objects.create(cluster=broken.cluster, began=broken.now, hides=[CAUSES])
    assert "hides the cause" in post(broken, "apply-fix", fix=token).text
    experiment.delete()
    change(broken, "web", image="nginx:nope-y")
    assert "has changed" in post(broken, "apply-fix", fix=token).text


def test_what_a_lab_has_set_up_gets_no_fix_and_no_mark(broken):
    target = data(get(broken).json()["pane"], "target")
    with Group(broken.cluster.pk, broken.clock.now).transaction() as transaction:
        transaction.record(Continued("setup", broken.cluster.name))
    assert (buttons(broken), get(broken).json()["marks"]) == ([], [])
    assert post(broken, "find-fix", target=target).status_code == 409


@pytest.mark.soak
def test_without_a_fix_the_result_shows_both_ends(broken):
    kubectl(broken, "rollout undo deployment web")
    kubectl(broken, "create service clusterip billing --tcp 5432")
    broken.run(60)
    html = search(broken)
    assert "Apply the fix" not in html
    assert html.count("No fix found") == 1
    assert all(
        text in html for text in ("No fix found", "spec.selector", "app=billing", "#edit/services/default/billing")
    )


@pytest.mark.soak
def test_an_overload_opens_its_workload_and_has_one_figure():
    change(world := shop(), "storefront", image="cluster-viz.dev/shop/storefront:1.1")
    world.run(25)
    report = get(world).json()
    assert report["focus"][0]["part"] == "workload/default/storefront"
    assert "Deployment storefront" in report["marks"][0]["text"]
    assert "storefront:1.1" in report["detail"]
    figures = report["failures"]["service/default/storefront"]
    assert f"{figures['failed']:,} failed requests" in report["pane"]
    part = get(world, "part?name=workload/default/storefront").text
    assert f"{figures['percent']} % of requests fail" in part
    assert float(data(part, "start")) < report["marks"][0]["at"] < float(data(part, "end"))


def test_the_title_and_the_status_line_count_the_same_pods():
    kubectl(world := web_cluster(), "create deployment blog --image nginx:nope-x --replicas 2")
    world.run(5)
    kubectl(world, "set env deployment/blog A=b")
    world.run(30)
    report = get(world).json()
    assert all("0 of 2 Pods ready" in report[name] for name in ("headline", "pane"))


@pytest.mark.soak
def test_the_title_names_the_service_of_the_outside_users():
    add_client(world := shop(), "reader", "http://catalog")
    world.run(5)
    kubectl(world, "set resources deploy/catalog --requests cpu=100m --limits cpu=150m")
    world.run(35)
    report = get(world).json()
    assert "requests to storefront fail" in report["pane"]
    assert "throttled" in report["detail"]


def test_the_status_line_says_that_a_policy_may_be_intended():
    add_client(world := web_cluster(), "guest", "http://web")
    isolate(world, {"app": "web"})
    world.run(30)
    assert "This may be intended" in get(world).json()["detail"]
