"""Keeps the roles that a user does by hand out of drills, tasks and game days, whose pages offer none."""

from collections.abc import Iterator

from core.teaching.parsing.problems import BadLab, Problems
from core.teaching.scripts.script import Script, read_script

ROLE_COMMANDS = frozenset({"take-over", "hand-back", "by-hand", "follow-advice"})
NO_ROLES = (
    "a drill, task or game day offers no role, so it cannot use `{name}`; "
    "to turn a controller off, use `disable controller/NAME`"
)


def role_commands(script: Script) -> Iterator[BadLab]:
    """Yield an error for each command that takes, plays or returns a role."""
    for exchange in script.commands:
        name = exchange.command.partition(" ")[0]
        if name in ROLE_COMMANDS:
            yield BadLab(script.place, exchange.line, NO_ROLES.format(name=name))


def read_script_without_roles(place: str, text: str, line: int = 1) -> Script:
    """Like `read_script`, but also raises BadLab for the commands of a role."""
    script = read_script(place, text, line)
    Problems(role_commands(script)).raise_any()
    return script
