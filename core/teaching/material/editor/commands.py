"""A script as a list of commands, of which the author can delete one. Pure."""

from dataclasses import dataclass
from hashlib import sha256

from core.lib.language import tr
from core.teaching.material.editor.edit import EditRefused
from core.teaching.scripts.scenario import parse, with_marked_input, with_whole_output


@dataclass(frozen=True, slots=True)
class Command:
    """`lines` has the indexes of its lines, with its input and expected output. `id` changes with the script."""

    id: str
    text: str
    input: str
    lines: range


def commands_of(script: str) -> list[Command]:
    """Return the commands, without comments."""
    digest = sha256(script.encode()).hexdigest()[:12]
    exchanges = with_whole_output(parse(with_marked_input(script)))
    ends = [each.line - 1 for each in exchanges[1:]] + [len(script.splitlines())]
    return [
        Command(f"{digest}-{each.line}", each.command, "\n".join(each.given), range(each.line - 1, end))
        for each, end in zip(exchanges, ends, strict=False)
        if each.command
    ]


def without_command(script: str, command_id: str) -> str:
    """Return the script without one command. Raises EditRefused if the page showed another script."""
    for command in commands_of(script):
        if command.id == command_id:
            lines = enumerate(script.splitlines(keepends=True))
            return "".join(line for index, line in lines if index not in command.lines)
    raise EditRefused(tr("The commands have changed in the meantime. Try again."))
