"""su, gosu, su-exec, adduser and addgroup: switch to users, and create them."""

import re
from collections.abc import Iterable

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import EXECUTE
from core.linux.programs.accounts import GROUP, PASSWD, Accounts, id_of, read_accounts
from core.linux.programs.files.create import make_parents
from core.linux.programs.options import Options, parse
from core.linux.programs.processes.launchers import become
from core.linux.programs.tool import NOT_ROOT, Tool, program

NAME = re.compile(r"[A-Za-z_][\w.-]{0,31}", re.ASCII)
FIRST_ID, FIRST_SYSTEM_ID = 1000, 100
NO_PASSWORD = "D"  # accounts have no passwords, so this option describes every account
ADD_OPTIONS = {
    "uid": "u:",
    "gid": "g:",
    "ingroup": "g:",
    "home": "d:",
    "home-dir": "d:",
    "shell": "s:",
    "gecos": "c:",
    "comment": "c:",
    "system": "r",
    "create-home": "m",
    "no-create-home": "M",
    "disabled-password": NO_PASSWORD,
    "disabled-login": NO_PASSWORD,
    "groups": "G:",
    "group": "group",
    "user-group": "U",  # the default
    "no-log-init": "l",  # there is no lastlog
}
BUSYBOX_LETTERS = {"G": "g", "g": "c", "h": "d", "S": "r", "H": "M"}
"""The options of BusyBox's adduser → those of useradd."""
IN_USE = 9  # the exit status of useradd and groupadd


@program
def su(tool: Tool, system: System) -> None:
    """Run a shell as another user. Only root can, because no account has a password."""
    options = parse(system, "lmpc:s:", {"login": "l", "command": "c:", "shell": "s:", "preserve-environment": "m"})
    name, *arguments = [word for word in options.operands if word != "-"] or ["root"]
    if (user := read_accounts(system).user(name)) is None:
        gnu = f"user {name} does not exist or the user entry does not contain all the required fields"
        tool.fail(f"unknown user {name}", gnu)
    if system.identity()[0]:
        tool.fail("must be suid to work properly", "Authentication failure")
    try:
        system.set_identity(user.uid, user.gid)
    except SystemCallError as error:
        tool.fail(f"can't set groups: {error}", f"cannot set groups: {error}")
    shell, is_login = options.get("s", user.shell or "/bin/sh"), "l" in options or "-" in options.operands
    if shell.endswith("/nologin"):
        system.print(f"This account is {tool.choose('', 'currently ')}not available{tool.choose('', '.')}")
        system.exit(1)
    env = {key: value for key, value in system.env.items() if not is_login or key in ("TERM", "PATH")}
    if is_login or not ("m" in options or "p" in options):
        env |= {"HOME": user.home, "SHELL": shell, "USER": user.name, "LOGNAME": user.name}
    if is_login and system.access(user.home, EXECUTE):
        system.chdir(user.home)
    become(tool, [shell, *(["-c", options.get("c")] if "c" in options else []), *arguments], env, "failed to execute ")


@program
def gosu(tool: Tool, system: System) -> None:
    """Become `user[:group]`, and then a command."""
    if len(system.argv) < 3:
        system.print(f"Usage: {system.name} user-spec command [args]", 2)
        system.exit(1)
    accounts, (name, _, group) = read_accounts(system), system.argv[1].partition(":")
    uid = accounts.uid_of(name)
    user = None if uid is None else accounts.user(uid)
    gid = accounts.gid_of(group) if group else user.gid if user else 0
    try:
        if uid is not None and gid is not None:
            system.set_identity(uid, gid)
            become(tool, system.argv[2:], {**system.env, "HOME": user.home if user else "/"})
        reason = f"unable to find {f'user {name}' if uid is None else f'group {group}'}"
    except SystemCallError as error:
        reason = str(error).lower()
    prefix = "error" if system.name == "gosu" else system.name
    system.print(f'{prefix}: failed switching to "{system.argv[1]}": {reason}', 2)
    system.exit(1)


