"""Corrects a scene whose replay ends differently from the user's command. A scene may fail only as that command did."""

import re

from core.lib.language import tr
from core.teaching.demos.playback import Playback
from core.teaching.history_scripts.scenes import Scene
from core.teaching.scripts.comparison import STATUS
from core.terminal.workstation.command_results import KUBECTL_ERROR

TYPO = re.compile(
    r"command not found|unknown (command|(shorthand )?flag)|doesn't have a resource type|syntax error"
    r"|unexpected EOF|the path .* does not exist"
)
EXITED = re.compile(r"` exited with status (\d+):")


def has_failed(scene: Scene, play: Playback) -> bool:
    """Return whether a scene has stopped, or has printed an error that the user did not get."""
    if play.row.problem:
        return True
    has_worked = scene.status == 0 and not scene.has_error
    return has_worked and bool(play.commands) and bool(KUBECTL_ERROR.search(play.commands[-1][1]))


def correct(scene: Scene, scenes: list[Scene], play: Playback, *, may_omit: bool) -> None:
    """Make the script expect the user's error, or omit the command that has failed.

    After another correction in the same replay, the failure may be only a consequence, so that `may_omit` is False.
    """
    failed = play.action.typed if play.action else ""
    status = int(exited[1]) if (exited := EXITED.search(play.row.problem)) else None
    if owner := next((each for each in scenes if failed in each.before), None):
        if failed in owner.fallbacks or may_omit:
            _replace_hidden_command(owner, failed, scenes)
    elif TYPO.search(play.row.problem):
        scene.omission = tr("it has a typo, or needs a program or file that the script lacks")
    elif status is not None and status == scene.status and not scene.error:
        scene.error = STATUS.format(status) + "\n"
    elif scene.error and not scene.was_retried:  # it may have failed only because an earlier scene did
        scene.error, scene.was_retried = "", True
    elif scene.error or (may_omit and status is None and play.row.problem):
        scene.omission = tr("it does not end, or its result varies")
    elif may_omit:
        scene.omission = _different_result(scene)


def _replace_hidden_command(owner: Scene, command: str, scenes: list[Scene]) -> None:
    index = owner.before.index(command)
    owner.before[index : index + 1] = owner.fallbacks.get(command, ())
    if command not in owner.fallbacks:
        scenes.append(omitted := Scene(command))
        omitted.omission = _different_result(omitted)


def _different_result(scene: Scene) -> str:
    if scene.status is None:
        return tr("it fails in the script, and the log does not say whether it failed for you")
    if scene.status:
        return tr("it fails in another way than it did for you")
    return tr("it worked for you, but fails in the script, because of a placeholder or something that is not included")
