"""id, whoami and groups: show the user of a process."""

from collections.abc import Sequence

from core.linux.kernel.calls import System
from core.linux.programs.accounts import Accounts, id_of, read_accounts
from core.linux.programs.options import parse
from core.linux.programs.tool import Tool, program

SYNOPSIS = "[-ugGnr] [USER]"


@program
def main(tool: Tool, system: System) -> None:
    """Print the ids of the process or of a user."""
    options = parse(system, "ugGnr", {"user": "u", "group": "g", "groups": "G", "name": "n", "real": "r"})
    wanted, accounts = [name for name in "ugG" if name in options], read_accounts(system)
    if len(wanted) > 1:
        tool.usage(SYNOPSIS, 'cannot print "only" of more than one choice')
    if not wanted and ("n" in options or "r" in options):
        tool.usage(SYNOPSIS, "cannot print only names or real IDs in default format")
    uid, gid, groups = _ids(tool, accounts, options.operands)
    if not wanted:
        if tool.is_busybox and not options.operands:
            groups.sort()
        user, primary = accounts.user(uid), accounts.group(gid)
        others = (f"{each}({group.name})" if (group := accounts.group(each)) else str(each) for each in groups)
        names = f"({user.name})" if user else "", f"({primary.name})" if primary else ""
        system.print(f"uid={uid}{names[0]} gid={gid}{names[1]} groups={','.join(others)}")
    else:
        numbers = {"u": [uid], "g": [gid], "G": groups}[wanted[0]]
        kind = "user" if "u" in options else "group"
        system.print(" ".join(_name(tool, accounts, kind, each) if "n" in options else str(each) for each in numbers))


@program
def whoami(tool: Tool, system: System) -> None:
    """Print the user's name."""
    if operands := parse(system, "").operands:
        tool.usage("", f"extra operand '{operands[0]}'")
    uid = system.identity()[0]
    if (user := read_accounts(system).user(uid)) is None:
        tool.fail(f"unknown uid {uid}", f"cannot find name for user ID {uid}")
    system.print(user.name)


@program
def groups(tool: Tool, system: System) -> None:
    """Print the names of the groups of the process or of a user."""
    operands, accounts = parse(system, "").operands, read_accounts(system)
    names = [_name(tool, accounts, "group", gid) for gid in _ids(tool, accounts, operands)[2]]
    system.print((f"{operands[0]} : " if operands and not tool.is_busybox else "") + " ".join(names))


def _ids(tool: Tool, accounts: Accounts, operands: Sequence[str]) -> tuple[int, int, list[int]]:
    if len(operands) > 1:
        tool.usage(SYNOPSIS, f"extra operand '{operands[1]}'")
    if not operands:
        uid, gid, others = tool.system.identity()
        return uid, gid, list(dict.fromkeys([gid, *sorted(others)]))
    number = id_of(operands[0])
    if (user := accounts.user(operands[0] if number is None else number)) is None:
        tool.fail(f"unknown user {operands[0]}", f"'{operands[0]}': no such user")
    return user.uid, user.gid, accounts.groups_of(user)


def _name(tool: Tool, accounts: Accounts, kind: str, number: int) -> str:
    if found := accounts.user(number) if kind == "user" else accounts.group(number):
        return found.name
    tool.complain(f"unknown ID {number}", f"cannot find name for {kind} ID {number}")
    return str(number)
