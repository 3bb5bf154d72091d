"""What an explanation, a cause and a fix show, and to whom."""

from dataclasses import replace

import pytest
from django.template.loader import render_to_string

from core.analysis.incidents.explanations import explain
from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import story_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSES
from core.analysis.why.text_output import as_text
from core.lib.language import speaking
from core.web.dashboard.incident_reports import incident_fields
from core.web.dashboard.inspect.explaining import explained
from core.web.dashboard.inspect.panel import Panel, Why
from core.web.dashboard.inspect.panel_access import as_seen
from core.web.dashboard.recording.redacted_view import redacted_view
from tests.support.analysis.incidents.fix_cases import manifest, play, workload
from tests.support.linux.kernel.load.shop import fault
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

COMMAND = {"command": ["sh", "-c", "false hunter2"]}
SETTINGS = {
    "command": COMMAND,
    "exec": {"livenessProbe": {"exec": COMMAND, "periodSeconds": 2}},
    "hook": {"lifecycle": {"postStart": {"exec": COMMAND}}},
    "path": {"livenessProbe": {"httpGet": {"path": "/up?token=hunter2", "port": 80}, "periodSeconds": 2}},
}


def with_password(view: ClusterView) -> set[str]:
    found = incidents(view)
    assert len(found) == len(SETTINGS)
    return {each.problems[0].subject.rpartition("/")[2] for each in found if "hunter2" in str(story_of(view, each))}


def test_visitors_and_recordings_get_no_commands_and_no_paths_of_probes():
    world = play(World(members=1), *(workload("Deployment", name, **each) for name, each in SETTINGS.items()), 80)
    assert with_password(view_of(world)) == set(SETTINGS)
    for language in ("en", "de"):
        views = (
            as_seen(view_of(world), frozenset()),
            redacted_view(ClusterView.at(view_of(world).cluster, world.now - 1)),
        )
        with speaking(language):
            assert list(map(with_password, views)) == [set(), set()]


def test_a_recreation_has_a_diff():
    new = workload("Deployment", "web", image="nginx:1.277", env=[{"name": "A", "value": "hunter2"}])
    view = view_of(play(World(members=1), workload("Deployment", "web"), 40, "delete deploy web", new, 40))
    own, shared = (incident_fields(view, *incidents(view), may_read_values=each)["cause"] for each in (True, False))
    assert {row["new"] for row in own["diff"]} == {"nginx:1.277", "A", "hunter2"}
    assert {row["new"] for row in shared["diff"]} == {"nginx:1.277", "•••"}


def test_an_explanation_has_advice_unless_an_exercise_hides_the_cause():
    view, advice = view_of(play(World(members=1), "run web --image=nginx:1.277", 20)), "name or tag."
    for each in (view, replace(view, hidden={CAUSES: "hidden"})):
        panel = explained(each, "pod/default/web", Panel("Pod", "web", "run", Why("", is_wrong=True)))
        html = render_to_string("dashboard/inspect/reasons.html", {"reasons": panel.reasons})
        assert [advice in html, advice in as_text("web", explain(each, "pod/default/web"))] == [each is view] * 2


def test_a_killed_member_is_listed_once():
    world = World()
    for member in ("etcd-0", "etcd-1"):
        fault(world, "kill", member)
    fault(play(world, 2), "partition", "etcd-1", "etcd-2")
    text = as_text("etcd", explain(view_of(play(world, 5)), "etcd/"))
    assert "etcd-0 was killed" in text
    assert "etcd-0 is stopped" not in text
    assert "etcd-1 is stopped" in text


@pytest.mark.parametrize(("wanted", "found"), [("", "a"), ("a", "")])
def test_an_unknown_end_of_a_mismatch_is_left_out(wanted, found):
    html = render_to_string("dashboard/incident_fix.html", {"mismatches": [{"wanted": wanted, "found": found}]})
    assert ["Asks for" in html, "Found" in html] == [bool(wanted), bool(found)]


def test_a_pod_can_have_any_owner():
    pod = manifest("v1", "Pod", "web", spec={"containers": [{"name": "a", "image": "nginx:1.277"}]})
    owner = {"apiVersion": "example.com/v1", "kind": "Site", "name": r"a/(b\1", "uid": "1", "controller": True}
    pod["metadata"]["ownerReferences"] = [owner]
    view = view_of(play(World(members=1), pod, 40))
    assert "nginx:1.277" in story_of(view, *incidents(view)).steps[0].text
