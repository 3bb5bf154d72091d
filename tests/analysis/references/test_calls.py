"""Failed calls are counted with their cause, and become references that disclose nothing."""

import json
from dataclasses import replace
from types import SimpleNamespace

import pytest

from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.analysis.references.calls import call_references, failure_references, recent_failures
from core.lib.kube.failed_calls import FailedCall
from core.models import LabRun
from core.simulator.engine.nodes.failure_counts import ROWS_MAX, ROWS_PER_CLIENT, FailureCounts
from core.web.dashboard.feed.replay import replay
from core.web.dashboard.feed.snapshot import snapshot
from core.web.dashboard.inspect.unmet_references import of_cluster
from core.web.dashboard.recording.redacted_view import redacted_view
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.traffic.failed_calls import CONFIGURED_HOST, SECRET_HOST, failing_clients
from tests.support.web.dashboard.recorded_site import in_virtual_time

pytestmark = pytest.mark.django_db


@pytest.mark.soak
def test_each_failure_names_what_was_desired_and_what_refused_it() -> None:
    found = {
        (each.source.name, call.cause, each.desired, *(field.name for field in each.found), each.state.value)
        for call, each in failure_references(view_of(failing_clients()))
    }
    assert found == {
        ("typo", "no-such-name", "wbe", "broken"),
        ("secret", "no-such-name", "", "broken"),
        ("public", "no-internet", "example.com", "unknown"),
        ("isolated", "dns-timeout", "web", "broken"),
        ("isolated", "dropped", "53", "no-egress", "broken"),
        ("dropped", "dropped", "80", "deny-all", "broken"),
        ("refused", "refused", "8080", "closed", "broken"),
        ("kubectl", "forbidden", "list pods", "default", "broken"),
        ("curl", "forbidden", "list deployments.apps", "default", "broken"),
        ("unrouted", "no-rule", "", "broken"),
        ("", "no-rule", "shop.example/api", "site", "broken"),
        ("", "refused", "8080", "closed", "broken"),
    }


def test_a_lookup_counts_once_and_steady_load_by_its_rate() -> None:
    view = view_of(failing_clients())
    assert [call.calls for call in recent_failures(view, 60) if call.target == "gone"] == [3]
    assert [call.calls for call in recent_failures(view) if call.target == "shop.example/api"] == [
        pytest.approx(50, abs=10)
    ]


def test_a_repaired_call_has_no_reference() -> None:
    world = failing_clients()
    assert "typo" in {each.source.name for each in call_references(view_of(world))}
    kubectl(world, "expose deployment web --name=wbe --port=80")
    world.run(2)
    world.run(12)
    assert "typo" not in {each.source.name for each in call_references(view_of(world))}


def test_names_stay_out_of_references_feeds_recordings_and_drills() -> None:
    world = failing_clients()
    view = view_of(world)
    assert SECRET_HOST in repr(recent_failures(view))
    assert SECRET_HOST not in repr(list(call_references(view)))
    assert [each.is_confidential for each in call_references(view) if CONFIGURED_HOST in repr(each)] == [True]
    with in_virtual_time(world):
        assert SECRET_HOST not in json.dumps([snapshot(world.host.server), replay(world.host.server, world.now - 5, 5)])
    assert not recent_failures(redacted_view(view))
    LabRun.objects.create(cluster=world.cluster, fog={EXPLANATIONS: "hidden"})
    assert not recent_failures(view_of(world))


def test_a_client_that_scans_leaves_room_for_others() -> None:
    entries, counts = [], FailureCounts()
    for client in range(20):
        for port in range(1, 200):
            counts.add(FailedCall(f"default/{client}", "refused", "default/web", port=port), 1, 0.0, 0.0)
    counts.save(SimpleNamespace(record=entries.append))
    assert len(entries[0].failures) == ROWS_MAX
    assert len({call.client for call in entries[0].failures}) == ROWS_MAX // ROWS_PER_CLIENT


def test_the_text_view_lists_the_failed_calls_of_pods() -> None:
    names = {name for _, name, *_ in of_cluster(view_of(failing_clients()), None)}
    assert "typo" in names
    assert "" not in names


@pytest.mark.parametrize("reason", ["", "hidden"])
def test_no_call_is_listed_while_a_component_is_hidden(reason: str) -> None:
    view = replace(view_of(failing_clients()), hidden={"kube-proxy/worker-1": reason})
    assert {row.name for row in of_cluster(view, None)}.isdisjoint({"typo", "dropped", "isolated"})


def test_an_unrelated_config_map_does_not_disclose_a_name() -> None:
    world = failing_clients()
    kubectl(world, f"create configmap words --from-literal=list=a,{SECRET_HOST},b")
    assert SECRET_HOST not in repr(list(call_references(view_of(world))))
