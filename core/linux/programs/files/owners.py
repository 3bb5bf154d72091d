"""chmod, chown and chgrp: change who may use a file."""

import re

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import SYMLINK
from core.linux.programs.accounts import read_accounts
from core.linux.programs.assumptions import assume_in_image
from core.linux.programs.files.modes import apply_mode, mode_text
from core.linux.programs.files.walk import ANY_DEPTH, NEVER, OPERANDS, Entry, walk
from core.linux.programs.options import Options, parse
from core.linux.programs.tool import Tool, program

LONG_OPTIONS = {"recursive": "R", "verbose": "v", "changes": "c", "silent": "f", "quiet": "f"}


@program
def chmod(tool: Tool, system: System) -> None:
    """Change permission bits."""
    words = list(system.argv[1:])
    minus = next((word for word in words if re.match("-[rwxXst]", word)), None)  # a mode that looks like an option
    options = parse(system, "Rvcf", LONG_OPTIONS, arguments=[word for word in words if word != minus])
    change, paths = _split(tool, [minus, *options.operands] if minus else options.operands, "MODE[,MODE]...")
    if apply_mode(change, 0) is None:
        if tool.is_busybox:
            tool.fail(f"invalid mode '{change}'")
        tool.usage("", f"invalid mode: '{change}'")
    umask = system.umask()
    for root in tool.each(paths):
        for entry in walk(tool, root, OPERANDS):
            if not _is_due(tool, options, entry) or entry.stat.kind == SYMLINK:
                continue
            mode = apply_mode(change, entry.stat.mode, is_directory=entry.is_entering, umask=umask) or 0
            try:
                system.chmod(entry.path, mode)
            except SystemCallError as error:
                _report_failure(tool, options, entry.path, error, "changing permissions of")
                continue
            if "v" in options or ("c" in options and mode != entry.stat.mode):
                old, new = (
                    f"{each:04o} ({mode_text(entry.stat._replace(mode=each))[1:]})" for each in (entry.stat.mode, mode)
                )
                gnu = f"retained as {old}" if old == new else f"changed from {old} to {new}"
                system.print(f"mode of '{entry.path}' {tool.choose(f'changed to {new}', gnu)}")


@program
def chown(tool: Tool, system: System) -> None:
    """Change the owner and the group. As chgrp, change only the group."""
    options = parse(system, "RhLHPvcf", LONG_OPTIONS | {"no-dereference": "h"})
    is_group = system.name == "chgrp"
    owner, paths = _split(tool, options.operands, "GROUP" if is_group else "USER[:[GRP]]")
    user, colon, group = ("", "", owner) if is_group else owner.partition(":")
    uid, gid = parse_owner(tool, user, group, owner)
    accounts = read_accounts(system)
    if colon and not group and uid is not None and (login := accounts.user(uid)):
        gid = login.gid
    follow = NEVER if "h" in options or "R" in options else OPERANDS
    follow = ANY_DEPTH if "L" in options else OPERANDS if "H" in options else follow
    for root in tool.each(paths):
        for entry in walk(tool, root, follow):
            if not _is_due(tool, options, entry):
                continue
            try:
                system.chown(entry.path, uid, gid, follow=entry.stat.kind != SYMLINK)
            except SystemCallError as error:
                _report_failure(tool, options, entry.path, error, f"changing {'group' if is_group else 'ownership'} of")
                continue
            old = entry.stat.uid, entry.stat.gid
            new = old[0] if uid is None else uid, old[1] if gid is None else gid
            if "v" in options or ("c" in options and old != new):
                names = [accounts.user_name(old[0])] * (uid is not None) + [accounts.group_name(old[1])] * (
                    gid is not None
                )
                subject = f"{'group' if is_group else 'ownership'} of '{entry.path}'"
                gnu = (
                    f"{subject} retained as {owner}"
                    if old == new
                    else f"changed {subject} from {':'.join(names)} to {owner}"
                )
                system.print(tool.choose(f"changed ownership of '{entry.path}' to {new[0]}:{new[1]}", gnu))


def parse_owner(tool: Tool, user: str, group: str, shown: str = "") -> tuple[int | None, int | None]:
    """Return the ids of a user and a group, or None for one that is empty. End if one does not exist."""
    accounts = read_accounts(tool.system)
    uid, gid = accounts.uid_of(user) if user else None, accounts.gid_of(group) if group else None
    for kind, name, number in (("user", user, uid), ("group", group, gid)):
        if name and number is None:
            busybox = f"unknown user/group {shown}" if user and group and shown else f"unknown {kind} {name}"
            tool.fail(busybox, f"invalid {kind}: '{shown or name}'")
    return uid, gid


def _split(tool: Tool, operands: list[str], first: str) -> tuple[str, list[str]]:
    if len(operands) < 2:
        tool.usage(
            f"[-Rcvf] {first} FILE...", f"missing operand after '{operands[0]}'" if operands else "missing operand"
        )
    return operands[0], operands[1:]


def _is_due(tool: Tool, options: Options, entry: Entry) -> bool:
    """Return whether to change an entry now. Report it if it cannot be read."""
    entry.descend = "R" in options
    if entry.error and not assume_in_image(tool.system, entry.path):
        action = "cannot read directory" if entry.is_leaving else "cannot access"
        _report_failure(tool, options, entry.path, entry.error, action)
    return not (entry.error or entry.is_leaving)


def _report_failure(tool: Tool, options: Options, path: str, error: SystemCallError, action: str) -> None:
    tool.kept["status"] = 1
    if "f" not in options:
        tool.complain(f"{path}: {error}", f"{action} '{path}': {error}")
