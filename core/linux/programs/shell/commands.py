"""Runs a simple command: a function, a builtin or a program."""

from collections.abc import Callable

from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.processes import DEFAULT_PATH
from core.linux.programs.manual import WITHOUT_HELP, help_text, pages
from core.linux.programs.shell import assignments, children, control, expansion, prompts, redirection, variables
from core.linux.programs.shell.builtins.table import TABLE
from core.linux.programs.shell.flavors import (
    ASH,
    BASH,
    BUILTINS,
    DASH,
    DECLARATIONS,
    ENDS_COMMAND,
    ENDS_SHELL,
    SPECIAL,
    NotSimulatedError,
    ShellError,
)
from core.linux.programs.shell.loops import shortcuts
from core.linux.programs.shell.state import Shell
from core.linux.programs.shell.syntax.escapes import SAFE, quoted_if_needed, single_quoted
from core.linux.programs.shell.syntax.tree import Node


def run_simple(shell: Shell, node: Node) -> None:
    """Expand a command and run it, or push the frames that do."""
    shell.substituted, words = None, node.words
    is_declaration = words and words[0].constant in DECLARATIONS
    argv = assignments.declaration_arguments(shell, words) if is_declaration else expansion.fields(shell, words)
    is_last = not shell.stack
    is_special = bool(argv) and argv[0] in SPECIAL and shell.flavor != BASH and argv[0] in BUILTINS[shell.flavor]
    traced = _assign(shell, node, is_temporary=bool(argv) and not is_special, exports=argv[:1] == ["exec"])
    if "xtrace" in shell.options:
        _trace(shell, traced, argv)
    try:
        if node.redirections or shell.temporary:
            redirection.redirect(shell, node.redirections)
    except ShellError as error:
        error.effect = ENDS_SHELL if is_special else error.effect
        raise
    if not argv:
        control.finish(shell, shell.substituted or 0)
    elif argv[0] in shell.functions and not is_special:
        _call(shell, argv)
    else:
        _run(shell, argv, is_special, is_last, node.text)


def _trace(shell: Shell, assigned: list[tuple[str, str]], argv: list[str]) -> None:
    """Show a command, as `set -x` does."""
    quoters: dict[str, Callable[[str], str]] = {BASH: quoted_if_needed, ASH: _quoted_as_ash}
    quote = quoters.get(shell.flavor, str)
    words = [f"{name}={quote(value) if value or shell.flavor != BASH else ''}" for name, value in assigned]
    command = " ".join(map(quote, argv))
    lines = [*words, command] if shell.flavor == BASH else [" ".join([*words, command] if argv else words)]
    for line in filter(None, lines):
        prompts.trace(shell, line)


def _quoted_as_ash(text: str) -> str:
    return text if not text or SAFE.fullmatch(text) else single_quoted(text)


def _assign(shell: Shell, node: Node, *, is_temporary: bool, exports: bool) -> list[tuple[str, str]]:
    if is_temporary and node.assignments:
        shell.push(["restore", [], {each.name: variables.save(shell, each.name) for each in node.assignments}])
    traced = []
    for each in node.assignments:
        traced.append((each.name, assignments.perform(shell, each)))
        if is_temporary or exports:
            value, letters = variables.save(shell, each.name)
            variables.store(shell, each.name, value, letters.replace("x", "") + "x")
    return traced


def _call(shell: Shell, argv: list[str]) -> None:
    shell.push(["call", argv[0], shell.arguments, {}])
    shell.arguments = argv[1:]
    shell.unit, start = shell.functions[argv[0]]
    shell.begin(shell.tree(shell.unit).nodes["function", start].children[0])


def _run(shell: Shell, argv: list[str], is_special: bool, is_last: bool, text: str) -> None:
    path = None
    while argv[0] == "command" and len(argv) > 1 and (argv[1] in ("-p", "--") or not argv[1].startswith("-")):
        path = DEFAULT_PATH if argv[1] == "-p" else path
        argv = ["command", *argv[2:]] if argv[1] in ("-p", "--") else argv[1:]
    if argv[0] == "builtin" and shell.flavor == BASH and len(argv) > 1 and argv[1] in BUILTINS[BASH]:
        argv = argv[1:]
    if argv[0] in BUILTINS[shell.flavor] and argv[0] not in shell.system.spec.replaced_builtins:
        _run_builtin(shell, argv, is_special)
        return
    if (output := shortcuts.output_of(shell, argv)) is not None or shortcuts.has_slept(shell, argv):
        shell.write(output or "")
        shell.status = 0
        return
    if shell.printed is not None and argv[0].rpartition("/")[2] != "sleep":
        shell.count_printed(1)
    try:
        pid = children.launch(
            shell, argv, replaces=is_last and not (any(shell.traps.values()) or shell.descriptors), path=path
        )
    except SystemCallError as error:
        control.finish(shell, children.report_launch_error(shell, argv[0], error))
    else:
        children.await_foreground(shell, [pid], text)


def _run_builtin(shell: Shell, argv: list[str], is_special: bool) -> None:
    """A builtin returns its status, or None if it has set the status itself or pushed frames that will."""
    if (builtin := TABLE.get(argv[0])) is None:
        raise NotSimulatedError(f"the shell builtin {argv[0]}")
    if argv[1:] == ["--help"] and shell.flavor == BASH and argv[0] in pages() and argv[0] not in WITHOUT_HELP:
        builtin = _print_help
    shell.builtin = argv[0]
    try:
        status = builtin(shell, argv[1:])
    except ShellError as error:
        error.effect = ENDS_SHELL if is_special and error.effect != ENDS_COMMAND else ENDS_COMMAND
        raise
    except SystemCallError as error:
        shell.complain_as_applet(f"{argv[0]}: I/O error" if shell.flavor == DASH else f"write error: {error}")
        status = 1
    shell.builtin = ""
    if status is not None:
        control.finish(shell, status)


def _print_help(shell: Shell, arguments: list[str]) -> int:
    shell.write(help_text(shell.builtin))
    return 2
