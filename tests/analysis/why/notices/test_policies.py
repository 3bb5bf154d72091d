"""A NetworkPolicy that selects no Pod gets a notice."""

import pytest

from core.analysis.why.notices.table import notices_of
from tests.support.analysis.why.lookups import NETWORKING, cluster, correct, corrections_of, create, staged
from tests.support.analysis.why.notices import noticed
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db

POLICIES = "object/networkpolicies.networking.k8s.io"
EMPTY = "k create namespace empty"


def selecting(name: str, namespace: str = "default", **labels: str) -> str:
    return create(NETWORKING, "NetworkPolicy", name, namespace, spec={"podSelector": {"matchLabels": labels}})


def test_a_policy_that_selects_no_pod_names_the_closest_labels() -> None:
    world = staged(cluster(), selecting("x", run="web"), seconds=1)
    [text] = noticed(view_of(world), f"{POLICIES}/default/x")
    assert text.startswith("The NetworkPolicy x selects no Pod, because none in its namespace matches run=web.")
    assert "Found instead: app=web." in text
    [correction] = corrections_of(notices_of(view_of(world))[0].clause)
    correct(world, correction)
    assert world.all("networkpolicies.networking.k8s.io")[0]["spec"]["podSelector"] == {"matchLabels": {"app": "web"}}
    assert notices_of(view_of(world)) == ()


def test_a_policy_without_a_meant_workload_has_no_correction() -> None:
    view = view_of(staged(cluster(), EMPTY, selecting("x", app="db"), selecting("y", "empty", app="web"), seconds=1))
    unknown, misplaced = noticed(view)
    assert "If its Pods come later, you do not need to act." in unknown
    assert "Pods in the namespace default match, but a policy applies only in its own namespace." in misplaced
    assert corrections_of(*(each.clause for each in notices_of(view))) == []


def test_a_policy_that_waits_for_its_pods_gets_no_notice() -> None:
    idle = "k create deploy idle --image=nginx --replicas=0"
    policies = selecting("deny", "empty"), selecting("early", "empty", app="db"), selecting("idle", app="idle")
    assert notices_of(view_of(staged(cluster(), EMPTY, idle, *policies, seconds=1))) == ()
