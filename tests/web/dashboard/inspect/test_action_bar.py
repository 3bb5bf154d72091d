"""Where a panel's actions go, and what the menus say about them."""

import pytest

from core.web.dashboard.inspect.action_bar import ActionBar, action_bar
from core.web.dashboard.inspect.panel import Act, Panel, well

pytestmark = pytest.mark.quick

RESTART = Act("restart", "node/a")


def bar_of(*acts: Act) -> ActionBar:
    return action_bar(Panel("node", "a", "node", well(""), acts=acts))


@pytest.mark.parametrize(
    ("verb", "argument", "menu", "description"),
    [
        ("kill", "", "to_break", "as in a crash"),
        ("pause", "", "to_break", "keeps its memory"),
        ("partition", "apiserver", "to_break", "Both sides keep running"),
        ("terminate", "", "to_break", "Deletes the machine"),
        ("exhaust", "memory", "to_break", "MemoryPressure, and the kubelet"),
        ("exhaust", "disk", "to_break", "DiskPressure, and the kubelet"),
        ("exhaust", "pids", "to_break", "PIDPressure, and the kubelet"),
        ("wipe", "", "to_break", "Raft log and data"),
        ("drop", "", "to_break", "its cache stale"),
        ("fill", "", "to_break", "the NOSPACE alarm"),
        ("drain", "", "to_manage", "evicts its Pods"),
        ("drain", "force", "to_manage", "deletes Pods that have no controller"),
        ("add", "", "to_manage", "Joins another machine"),
        ("remove", "", "to_manage", "change the quorum"),
        ("replicate", "", "to_manage", "waits for the Lease"),
        ("switch", "userspace", "to_manage", "other proxy mode"),
    ],
)
def test_an_action_after_the_main_one_goes_into_a_menu(verb, argument, menu, description):
    bar = bar_of(RESTART, Act(verb, "node/a", argument))
    [item] = getattr(bar, menu)
    assert (bar.main, bar.repairs) == (RESTART, [])
    assert description in item.description


def test_what_ends_a_fault_stays_visible_with_one_report_for_its_target():
    repairs = [Act("heal", "node/a", "apiserver"), Act("relieve", "node/a", "disk"), Act("drain", "node/a", "stop")]
    bar = bar_of(*repairs)
    assert (bar.main, bar.repairs) == (None, repairs)
    assert [act.impact_panel for act in bar.reported] == ["fault/node/a"]
