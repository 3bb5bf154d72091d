"""Find: the words of a query, and the text view's filter."""

from dataclasses import replace

import pytest

from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.lib.kube.objects import key_of
from core.lib.kube.pods import node_of
from core.web.dashboard.search import search
from tests.support.analysis.why.outlook import get, inject, web_cluster
from tests.support.builders import make_pod
from tests.support.linux.kernel.load.shop import fault, shop, tasks_of
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def found(world: World, query: str) -> list[str]:
    results = search(view_of(world), query)
    assert results is not None
    assert not results.error
    return results.subjects


def test_every_word_narrows_the_matches():
    world = web_cluster()
    pods = [f"pod/{key_of(pod)}" for pod in world.all("pods", "default")]
    assert found(world, "app=web kind:po") == found(world, "WEB pods ns:default") == pods
    assert found(world, "app!=web kind:pod") == found(world, "web ns:def") == []
    assert found(world, "web")[:2] == ["service/default/web", "object/deployments.apps/default/web"]
    assert found(world, "kubelet worker-2") == ["component/kubelet/worker-2"]
    assert search(view_of(world), " ") is None


@pytest.mark.soak
def test_failing_includes_what_kubernetes_has_not_noticed():
    world = web_cluster()
    assert found(world, "failing") == []
    world.create("pods", make_pod("typo").image("nginx:nope").on("worker-1").obj())
    inject(world, "kill node/worker-2", "kill etcd-2")
    [lost] = [f"pod/{key_of(pod)}" for pod in world.all("pods") if node_of(pod) == "worker-2"]
    assert found(world, "failing") == [
        "node/worker-2",
        "service/default/web",
        "pod/default/typo",
        lost,
        "member/etcd-2",
    ]
    assert "0 matches" in get(world, "find?q=failing&at=20").text
    in_drill = search(replace(view_of(world), hidden={EXPLANATIONS: "hidden"}), "failing")
    assert in_drill is not None
    assert (in_drill.matches, in_drill.error[:14]) == ([], "During a drill")


@pytest.mark.soak
def test_failing_includes_ready_pods_whose_requests_fail():
    world = shop()
    fault(world, "load", "service/default/storefront", "300")
    world.run(4)
    pods = [subject for subject in found(world, "failing") if subject.startswith("pod/")]
    assert pods == sorted(f"pod/{task.pod.name}" for task in tasks_of(world, "storefront"))


def test_a_bad_query_gets_a_message_and_stays_text():
    world = web_cluster()
    assert "&lt;b&gt;=x is not a label selector" in get(world, "find?q=<b>=x").text
    assert "at most 8 words" in get(world, f"find?q={'x' * 401}").text


def test_the_text_view_shows_only_the_matching_objects():
    page = get(web_cluster(), "text/?q=worker-2").text
    assert '#node/worker-2">worker-2</a></td>' in page
    assert '#node/worker-1">worker-1</a></td>' not in page
    assert "#pod/" not in page.partition('id="log-title"')[0]
