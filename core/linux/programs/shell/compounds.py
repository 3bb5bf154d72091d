"""The steps of the commands that contain others. Each gets its frame, which is on top of the stack, and its node.

A command removes its frame before it starts its last part, so an empty stack means that nothing follows.
"""

from collections.abc import Callable

from core.linux.programs.shell import (
    children,
    commands,
    conditionals,
    control,
    expansion,
    globs,
    prompts,
    redirection,
    variables,
)
from core.linux.programs.shell.flavors import BASH, ENDS_COMMAND, ENDS_LINE, ShellError
from core.linux.programs.shell.loops import shortcuts
from core.linux.programs.shell.loops.pacing import pace
from core.linux.programs.shell.state import Frame, Shell
from core.linux.programs.shell.syntax.tree import Node

Step = Callable[[Shell, Frame, Node], None]


def _run_child(shell: Shell, frame: Frame, child: Node, step: int, *, is_last: bool) -> None:
    if is_last:
        shell.stack.pop()
    else:
        shell.stack[-1] = [frame[0], frame[1], frame[2], step]
    shell.begin(child)


def _simple(shell: Shell, frame: Frame, node: Node) -> None:
    shell.stack.pop()
    commands.run_simple(shell, node)
    if shell.statuses:
        shell.statuses = []


def _list(shell: Shell, frame: Frame, node: Node) -> None:
    if node.children:
        step = frame[3]
        if shell.printed is not None and _has_waited(shell, node.children[step : step + 2]):
            shell.stack[-1:] = [[*frame[:3], step + 2]] * (step + 2 < len(node.children))
            shell.status = 0
            return
        _run_child(shell, frame, node.children[step], step + 1, is_last=step + 1 == len(node.children))
    else:
        shell.stack.pop()
        shell.status = 0


def _has_waited(shell: Shell, nodes: list[Node]) -> bool:
    """Take the shortcut for `sleep N & wait $!` in a lazy loop."""
    if len(nodes) < 2 or nodes[0].kind != "background" or not nodes[1].text.startswith("wait") or nodes[1].children:
        return False
    return not shell.jobs and shortcuts.has_slept(shell, expansion.fields(shell, nodes[0].children[0].words))


def _and_or(shell: Shell, frame: Frame, node: Node) -> None:
    for step in range(frame[3], len(node.children)):
        if not step or (node.operators[step - 1] == "&&") == (shell.status == 0):
            _run_child(shell, frame, node.children[step], step + 1, is_last=step + 1 == len(node.children))
            return
    shell.stack.pop()


def _not(shell: Shell, frame: Frame, node: Node) -> None:
    if frame[3]:
        shell.stack.pop()
        shell.status = int(not shell.status)
    else:
        _run_child(shell, frame, node.children[0], 1, is_last=False)


def _time(shell: Shell, frame: Frame, node: Node) -> None:
    if not frame[3]:
        shell.stack[-1] = [*frame[:3], 1, shell.system.monotonic()]
        shell.begin(node.children[0])
        return
    shell.stack.pop()
    seconds = max(shell.system.monotonic() - frame[4], 0) / 1e6
    if node.name:
        shell.write_error(f"real {seconds:.2f}\nuser 0.00\nsys 0.00\n")
    else:
        shell.write_error(f"\nreal\t{seconds // 60:.0f}m{seconds % 60:.3f}s\nuser\t0m0.000s\nsys\t0m0.000s\n")


def _pipeline(shell: Shell, frame: Frame, node: Node) -> None:
    shell.stack.pop()
    if node.kind == "subshell" and not shell.stack and shell.subshell and not shell.traps and not shell.jobs:
        shell.begin(node.children[0])
        return
    pids = children.fork_pipeline(shell, node.children, "subshell")
    children.await_foreground(shell, pids, node.text)


def _background(shell: Shell, frame: Frame, node: Node) -> None:
    shell.stack.pop()
    children.reap(shell)
    children.start_job(shell, node.children[0])
    shell.status = 0


