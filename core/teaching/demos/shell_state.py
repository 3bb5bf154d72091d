"""Carries a demo's bash from line to line as data, because any process can run the next line, also after going back."""

import re
from typing import Any

from core.teaching.scripts.actions import ActionContext, ActionFailed
from core.terminal.workstation.task_files import decode_files, encode_files

DEFINITIONS = r"""printf 'cd %q; umask %s; RANDOM=%s\n' "$PWD" "$(umask)" "$RANDOM"
set +o | grep -E 'pipefail|no(clobber|glob|unset)'; declare -p; declare -f; alias"""
DEFINITIONS_MAX = 256 << 10  # characters
JOB = re.compile(r"^\[\d+\].? +Running +(.*)", re.MULTILINE)
PORT_FORWARD = re.compile(r"(?:kubectl|k) (?:[^;|&]* )?port-forward (?:[^;|&]|>&|&>)*&")  # safe to start again
BACKGROUND = "a demo can keep only `kubectl port-forward` in the background; use a Pod or `load` instead"


def restore_shell(context: ActionContext, state: dict[str, Any]) -> None:
    """Give a new workstation the state of an earlier one."""
    if state:
        shell, context.status = context.workstation(), state["status"]
        shell.other_files.update(decode_files(state["files"]))
        shell.interact(state["commands"])


def save_shell(context: ActionContext) -> dict[str, Any]:
    """Return the state for `restore_shell`. Raises ActionFailed."""
    shell = context.workstation()
    jobs = JOB.findall(shell.enter("builtin jobs").output)
    if not all(map(PORT_FORWARD.fullmatch, jobs)):
        raise ActionFailed(BACKGROUND)
    commands = "\n".join([shell.enter(DEFINITIONS).output, *jobs])
    if len(commands) > DEFINITIONS_MAX:
        raise ActionFailed(f"a demo can keep at most {DEFINITIONS_MAX >> 10} KiB of variables and functions")
    files = encode_files(shell.other_files)
    return {"commands": commands, "files": files, "status": context.status, "variables": context.variables}
