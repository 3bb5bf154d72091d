"""Expands the prompts PS1, PS2 and PS4."""

import re

from core.linux.kernel.spec import DEBIAN
from core.linux.programs.accounts import read_accounts
from core.linux.programs.shell import expansion, variables
from core.linux.programs.shell.flavors import ASH, DASH, ShellError
from core.linux.programs.shell.state import Shell
from core.linux.programs.shell.syntax.parser import Parser
from core.linux.programs.shell.syntax.tree import ParseError

PROMPT_MAX = 1024
CONSTANTS = {"[": "", "]": "", "n": "\n", "e": "\x1b", "033": "\x1b", "a": "\a", "\\": "\\", "v": "5.2"}


def default_prompt(shell: Shell) -> str:
    """Return PS1 as the shell of an image sets it."""
    if shell.flavor == DASH:
        return "$ " if shell.system.identity()[0] else "# "
    if shell.flavor == ASH:
        return r"\w \$ "
    return r"\u@\h:\w\$ " if shell.system.spec.family == DEBIAN else r"\h:\w\$ "


def expand(shell: Shell, name: str) -> str:
    """Return a prompt."""
    text = (variables.get(shell, name) or "")[:PROMPT_MAX]
    if shell.flavor != DASH:
        text = re.sub(r"\\(033|.)", lambda found: _escape(shell, found[1]), text)
    if "$" not in text and "`" not in text:
        return text
    options, substituted = shell.options, shell.substituted
    shell.set_option("xtrace", False)
    try:
        text = expansion.string(shell, Parser(text, shell.flavor).word("", quoted=True))
    except ParseError, ShellError:
        text = text or name
    shell.options, shell.substituted = options, substituted
    return text


def trace(shell: Shell, line: str) -> None:
    """Show a line if `set -x` is on."""
    if "xtrace" in shell.options:
        shell.write_error(f"{expand(shell, 'PS4')}{line}\n")


def _escape(shell: Shell, code: str) -> str:
    system = shell.system
    if code in ("w", "W"):
        directory, home = variables.get(shell, "PWD") or system.getcwd(), variables.get(shell, "HOME") or "/"
        if home != "/" and f"{directory}/".startswith(f"{home}/"):
            directory = "~" + directory[len(home) :]
        return directory if code == "w" else directory.rpartition("/")[2] or "/"
    if code == "u":
        user = read_accounts(system).user(system.identity()[0])
        return user.name if user else "I have no name!"
    if code == "$":
        return "$" if system.identity()[0] else "#"
    named = {"h": system.spec.hostname.partition(".")[0], "H": system.spec.hostname, "s": system.name}
    return (CONSTANTS | named).get(code, f"\\{code}")
