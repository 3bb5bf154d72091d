"""Where notices appear, and what they never become."""

from dataclasses import replace

import pytest

from core.analysis.incidents.detection import detect
from core.analysis.incidents.explanations import explain, problems
from core.analysis.readmodel.secrecy import CAUSES
from core.analysis.why.notices.model import NoticeKind
from core.analysis.why.notices.table import NOTICES_MAX, TABLE, notices_of
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj
from core.lib.language import speaking
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.scene import scene
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db]

WEB = "object/deployments.apps/default/web"
UNMOUNTED = "No container mounts the volume files"


def deployment(name: str = "web") -> Obj:
    labels = {"app": name}
    spec = {"containers": [{"name": "web", "image": "nginx"}], "volumes": [{"name": "files", "emptyDir": {}}]}
    template = {"metadata": {"labels": labels}, "spec": spec}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "namespace": "default", "uid": name},
        "spec": {"selector": {"matchLabels": labels}, "template": template},
    }


@pytest.fixture
def world() -> World:
    world = World(members=1, workers=1)
    world.create("deployments.apps", deployment())
    world.run(20)
    return world


def test_each_kind_has_a_row() -> None:
    assert TABLE.keys() == set(NoticeKind)


def test_a_notice_is_listed_once_and_shown_on_the_workload_and_its_pod_but_is_no_problem(world: World) -> None:
    view = view_of(world)
    pod = world.all("pods", "default")[0]["metadata"]["name"]
    [(subject, chain)] = problems(view)
    assert (subject, chain.question, chain.is_wrong) == (WEB, "What has no effect?", False)
    assert chain.clauses[0].is_notice
    assert chain.clauses[0].text.startswith(UNMOUNTED)
    assert "volumeMounts" in chain.advice
    assert explain(view, WEB) == explain(view, f"pod/default/{pod}") == chain
    assert detect(view) == []
    assert notices_of(replace(view, hidden={CAUSES: "hidden"})) == ()


def test_views_share_a_result_until_an_object_changes(world: World) -> None:
    first = notices_of(view_of(world))
    world.run(15)
    assert notices_of(view_of(world)) is first
    with speaking("de"):
        assert notices_of(view_of(world)) is not first
    world.patch("deployments.apps", "default", "web", {"spec": {"template": {"spec": {"volumes": None}}}})
    assert notices_of(view_of(world)) == ()


def test_a_large_cluster_has_a_bounded_number() -> None:
    assert len(notices_of(scene(*(deployment(f"web-{number}") for number in range(300))))) == NOTICES_MAX


@pytest.mark.usefixtures("lenient_guard")
def test_an_unreadable_object_hides_no_other_notice() -> None:
    broken = deployment("broken")
    broken["spec"]["template"]["spec"]["volumes"] = [{}]
    view = scene(broken, deployment())
    for _ in range(2):  # the second result comes from the cache
        with unreadable.collecting() as met:
            assert [each.subject for each in notices_of(view)] == [WEB]
        assert list(met) == ["Deployment default/broken"]
