"""Parses the command lines of etcdctl and etcdutl."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field

from core.lib.kube.go.flags import Flag, FlagSet, Syntax, declare
from core.linux.kernel.calls import System

ERROR, BAD_FEATURE, INTERRUPTED, BAD_ARGUMENTS = 1, 4, 5, 128  # exit statuses
INTEGER = re.compile(r"[+-]?[0-9]{1,18}")


class CommandError(Exception):
    """The command ends with `Error: message`."""

    def __init__(self, message: str, status: int = ERROR) -> None:
        super().__init__(message)
        self.status = status


@dataclass(frozen=True, slots=True)
class Invocation:
    """One run of a command. `flags` has a value for every flag of the command."""

    system: System
    flags: Mapping[str, str]
    operands: Sequence[str]
    given: Sequence[str] = ()  # the flags that the user has set

    def is_set(self, name: str) -> bool:
        """Return the value of a Boolean flag."""
        return self.flags[name] == "true"

    def items(self, name: str) -> list[str]:
        """Return the items of a comma-separated flag."""
        return [each.strip(" ") for each in self.flags[name].split(",") if each.strip(" ")]

    def operand(self, missing: str) -> str:
        """Return the only operand, or end with the message `missing`."""
        if len(self.operands) != 1:
            raise CommandError(missing, BAD_ARGUMENTS)
        return self.operands[0]


@dataclass(frozen=True, slots=True)
class Command:
    """A command and its own flags. `lacks` names the flags that only the real command has."""

    run: Callable[[Invocation], None]
    summary: str
    usage: str = ""
    flags: Mapping[str, Flag] = field(default_factory=dict)
    lacks: Sequence[str] = ()


@dataclass(frozen=True, slots=True)
class Tool:
    """A program's commands by their words, and its global flags. `lacks` names the real commands and flags that it lacks."""

    name: str
    commands: Mapping[str, Command]
    flags: Mapping[str, Flag]
    lacks: Sequence[str]


def parse(system: System, tool: Tool) -> tuple[str, dict[str, str], list[str]]:
    """Return the command's words, the flags that were given, and the operands. Raises CommandError or FlagError.

    Without a whole command, the words are those of a group, such as `member`, or empty.
    """
    known = {name: flag for command in tool.commands.values() for name, flag in command.flags.items()}
    parsed = FlagSet(Syntax.PFLAG, {**known, **tool.flags, **declare("help/h")}).parse(
        system.argv[1:], skips_unknown=True
    )
    name, operands = _find_command(system, tool, parsed.operands)
    command = tool.commands.get(name)
    for flag in (*parsed.unknown, *parsed.values):
        if f"--{flag}" in tool.lacks or (command is not None and flag in command.lacks):
            system.not_simulated(f"the flag --{flag} of {tool.name}")
        if flag != "help" and flag not in tool.flags and (command is None or flag not in command.flags):
            raise CommandError(f"unknown flag: --{flag}")
    return name, parsed.values, operands


def help_text(tool: Tool, name: str) -> str:
    """Return the help of a command, or the list of the commands that start with `name`."""
    command = tool.commands.get(name)
    if command is None:
        names = [each for each in tool.commands if each.startswith(name)]
        lines = [f"  {each:<18} {tool.commands[each].summary}" for each in names]
        parts = [f"Usage:\n  {tool.name} {name}{' ' * bool(name)}[command]", "\n".join(["Available Commands:", *lines])]
    else:
        parts = [command.summary, f"Usage:\n  {tool.name} {name} {command.usage}{' ' * bool(command.usage)}[flags]"]
        parts += [_flag_help("Flags", command.flags)] if command.flags else []
    return "\n\n".join([*parts, _flag_help("Global Flags", tool.flags)])


def _find_command(system: System, tool: Tool, words: list[str]) -> tuple[str, list[str]]:
    """As in the real programs, a word can be cut short while it stays unique: `compact` is `compaction`."""
    name = ""
    for position, word in enumerate(words[:2]):
        names = [each.split(" ") for each in (*tool.commands, *tool.lacks) if not each.startswith("-")]
        choices = {each[position] for each in names if each[:position] == name.split() and len(each) > position}
        matches = [word] if word in choices else [each for each in choices if each.startswith(word)]
        if len(matches) != 1:
            if not name:
                raise CommandError(f'unknown command "{word}" for "{tool.name}"')
            break
        name = f"{name} {matches[0]}".strip()
        if name in tool.lacks:
            system.not_simulated(f"{tool.name} {name}")
        if name in tool.commands:
            return name, words[position + 1 :]
    return name, []


def _flag_help(title: str, flags: Mapping[str, Flag]) -> str:
    lines = [f"{title}:"]
    for name, flag in sorted(flags.items()):
        short = f"-{flag.short}, " if flag.short else "    "
        spelling = f"{short}--{name} {flag.kind * (flag.kind != 'bool')}"
        default = f" (default {flag.default})" * (flag.default not in ("", "0", "false"))
        lines.append(f"  {spelling:<42} {flag.help}{default}")
    return "\n".join(lines)