def _redirected(shell: Shell, frame: Frame, node: Node) -> None:
    shell.stack.pop()
    redirection.redirect(shell, node.redirections)
    shell.begin(node.children[0])


def _if(shell: Shell, frame: Frame, node: Node) -> None:
    step, parts = frame[3], node.children
    if step and shell.status == 0:
        _run_child(shell, frame, parts[step - 1], 0, is_last=True)
    elif step < len(parts):
        _run_child(shell, frame, parts[step], step + 2, is_last=step + 1 == len(parts))
    else:
        shell.stack.pop()
        shell.status = 0


def _while(shell: Shell, frame: Frame, node: Node) -> None:
    """The frame also holds the status of the body, and the state of `pace`. Step 1 follows the condition."""
    if frame[3] != 1:
        status, pacing = (shell.status, frame[5]) if frame[3] else (0, {})
        shell.stack[-1] = [*frame[:3], 1, status, pace(shell, node, pacing)]
        shell.begin(node.children[0])
    elif (shell.status == 0) == (node.kind == "while"):
        shell.stack[-1] = [*frame[:3], 2, *frame[4:]]
        shell.begin(node.children[1])
    else:
        shell.status = control.pop(shell)[4]


def _for(shell: Shell, frame: Frame, node: Node) -> None:
    step = frame[3]
    values = frame[4] if step else expansion.fields(shell, node.words)
    if step < len(values):
        shell.stack[-1] = [*frame[:3], step + 1, values]
        variables.assign(shell, node.name, values[step])
        shell.begin(node.children[0])
    else:
        shell.stack.pop()
        shell.status = shell.status if step else 0


def _for_arithmetic(shell: Shell, frame: Frame, node: Node) -> None:
    first, condition, following = node.words
    expansion.number(shell, following if frame[3] else first)
    if not condition.text.strip(" ") or expansion.number(shell, condition):
        shell.stack[-1] = [*frame[:3], 2, 0, pace(shell, node, frame[5] if frame[3] else {})]
        shell.begin(node.children[0])
    else:
        control.pop(shell)
        shell.status = shell.status if frame[3] else 0


def _case(shell: Shell, frame: Frame, node: Node) -> None:
    step = frame[3]
    subject = frame[4] if step else expansion.string(shell, node.words[0])
    shell.stack.pop()
    shell.system.work(len(node.children) >> 2)
    for index in range(step, len(node.children)):
        falls_through = index == step > 0 and node.operators[step - 1] == ";&"
        patterns = (expansion.pattern(shell, word) for word in node.patterns[index])
        if falls_through or any(globs.matches(shell.system, pattern, subject) for pattern in patterns):
            if node.operators[index].endswith("&"):
                shell.stack.append([*frame[:3], index + 1, subject])
            shell.begin(node.children[index])
            return
    shell.status = shell.status if step else 0


def _function(shell: Shell, frame: Frame, node: Node) -> None:
    shell.stack.pop()
    shell.system.work(len(shell.functions) >> 6)
    shell.functions, shell.status = {**shell.functions, node.name: [frame[1], node.start]}, 0


def _test(shell: Shell, frame: Frame, node: Node) -> None:
    shell.stack.pop()
    if not node.test:
        prompts.trace(shell, f"(( {node.words[0].text} ))")
    try:
        holds = conditionals.holds(shell, node.test) if node.test else expansion.number(shell, node.words[0])
    except ShellError as error:
        error.effect = ENDS_COMMAND if error.effect == ENDS_LINE and shell.flavor == BASH else error.effect
        raise
    control.finish(shell, int(not holds))


STEPS: dict[str, Step] = {
    "simple": _simple,
    "list": _list,
    "group": _list,
    "and-or": _and_or,
    "not": _not,
    "time": _time,
    "pipeline": _pipeline,
    "subshell": _pipeline,
    "background": _background,
    "redirected": _redirected,
    "if": _if,
    "while": _while,
    "until": _while,
    "for": _for,
    "for-arithmetic": _for_arithmetic,
    "case": _case,
    "function": _function,
    "arithmetic": _test,
    "conditional": _test,
}
