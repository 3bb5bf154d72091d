"""Turns what an author has done since a mark into the script of a step.

It reads only the log and the history, and plays nothing, so it needs no job. The proof of the exercise plays the script.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import partial
from typing import Any, NamedTuple

from django.db.models import Max
from django.http import HttpRequest

from core.journal.events import AdmissionSwitched
from core.kubernetes.apiserver.store.retained import RetainedObjects
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj
from core.lib.language import tr, translate_noted
from core.models import Cluster, UserCommand
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.servers import server_of
from core.teaching.history_scripts import actions as reading
from core.teaching.history_scripts import demo_names, history, resets, timeline
from core.teaching.history_scripts.actions import Action
from core.teaching.history_scripts.exercise_placeholders import ExercisePlaceholders
from core.teaching.history_scripts.generated_names import MAY_HAVE_NAME, generated_in
from core.teaching.history_scripts.jobs import Refused, hidden_fault_refusal, secret_filter
from core.teaching.history_scripts.logged_values import logged_values
from core.teaching.history_scripts.scenes import Scene, omission_notes, script_lines
from core.teaching.history_scripts.shell_names import ShellNames
from core.teaching.history_scripts.typed_commands import EDITOR, Typed, Workstation, lost_commands, typed_commands
from core.teaching.placeholders import NO_UNREADABLE
from core.teaching.scripts.comparison import STATUS
from core.terminal.workstation import line_batches, user_log
from core.terminal.workstation.home import HomeDirectory, home_of_user
from core.terminal.workstation.image import HOME
from core.web.common.access.visitor import visitor_of

Mark = Mapping[str, Any]
Files = Mapping[str, bytes]
SEVERAL_COMMANDS = re.compile(r"[;>]|&&")  # of which the first can have changed a file


class Recorded(NamedTuple):
    """`omitted` has a sentence, in the current language, for each thing that the script does not repeat."""

    script: str
    omitted: list[str]


@dataclass(slots=True)
class _Recording:
    """The actions that a script includes, with placeholders. `files` writes those that no command has named."""

    cluster: Cluster
    now: float
    actions: list[Action] = field(default_factory=list)
    files: list[str] = field(default_factory=list)
    omitted: list[str] = field(default_factory=list)


def mark_of(cluster: Cluster) -> dict[str, Any]:
    """Return the present position in the cluster's history, as JSON: `revision`, `seq` and `time`, among others."""
    line_batches.store()
    row = Cluster.read(cluster.pk)
    return {
        "cluster": row.pk,
        "revision": row.revision,
        "seq": row.journal_seq,
        "time": WallClock().now(row),
        "command": UserCommand.objects.filter(cluster=row).aggregate(last=Max("pk", default=0))["last"],
        "write": history.last_write(row, row.revision),
    }


def lines_since(request: HttpRequest, cluster: Cluster, mark: Mark, files: Files | None = None) -> list[str]:
    """Return the commands so far, without waits and look-ups. If there can be no script, a comment says why."""
    try:
        return [action.scene.command for action in _read(request, cluster, mark, files).actions]
    except Refused as error:
        return [f"# {error}"]


def recorded_since(
    request: HttpRequest, cluster: Cluster, mark: Mark, files: Files | None = None, *, is_demo: bool = False
) -> Recorded:
    """Return a script that also plays with another seed. Raises Refused.

    A confidential value stays if the exercise's `files` have it. The script of a demo hides its look-ups from the
    audience, speeds up long waits, and also looks up nodes and etcd members. Any other plays in all kinds of exercise.
    """
    recording = _read(request, cluster, mark, files)
    reading.add_waits(recording.cluster, recording.actions, recording.now, is_demo=is_demo)
    (_add_demo_names if is_demo else _add_shell_names)(recording)
    lines = [_scene_text(action, is_demo=is_demo) for action in recording.actions]
    script = "".join(lines) + script_lines(*recording.files)
    if script and not script.endswith(settle := script_lines("settle")):
        script += settle
    return Recorded(script, [f"{note}." for note in omission_notes(recording.omitted)])


