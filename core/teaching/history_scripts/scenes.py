"""A command of a script, with the commands that it needs before and after it. Pure."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field

from core.lib.language import tr

ASSIGNMENTS = re.compile(
    r"""(?:(?:export |alias )?\w+=(?:\$\((?:[^()]|\([^()]*\))*\)|"[^"]*"|'[^']*'|[^\s;&|])*+[; ]*)*+"""
)
QUOTED = re.compile(r""""[^"]*"|'[^']*'|\$\(.*\)""", re.DOTALL)
ASSIGNED_NAME = re.compile(r"(?:^|[; ])(\w+)=")
FIRST_WORDS = re.compile(r"(?:[\w./,:|;'~$%& -]|(?<!\$)\{my(?:member|pod|node|ip|port)[a-j]*\}){1,70}(?!\S)")


@dataclass(slots=True)
class Scene:
    """A command of the script, with the hidden commands around it. The further lines of a command are its input."""

    command: str
    before: list[str] = field(default_factory=list)
    after: list[str] = field(default_factory=list)
    fallbacks: dict[str, list[str]] = field(default_factory=dict)  # what replaces a command of `before` if it fails
    placeholders: dict[str, str] = field(default_factory=dict)  # such as LEADER, by the `let` that it can replace
    status: int | None = 0  # with which the command ended for the user, or None if that is unknown
    has_error: bool = False  # whether it printed an error of kubectl for the user
    was_retried: bool = False
    error: str = ""  # the expected output, if the command fails
    omission: str = ""  # why the script does not include the command

    @property
    def summary(self) -> str:
        """The start of the command, without anything that a caption would interpret."""
        if ASSIGNMENTS.fullmatch(self.command):
            return " ".join(f"{name}=…" for name in ASSIGNED_NAME.findall(QUOTED.sub("", self.command)))
        start = found[0] if (found := FIRST_WORDS.match(ASSIGNMENTS.sub("", self.command, count=1))) else ""
        return start if start == self.command else f"{start} …".lstrip()


def omission_notes(omitted: Iterable[str]) -> list[str]:
    """Return a note of one line for each thing that a script does not include."""
    return [tr("Not included: {what}", what=" ".join(each.split())) for each in dict.fromkeys(omitted)]


def script_lines(*commands: str) -> str:
    """Return commands in the script language. The further lines of each are its input."""
    return "".join("> " + "\n| ".join(command.splitlines()) + "\n" for command in commands)
