"""sudo, for root on a node and for the user of the workstation. It lets a course's commands run unchanged."""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import EXECUTE
from core.linux.kernel.processes import DEFAULT_PATH
from core.linux.programs.accounts import read_accounts
from core.linux.programs.omitted_files import explain_missing_program
from core.linux.programs.options import parse
from core.linux.programs.tool import Tool, program, with_fallback

LONG = {"login": "i", "shell": "s", "user": "u:", "preserve-env": "E", "non-interactive": "n", "set-home": "H"}
KEPT = ("TERM", "LANG", "PS1")


@program
def main(tool: Tool, system: System) -> None:
    """Run a command or a shell. Without `-E`, it gets a new environment."""
    options, accounts = parse(system, "isu:EnH", LONG, permute=False), read_accounts(system)
    caller = accounts.user_name(system.identity()[0])
    if (user := accounts.user(options.get("u", "root"))) is None:
        tool.fail(f"unknown user {options.get('u', 'root')}")
    env = {name: value for name, value in system.env.items() if "E" in options or name in KEPT}
    env |= {"PATH": DEFAULT_PATH, "HOME": user.home, "SHELL": user.shell, "USER": user.name, "LOGNAME": user.name}
    env["SUDO_USER"], command = caller, options.operands
    while command and "=" in command[0].partition("/")[0]:
        name, _, env[name] = command.pop(0).partition("=")
    if "i" in options or "s" in options:
        run = ["-c", '"$@"', "bash", *command] if command else []
        command = ["bash", *["-l"] * ("i" in options), *run]
    if not command:
        tool.fail("a command, -i or -s is required")
    try:
        system.set_identity(user.uid, user.gid)
    except SystemCallError:
        tool.fail(f"{caller} is not in the sudoers file.")
    if "i" in options and system.access(user.home, EXECUTE):
        system.chdir(user.home)
    try:
        with_fallback(lambda argv: system.exec(argv, env), command)
    except SystemCallError:
        tool.complain(f"{command[0]}: command not found")
        explain_missing_program(system, command[0])
