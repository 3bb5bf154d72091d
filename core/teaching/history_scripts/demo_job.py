"""Writes a demo script in a job, and plays and corrects it until no scene fails."""

from collections.abc import Iterator
from contextlib import suppress
from copy import deepcopy
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

import orjson

from core.analysis.readmodel.known_secrets import confidential_values
from core.journal.actors import SENT_BY_PERSON, SENT_FROM_OUTSIDE
from core.lib.confidential import Value, values_in_text
from core.lib.confidential.passwords import passwords_in_object
from core.lib.kube import unreadable
from core.lib.language import speaking, tr, translate_noted
from core.models import Cluster, SavedCheckpoint, UserCommand
from core.models.secret_attempts import record_attempt
from core.simulator.engine.history.rewind import rewound
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, put, take
from core.simulator.jobs.protocol import JobFailed, send_result
from core.simulator.jobs.runner import copy_name
from core.teaching.demos.script import Script, read_script
from core.teaching.demos.virtual import SCENES_MAX, DemoFailed, VirtualDemo
from core.teaching.history_scripts.capture import Capture, capture
from core.teaching.history_scripts.corrections import correct, has_failed
from core.teaching.history_scripts.demo_actions import add_names_and_waits, demo_actions, with_other_writes
from core.teaching.history_scripts.demo_names import inline_variables
from core.teaching.history_scripts.demo_text import join_assignments, script_text
from core.teaching.history_scripts.differences import Changes, changes_of, unrepeated
from core.teaching.history_scripts.exercise_placeholders import with_placeholders
from core.teaching.history_scripts.logged_values import logged_values
from core.teaching.history_scripts.scenes import Scene
from core.teaching.history_scripts.typed_commands import lost_commands
from core.teaching.parsing.fields import BYTES_MAX, BadLab
from core.teaching.placeholders import Placeholders
from core.teaching.scripts.virtual_cluster import VirtualCluster

PLACEHOLDER = "REDACTED{:04}"  # also valid as Base64
START_SECONDS = 60  # in which the nodes of a cluster without disks start their containers
SIZE_MAX = BYTES_MAX * 3 // 4  # leaves room for names, waits and comments


class Replay(NamedTuple):
    """The values of `let` and the changes, after a script has played without a correction."""

    known: dict[str, Any]
    changes: Changes


def run_job(
    state: Checkpoint, saved: list[SavedCheckpoint], commands: list[UserCommand], language: str, attempted: set[Value]
) -> bytes | JobFailed:
    """Send the number of each scene that is played, and return the script or an error.

    `attempted` has the values of attempts to write a Secret, which no checkpoint has.
    """
    cluster = put(state, copy_name())
    record_attempt(cluster.pk, attempted)
    for checkpoint in saved:  # they have the earlier disks of the nodes
        checkpoint.pk, checkpoint.cluster = None, cluster
        checkpoint.save()
    try:
        with speaking(language):
            return _script(cluster, commands).encode()
    except (BadLab, DemoFailed) as error:
        return JobFailed(str(error))


def _script(cluster: Cluster, commands: list[UserCommand]) -> str:
    actions = demo_actions(cluster, commands)
    _included([action.scene for action in actions])  # there may be nothing to repeat
    began = actions[0].time
    past = rewound(cluster, began)
    with VirtualCluster.restore(past.checkpoint) as then:
        then.run(START_SECONDS if past.disks is None else 0)
        start = capture(take(then.cluster, now=then.now()))
        uncaptured = _edited_nodes(then.cluster, start)
    placeholders = _placeholders(cluster, start, commands)
    hide = placeholders.text
    start.objects, lost = with_placeholders(start.objects, placeholders)
    lost += start.omitted
    for scene in (action.scene for action in actions):
        scene.command, *scene.before = map(hide, [scene.command, *scene.before])
    actions = with_other_writes(cluster, actions, placeholders)
    scenes = [action.scene for action in actions]
    scenes[0].before[:0] = [*map(hide, start.setup), "settle"] if start.setup else []
    _shorten(scenes, SCENES_MAX)
    while len(script_text(start, scenes, []).encode()) > SIZE_MAX and len(_included(scenes)) > 1:
        _shorten(scenes, -1)
    variables = add_names_and_waits(cluster, actions)  # only now, because a name can be part of a Secret value
    scenes = list(join_assignments(scenes))
    replay = None
    while replay is None:
        replay = _play(start, scenes)
    scenes = _simplified(start, scenes, variables, replay)
    missing = (*uncaptured, *unrepeated(changes_of(cluster, began), replay.changes, hide))
    keys = [hide(key.removeprefix("/registry/")) for key in missing]
    notes = [tr("a change to {object} that no scene repeats", object=key) for key in keys]
    return script_text(
        start, scenes, [*_notes_on_commands(scenes, commands), *notes, *(hide(translate_noted(note)) for note in lost)]
    )


