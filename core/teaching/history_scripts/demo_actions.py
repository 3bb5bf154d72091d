"""Selects the actions of a whole demo: those since the cluster's last reset, as far back as its history reaches."""

from collections.abc import Iterator
from math import inf

from core.journal.events import ClockSet, Continued
from core.lib.language import tr
from core.models import Cluster, UserCommand
from core.simulator.engine.history.past import earliest, revision_at
from core.teaching.attribution.authors import INSTANT
from core.teaching.history_scripts import history, timeline
from core.teaching.history_scripts.actions import (
    KINDS,
    Action,
    fault_actions,
    in_order,
    typed_actions,
    view_before,
    with_writes,
)
from core.teaching.history_scripts.demo_names import replace_names
from core.teaching.history_scripts.scenes import Scene
from core.teaching.history_scripts.typed_commands import Workstation, changes_shell, typed_commands
from core.teaching.placeholders import Placeholders


def demo_actions(cluster: Cluster, log: list[UserCommand]) -> list[Action]:
    """Return the typed commands and the faults, each with the time just before it."""
    reset = cluster.journal.filter(kind=Continued.kind).values_list("seq", flat=True).last() or 0
    since = earliest(cluster)
    commands = list(typed_commands(row for row in log if row.seq >= reset and row.time >= since))
    entries = cluster.journal.filter(kind__in=KINDS, seq__gt=reset, time__gte=since).exclude(kind=ClockSet.kind)
    actions = in_order([*typed_actions(cluster, commands, Workstation()), *fault_actions(cluster, entries)])
    for action in actions:
        action.time = max(since, action.time - INSTANT)
    if not actions:
        return []
    first, earlier = actions[0], [row for row in log if row.seq < reset or row.time < since]
    return [*(Action(first.revision, first.seq, first.time, scene) for scene in _shell_changes(earlier)), *actions]


def _shell_changes(earlier: list[UserCommand]) -> Iterator[Scene]:
    """The script starts with the objects that earlier commands have left, but with a new shell and kubeconfig."""
    for row in filter(changes_shell, earlier):
        yield Scene(row.text, omission=tr("it changed your shell before the time that the script covers"))


def with_other_writes(cluster: Cluster, actions: list[Action], placeholders: Placeholders) -> list[Action]:
    """Add the writes from outside the terminal. Those before the time of the first action are part of the demo's start."""
    writes = history.writes_after(cluster, revision_at(cluster, actions[0].time))
    return with_writes(cluster, actions, writes, placeholders.object)


def add_names_and_waits(cluster: Cluster, actions: list[Action]) -> dict[str, str]:
    """Make the scenes repeatable on another cluster, and return the variable of each name. A scene settles by itself."""
    included = [action for action in actions if not action.scene.omission]
    effects = history.change_times(cluster, int(actions[0].revision)).of_pods
    variables: dict[str, str] = {}
    for action, end in zip(included, [*(each.time for each in included[1:]), inf], strict=False):
        replace_names(action.scene, view_before(cluster, action), variables)
        if seconds := timeline.late_effect(action.time, end, effects):
            action.scene.after = timeline.long_wait(seconds, is_demo=True)
    return variables
