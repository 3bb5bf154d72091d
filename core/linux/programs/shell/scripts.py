"""Reads the next unit of a script or of standard input."""

from core.linux.kernel.errors import SystemCallError
from core.linux.programs.shell import children, control, prompts
from core.linux.programs.shell.flavors import BASH, DASH, ShellError
from core.linux.programs.shell.limits import TOKENS_MAX, check_size
from core.linux.programs.shell.state import Frame, Shell
from core.linux.programs.shell.syntax.tree import ParseError
from core.linux.programs.shell.syntax.units import Cut, cut_unit, describe_error, skip_empty_lines

SYNTAX_ERROR = 2


def step_script(shell: Shell, frame: Frame) -> None:
    """Run the next unit of a text."""
    _, source, position, line, label = frame
    text = shell.system.argv[source] if isinstance(source, int) else source
    start = skip_empty_lines(text, position)
    shell.stack.pop()
    if start >= len(text):
        shell.status = shell.status if position else 0
        return
    line += text.count("\n", position, start)
    try:
        cut = _cut(shell, text, start)
    except ParseError as error:
        _report(shell, error, text, line + text.count("\n", start, error.position), label)
        return
    # The last command can replace the shell only if no frame is left. Debian's dash does not do that for -c.
    may_replace = not shell.stack and (shell.subshell or (shell.source == "c" and shell.flavor != DASH))
    if not may_replace or skip_empty_lines(text, cut.end) < len(text):
        shell.stack.append(["script", source, cut.end, line + text.count("\n", start, cut.end), label])
    _run(shell, cut, line, label)


def step_input(shell: Shell, frame: Frame) -> None:
    """Read a line from standard input, and run it if it completes a unit."""
    _, pending, line = frame
    if shell.interactive:
        children.reap(shell)
        shell.system.write_prompt(prompts.expand(shell, "PS2" if pending else "PS1"), is_continuation=bool(pending))
    if control.catches_signals(shell) and not shell.system.poll([0]):
        return
    try:
        more = shell.system.read_command()
    except SystemCallError:
        more = ""
    check_size(len(text := pending + more.replace("\0", "")))
    shell.stack[-1] = ["input", "", line + text.count("\n")]
    if not more and not pending:
        shell.stack.pop()
        if shell.interactive:
            shell.write_error("exit\n" if shell.flavor == BASH else "\n")
    if skip_empty_lines(text, 0) >= len(text):
        return
    try:
        _run(shell, _cut(shell, text, 0, may_continue=bool(more)), line, "")
    except ParseError as error:
        shell.system.work(len(text) >> 7)
        if more and error.position >= len(text):
            shell.stack[-1] = ["input", text, line]
        else:
            _report(shell, error, text, line + text.count("\n", 0, error.position), "")


def _cut(shell: Shell, text: str, start: int, *, may_continue: bool = False) -> Cut:
    has_aliases = shell.flavor != BASH or shell.interactive or "expand_aliases" in shell.options
    return cut_unit(text, start, shell.flavor, shell.aliases if has_aliases else {}, may_continue)


def _run(shell: Shell, cut: Cut, line: int, label: str) -> None:
    shell.system.work(cut.tokens >> 1)
    if "verbose" in shell.options and shell.source != "c":
        shell.write_error(cut.text)
    if "noexec" not in shell.options or shell.interactive:
        shell.run_unit(cut.text, line, label)


def _report(shell: Shell, error: ParseError, text: str, line: int, label: str) -> None:
    shell.system.work(min(len(text), 4 * TOKENS_MAX) >> 3)
    message = describe_error(error, shell.flavor)
    shell.line = line
    if shell.flavor != BASH:
        shell.complain(message, label)
        raise ShellError("", SYNTAX_ERROR)
    origin = "eval: " if label == "eval" else "-c: " if shell.source == "c" and not label else ""
    name = label if label not in ("", "eval") else shell.name
    line += not error.found and not error.message and not text.endswith("\n")
    place = f"{shell.system.name}: " if shell.interactive else f"{name}: {origin}line {line}: "
    shell.write_error(f"{place}{message}\n")
    if error.found and not shell.interactive:
        start = text.rfind("\n", 0, error.position) + 1
        shell.write_error(f"{place}`{text[start:].partition(chr(10))[0]}'\n")
    if not label:
        raise ShellError("", SYNTAX_ERROR)
    control.finish(shell, SYNTAX_ERROR)