def _placeholders(cluster: Cluster, start: Capture, commands: list[UserCommand]) -> Placeholders:
    """A command's text can hide that a word is a password, so the objects that people wrote are read too."""
    known = confidential_values(cluster.pk)
    writes = cluster.revisions.filter(SENT_BY_PERSON, value__isnull=False).exclude(resource="secrets")
    written = (orjson.loads(value) for value in writes.values_list("value", flat=True) if value)
    values = [*known.values, *logged_values(commands), *unreadable.chain_each(passwords_in_object, written)]
    values += values_in_text("\n---\n".join(start.setup))
    return Placeholders(PLACEHOLDER, [*start.objects, *start.in_setup], values, known.public)


def _shorten(scenes: list[Scene], end: int) -> None:
    for scene in _included(scenes)[end:]:
        scene.omission = tr("the demo would be too long")


def _included(scenes: list[Scene]) -> list[Scene]:
    if included := [scene for scene in scenes if not scene.omission]:
        return included
    raise DemoFailed(tr("since its last reset, this cluster has had no command or fault that a script can repeat"))


def _parsed(start: Capture, scenes: list[Scene]) -> Script:
    with TemporaryDirectory() as folder:
        path = Path(folder, "demo.txt")
        path.write_text(script_text(start, scenes, []), encoding="utf-8")
        return read_script(path)


def _play(start: Capture, scenes: list[Scene]) -> Replay | None:
    """Play the script, and return the result. If a scene has to be corrected, do that and return None."""
    included = _included(scenes)
    corrected: list[Scene] = []
    with VirtualDemo(_parsed(start, scenes)) as demo:
        began = demo.driver.now()
        try:
            for number, _ in enumerate(filter(None, demo.steps(ignores_errors=True))):
                send_result.get()(number + 1)
                if has_failed(scene := included[number], demo.playback):
                    correct(scene, scenes, demo.playback, may_omit=all(each.omission for each in corrected))
                    corrected.append(scene)
        except DemoFailed:  # it has reached a limit on waiting
            if not corrected:  # otherwise, the corrected script may fit
                _shorten(scenes, demo.playback.row.act)
            return None
        if corrected:
            return None
        demo.driver.save()
        return Replay(demo.playback.row.known, changes_of(demo.driver.cluster, began))


def _simplified(start: Capture, scenes: list[Scene], variables: dict[str, str], replay: Replay) -> list[Scene]:
    """Return the scenes without needless variables, unless they then play differently."""
    simpler = deepcopy(scenes)
    inline_variables(simpler, variables, replay.known)
    if simpler == scenes:
        return scenes
    with suppress(BadLab, DemoFailed):
        if (result := _play(start, simpler)) and result.changes.counts == replay.changes.counts:
            return simpler
    return scenes


def _notes_on_commands(scenes: list[Scene], commands: list[UserCommand]) -> Iterator[str]:
    for scene in _included(scenes):
        if scene.status and not scene.error:
            yield tr("the failure of `{command}`, which succeeds in the script", command=scene.summary)
    yield from lost_commands(commands)


def _edited_nodes(cluster: Cluster, start: Capture) -> list[str]:
    """Return the keys of the added Nodes that a user has changed. The script starts without these changes."""
    added = cluster.objects_now.filter(resource="nodes", name__in=start.added_machines)
    return list(cluster.revisions.filter(SENT_FROM_OUTSIDE, key__in=added.values("key")).values_list("key", flat=True))
