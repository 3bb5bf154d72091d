"""Where notices appear, and what they never become."""

from dataclasses import replace

import pytest

from core.analysis.incidents.detection import detect
from core.analysis.incidents.explanations import explain, problems
from core.analysis.readmodel.secrecy import CAUSES
from core.analysis.why.notices.model import NoticeKind
from core.analysis.why.notices.table import TABLE, notices_of
from core.lib.kube.objects import Obj
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db

WEB = "object/deployments.apps/default/web"
UNMOUNTED = "No container mounts the volume files"


def deployment(name: str = "web") -> Obj:
    labels = {"app": name}
    spec = {"containers": [{"name": "web", "image": "nginx"}], "volumes": [{"name": "files", "emptyDir": {}}]}
    template = {"metadata": {"labels": labels}, "spec": spec}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "namespace": "default"},
        "spec": {"selector": {"matchLabels": labels}, "template": template},
    }


@pytest.fixture
def world() -> World:
    world = World()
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