def _read(request: HttpRequest, cluster: Cluster, mark: Mark, files: Files | None) -> _Recording:
    if refusal := hidden_fault_refusal(cluster):
        raise Refused(refusal)
    line_batches.store(home := home_of_user(visitor_of(request).user))
    cluster = Cluster.read(cluster.pk)
    recording = _Recording(cluster, WallClock().now(cluster))
    log = list(UserCommand.objects.filter(cluster=cluster, home=home, pk__gt=mark["command"]))
    commands, undone = resets.split_at_resets(cluster, mark, list(typed_commands(log)))
    writes = history.writes_after(cluster, mark["revision"])
    commands = [typed for typed in commands if not _is_mistake(cluster, typed, writes)]
    edited = _edited_files(home, commands)

    workstation, last = Workstation(), Scene("")
    commands = [typed for typed in commands if typed.node or not EDITOR.fullmatch(typed.line)]
    entries = cluster.journal.filter(kind__in=reading.KINDS, seq__gt=mark["seq"])
    actions = [*reading.typed_actions(cluster, commands, workstation), *reading.fault_actions(cluster, entries)]
    left_out = [*(action.scene for action in actions), *workstation.add_files(last, edited, HOME)]
    left_out += (Scene(typed.command, omission=tr("you restored the cluster to an earlier time")) for typed in undone)

    authored = "\n".join(content.decode(errors="replace") for content in (files or {}).values())
    written = [obj for write in writes for obj in (write.before, write.after) if obj]
    secrets = secret_filter(request, cluster, authored)
    placeholders = ExercisePlaceholders(secrets, written, logged_values(log, edited))
    for scene in left_out:
        scene.command, *scene.before = map(placeholders.text, [scene.command, *scene.before])
    recording.files = [*map(placeholders.text, last.before), *workstation.change_directory(HOME)]
    recording.omitted += (f"{scene.summary}: {scene.omission}" for scene in left_out if scene.omission)
    recording.omitted += _lost(cluster, mark, log, writes)

    actions = reading.with_writes(cluster, actions, writes, partial(_shown, placeholders, recording.omitted))
    included = [action for action in actions if not action.scene.omission]
    recording.actions = reading.with_skips_as_waits(included, mark["time"], recording.now)
    return recording


def _is_mistake(cluster: Cluster, typed: Typed, writes: list[history.Write]) -> bool:
    """Return whether a command has failed through a typo, and has changed nothing."""
    has_failed = typed.last.status or typed.last.has_error
    if not has_failed or not typed.last.is_mistake or typed.first.container_lines:
        return False
    start, end = reading.revisions_of(cluster, typed.first)[0], reading.revisions_of(cluster, typed.last)[1]
    has_written = any(start < write.revision <= (end or start) for write in writes)
    unquoted = re.sub(r"'[^']*'", "", typed.line.partition("\n")[0])
    return not has_written and not SEVERAL_COMMANDS.search(unquoted)


def _edited_files(home: int, commands: list[Typed]) -> dict[str, str | None]:
    """Return the files that an editor has opened and no later command has named, as they are now."""
    editors = [typed for typed in commands if not typed.node and EDITOR.fullmatch(typed.line)]
    if not editors:
        return {}
    directory = HomeDirectory(home)
    directory.reload()
    edited: dict[str, str | None] = {}
    for typed in commands:
        if typed in editors:
            edited |= user_log.named_files(typed.line, typed.first.directory, directory.files())
        elif not typed.is_interactive:
            edited = {name: text for name, text in edited.items() if name not in typed.first.files}
    return edited


def _shown(placeholders: ExercisePlaceholders, omitted: list[str], obj: Obj) -> Obj | None:
    shown = placeholders.object(obj)
    if shown is None:
        omitted.append(translate_noted(NO_UNREADABLE.format(name=unreadable.name_of(obj))))
    return shown


def _lost(cluster: Cluster, mark: Mark, log: list[UserCommand], writes: list[history.Write]) -> Iterator[str]:
    yield from lost_commands(log)
    if cluster.forgotten > mark["revision"] or len(writes) >= history.ROWS_MAX:
        yield tr("the first changes that you made outside the terminal, because the recording is too long")
    if cluster.journal.filter(kind=AdmissionSwitched.kind, seq__gt=mark["seq"]).exists():
        yield tr("the admission plugins that you turned on or off")


def _add_shell_names(recording: _Recording) -> None:
    """A node has the same name in every cluster, and a goal can name it. So it is not looked up."""
    names, cache = ShellNames((), str, has_placement=False), server_of(recording.cluster.pk).cache
    for action in recording.actions:
        scene = action.scene
        if MAY_HAVE_NAME.search(scene.command) and not action.skip_to:
            generated = generated_in(scene.command, RetainedObjects(cache, int(action.revision)))
            *look_ups, scene.command = names.resolved([names.with_marks(scene.command, generated)])
            scene.before += look_ups


def _add_demo_names(recording: _Recording) -> None:
    variables: dict[str, str] = {}
    for action in recording.actions:
        if MAY_HAVE_NAME.search(action.scene.command) and not action.skip_to:
            demo_names.replace_names(action.scene, reading.view_before(recording.cluster, action), variables)


def _scene_text(action: Action, *, is_demo: bool) -> str:
    """An error of kubectl recurs. Another failure, such as that of `curl`, can depend on the timing."""
    scene = action.scene
    if action.skip_to:
        return script_lines(*timeline.long_wait(action.skip_to - action.time, is_demo=is_demo), *scene.after[:-1])
    if not scene.status:
        return script_lines(*scene.before, scene.command, *scene.after)
    if scene.has_error and not action.changes_cluster:
        return (
            f"{script_lines(*scene.before, scene.command)}{STATUS.format(scene.status)}\n{script_lines(*scene.after)}"
        )
    command = scene.command.removeprefix("$ ")
    is_plain = not re.search(r"[\n#]|[;&] *$", command)
    return script_lines(
        *scene.before, f"{scene.command} || true" if is_plain else f"{{ {command}\n}} || true", *scene.after
    )
