"""The builtins by name. `flavors.py` says which shell has which."""

from collections.abc import Callable

from core.linux.programs.shell.builtins import (
    conditions,
    declarations,
    directories,
    flow,
    jobs,
    lookup,
    options,
    printing,
    reading,
    signals,
)
from core.linux.programs.shell.state import Shell

Builtin = Callable[[Shell, list[str]], int | None]

_BY_NAMES: dict[str, Builtin] = {
    ": true": lambda shell, arguments: 0,
    "false": lambda shell, arguments: 1,
    "echo": printing.echo,
    "printf": declarations.printf,
    "test [ [[": conditions.test,
    "exit logout": flow.exit_,
    "return": flow.return_,
    "break continue": flow.break_,
    "eval": flow.eval_,
    ". source": flow.dot,
    "exec": flow.exec_,
    "export readonly": declarations.export,
    "local declare typeset": declarations.declare,
    "unset": declarations.unset,
    "let": declarations.let,
    "set": options.set_,
    "shopt": options.shopt,
    "shift": options.shift,
    "getopts": options.getopts,
    "read": reading.read,
    "mapfile readarray": reading.mapfile,
    "trap": signals.trap,
    "kill": jobs.kill,
    "wait": jobs.wait,
    "jobs": jobs.jobs,
    "fg bg": jobs.resume,
    "disown": jobs.disown,
    "cd chdir": directories.cd,
    "pwd": directories.pwd,
    "pushd popd dirs": directories.directory_stack,
    "umask": directories.umask,
    "type": lookup.type_,
    "command": lookup.command,
    "builtin": lookup.builtin,
    "hash": lookup.hash_,
    "history": lookup.history,
    "alias": lookup.alias,
    "unalias": lookup.unalias,
    "ulimit": lookup.ulimit,
}
TABLE = {name: builtin for names, builtin in _BY_NAMES.items() for name in names.split()}
