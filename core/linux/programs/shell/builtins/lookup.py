"""type, command -v, hash, alias, unalias and ulimit."""

from core.linux.kernel.limits import OPEN_FILES_MAX
from core.linux.programs.shell import children
from core.linux.programs.shell.builtins.arguments import split_options
from core.linux.programs.shell.flavors import (
    ASH,
    BASH,
    BUILTINS,
    KEYWORDS,
    SPECIAL,
    Message,
    NotSimulatedError,
    ShellError,
)
from core.linux.programs.shell.state import Shell
from core.linux.programs.shell.syntax.escapes import single_quoted

DESCRIPTIONS = {
    "alias": Message("an alias for {}", "an alias for {}", "aliased to `{}'"),
    "keyword": Message("a shell keyword", "a shell keyword", "a shell keyword"),
    "function": Message("a function", "a shell function", "a function"),
    "builtin": Message("a {}shell builtin", "a {}shell builtin", "a shell builtin"),
    "file": Message("{}", "{}", "{}"),
}


def _classify(shell: Shell, name: str) -> tuple[str, str]:
    """Return the kind of a command, and the detail for its description."""
    if name in shell.aliases:
        return "alias", shell.aliases[name]
    if name in KEYWORDS[shell.flavor]:
        return "keyword", ""
    if name in shell.functions:
        return "function", ""
    if name in BUILTINS[shell.flavor]:
        return "builtin", "special " * (name in SPECIAL)
    path = shell.system.which(name, children.search_path(shell)) if name else ""
    return "file" if path else "", path


def type_(shell: Shell, arguments: list[str]) -> int:
    """Say what each name runs."""
    options, names = split_options(shell, arguments, "tpP", "af") if shell.flavor == BASH else ({}, arguments)
    status = 0
    for name in names:
        kind, detail = _classify(shell, name)
        if "P" in options:
            detail = shell.system.which(name, children.search_path(shell))
            kind = "file" if detail else ""
        if not kind:
            status = 1 if shell.flavor == BASH else children.MISSING
            if shell.flavor != BASH:
                shell.write(f"{name}: not found\n")
            elif not options:
                shell.complain(f"{name}: not found")
        elif not options:
            shell.write(f"{name} is {DESCRIPTIONS[kind].of(shell.flavor, detail)}\n")
        elif "t" in options or kind == "file":
            shell.write(f"{kind if 't' in options else detail}\n")
    return status


def command(shell: Shell, arguments: list[str]) -> int:
    """Run `command -v` or `command -V`. The other uses run a command, so `commands.py` handles them."""
    options, names = split_options(shell, arguments, "pvV")
    if "V" in options:
        return type_(shell, names)
    status = (1 if shell.flavor == BASH else children.MISSING) if names else 0
    for name in names if shell.flavor == BASH else names[:1]:
        kind, detail = _classify(shell, name)
        if kind:
            shell.write({"alias": f"alias {name}={single_quoted(detail)}", "file": detail}.get(kind, name) + "\n")
            status = 0
    return status


def builtin(shell: Shell, arguments: list[str]) -> int:
    """Refuse a name that is no builtin. `commands.py` runs the others."""
    if arguments:
        raise ShellError(f"{arguments[0]}: not a shell builtin")
    return 0


def hash_(shell: Shell, arguments: list[str]) -> int:
    """Check that commands exist. The shell remembers no paths, so there are none to list or to forget."""
    missing = [name for name in split_options(shell, arguments, "r")[1] if not _classify(shell, name)[0]]
    for name in missing:
        shell.complain(f"{name}: not found")
    return int(bool(missing))


def alias(shell: Shell, arguments: list[str]) -> int:
    """Define or show aliases."""
    status = 0
    shell.system.work(len(shell.aliases) * len(arguments) >> 8)
    for argument in arguments or sorted(shell.aliases):
        name, defines, value = argument.partition("=")
        if defines and name:
            shell.aliases = {**shell.aliases, name: value}
        elif name in shell.aliases:
            shell.write(f"{'alias ' * (shell.flavor == BASH)}{name}={single_quoted(shell.aliases[name])}\n")
        else:
            status = _no_alias(shell, name)
    return status


def unalias(shell: Shell, arguments: list[str]) -> int:
    """Remove aliases."""
    options, names = split_options(shell, arguments, "a")
    statuses = [_no_alias(shell, name) for name in names if name not in shell.aliases]
    shell.aliases = {name: value for name, value in shell.aliases.items() if name not in names and "a" not in options}
    return max(statuses, default=0)


def _no_alias(shell: Shell, name: str) -> int:
    if shell.flavor == BASH:
        shell.complain(f"{name}: not found")
    else:
        shell.write_error(
            f"{shell.builtin}: {name}{':' * (shell.flavor == ASH and shell.builtin == 'unalias')} not found\n"
        )
    return 1


def ulimit(shell: Shell, arguments: list[str]) -> int:
    """Show a limit of the process."""
    options, operands = split_options(shell, arguments, "HSfnvmtd", "aceilpqrsuwx")
    if operands:
        raise NotSimulatedError("changing a limit with ulimit")
    shell.write(f"{OPEN_FILES_MAX if 'n' in options else 'unlimited'}\n")
    return 0


def history(shell: Shell, arguments: list[str]) -> None:
    """Ask the page's terminal, which edits the lines and so keeps the history."""
    pid = shell.system.spawn(["history", *arguments], program="node/forwarded")
    children.await_foreground(shell, [pid], "history")