@program
def adduser(tool: Tool, system: System) -> None:
    """Add a user, with a group of the same name unless one is given."""
    is_applet = tool.is_busybox and system.name == "adduser"
    options = parse(system, "DSHh:g:s:G:u:" if is_applet else "lmMrUd:c:s:g:G:u:", ADD_OPTIONS)
    if is_applet:
        options.given = [(BUSYBOX_LETTERS.get(name, name), value) for name, value in options.given]
    if len(options.operands) == 2 and system.name == "adduser":
        _join_group(tool, *options.operands)
        return
    name, accounts = _new_name(tool, options, "user"), read_accounts(system)
    if accounts.user(name):
        tool.fail(f"user '{name}' in use", f"user '{name}' already exists", tool.choose(1, IN_USE))
    uid = _new_id(tool, options, "u", [user.uid for user in accounts.users])
    home = options.get("d", f"/home/{name}")
    fields = [options.get("c", "Linux User,,," * is_applet), home, options.get("s", "/bin/sh")]
    if any(":" in field or "\n" in field for field in fields):
        tool.fail("invalid field")
    gid = _primary_group(tool, options, accounts, name, uid)
    _append(tool, PASSWD, ":".join([name, "x", str(uid), str(gid), *fields]))
    for group in filter(None, options.get("G").split(",")):
        _join_group(tool, name, group)
    wants_home = "M" not in options and ("m" in options or system.name == "adduser")
    if wants_home and not system.kind_of(home) and make_parents(tool, home):
        system.chown(home, uid, gid)


@program
def addgroup(tool: Tool, system: System) -> None:
    """Add a group."""
    options = parse(system, "rSg:", {"gid": "g:", "system": "r"})
    if len(options.operands) == 2 and system.name == "addgroup":
        _join_group(tool, *options.operands)
        return
    name, accounts = _new_name(tool, options, "group"), read_accounts(system)
    if accounts.group(name):
        tool.fail(f"group '{name}' in use", f"group '{name}' already exists", tool.choose(1, IN_USE))
    _append(tool, GROUP, f"{name}:x:{_new_id(tool, options, 'g', [group.gid for group in accounts.groups])}:")


def _join_group(tool: Tool, user: str, name: str) -> None:
    accounts = read_accounts(tool.system)
    if accounts.user(user) is None:
        tool.fail(f"unknown user {user}", f"The user `{user}' does not exist.")
    if (group := accounts.group(name if (number := id_of(name)) is None else number)) is None:
        tool.fail(f"unknown group {name}", f"group '{name}' does not exist", tool.choose(1, 6))
    changed = f"{group.name}:x:{group.gid}:{','.join(dict.fromkeys([*group.members, user]))}"
    lines = tool.system.read_file(GROUP).split("\n")
    tool.system.write_file(GROUP, "\n".join(changed if line.startswith(f"{group.name}:") else line for line in lines))


def _new_name(tool: Tool, options: Options, kind: str) -> str:
    if len(options.operands) != 1:
        tool.usage(f"[OPTIONS] {kind.upper()}", status=2)
    if tool.system.identity()[0]:
        tool.fail(NOT_ROOT, "Permission denied.")
    if not NAME.fullmatch(name := options.operands[0]):
        tool.fail("illegal character in name", f"invalid {kind} name '{name}'", tool.choose(1, 3))
    return name


def _new_id(tool: Tool, options: Options, letter: str, taken: list[int]) -> int:
    if letter not in options:
        return _free_id(FIRST_SYSTEM_ID if "r" in options or "S" in options else FIRST_ID, taken)
    text, kind = options.get(letter), f"{letter}id"
    if (number := id_of(text)) is None:
        tool.fail(f"invalid number '{text}'", f"invalid {kind.upper()} '{text}'", tool.choose(1, 3))
    if number in taken:
        tool.fail(f"{kind} '{number}' in use", f"{kind.upper()} {number} is not unique", tool.choose(1, 4))
    return number


def _free_id(first: int, taken: Iterable[int]) -> int:
    used = set(taken)
    return next(number for number in range(first, first + len(used) + 1) if number not in used)


def _primary_group(tool: Tool, options: Options, accounts: Accounts, name: str, uid: int) -> int:
    if "g" in options:
        number = id_of(text := options.get("g"))
        if (group := accounts.group(text if number is None else number)) is None:
            tool.fail(f"unknown group {text}", f"group '{text}' does not exist", tool.choose(1, 6))
        return group.gid
    if "group" in options and (group := accounts.group(name)):
        return group.gid
    if accounts.group(name):
        tool.fail(f"group '{name}' in use", f"group {name} exists", tool.choose(1, IN_USE))
    gid = _free_id(uid, (group.gid for group in accounts.groups))
    _append(tool, GROUP, f"{name}:x:{gid}:")
    return gid


def _append(tool: Tool, path: str, line: str) -> None:
    try:
        tool.system.write_file(path, f"{line}\n", "a", 0o644)
    except SystemCallError as error:
        tool.fail(f"{path}: {error}", f"cannot lock {path}; try again later.")
