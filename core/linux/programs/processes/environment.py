"""env, printenv and envsubst: show and use environment variables."""

import re

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.limits import STRING_MAX
from core.linux.kernel.processes import DEFAULT_PATH
from core.linux.programs.options import parse
from core.linux.programs.tool import Tool, program, with_fallback

VARIABLE = re.compile(r"\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))", re.ASCII)


@program
def env(tool: Tool, system: System) -> None:
    """Print the environment, or run a command in a changed one."""
    long = {"ignore-environment": "i", "null": "0", "unset": "u:", "chdir": "C:"}
    options = parse(system, "i0u:C:", long, permute=False)
    words, is_cleared = options.operands, "i" in options or options.operands[:1] == ["-"]
    unset = set(options.all("u"))
    variables = {name: value for name, value in system.env.items() if not is_cleared and name not in unset}
    start = int(words[:1] == ["-"])
    end = next((index for index in range(start, len(words)) if "=" not in words[index]), len(words))
    variables.update(word.partition("=")[::2] for word in words[start:end])
    if not (command := words[end:]):
        ending = "\0" if "0" in options else "\n"
        system.write("".join(f"{name}={value}{ending}" for name, value in variables.items()))
        return
    try:
        if "C" in options:
            system.chdir(options.get("C"))
    except SystemCallError as error:
        tool.fail(f"cannot change directory to '{options.get('C')}': {error}", status=125)
    try:
        found = system.which(command[0], variables.get("PATH", DEFAULT_PATH)) or command[0]
        with_fallback(lambda argv: system.exec(command if argv[0] == found else argv, variables), [found, *command[1:]])
    except SystemCallError as error:
        tool.cannot_run(command[0], error, gnu="")


def printenv(system: System) -> int:
    """Print all variables, or the values of some."""
    options = parse(system, "0", {"null": "0"})
    names, ending = options.operands, "\0" if "0" in options else "\n"
    if not names:
        system.write("".join(f"{name}={value}{ending}" for name, value in system.env.items()))
    for name in Tool(system).each(names):
        system.write(system.env[name] + ending if name in system.env else "")
    return int(any(name not in system.env for name in names))


def envsubst(system: System) -> None:
    """Replace `$NAME` and `${NAME}` in standard input. An operand lists the variables to replace."""
    options = parse(system, "v", {"variables": "v"})
    listed = [braced or bare for word in options.operands for braced, bare in VARIABLE.findall(word)]
    if "v" in options:
        system.write("".join(f"{name}\n" for name in listed))
        return
    allowed, size = set(listed), 0

    def replace(found: re.Match[str]) -> str:
        nonlocal size
        name = found[1] or found[2]
        value = system.env.get(name, "") if name in allowed or not options.operands else found[0]
        if (size := size + len(value)) > STRING_MAX:
            system.not_simulated(f"a substitution of more than {STRING_MAX >> 20} MiB")
        return value

    for _ in system.loop():
        if not (text := "".join(system.read_lines())):
            return
        size = 0
        system.work(text.count("$") // 16)
        system.write(VARIABLE.sub(replace, text))
