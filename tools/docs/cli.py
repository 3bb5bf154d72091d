"""Generates the command reference in docs/reference/cli.md from the parsers of the subcommands.

It reads the parsers' actions instead of their formatted help, which depends on the Python version and the terminal width.
"""

from argparse import Action, ArgumentParser, _SubParsersAction
from collections.abc import Iterator

from django.core.management import get_commands, load_command_class
from django.core.management.base import BaseCommand

FIRST = "up"
SHARED = {"--data"}
"""The page describes these once. Only `up` has its own row for them, because its default differs."""


def as_reference() -> str:
    """Return a table of the subcommands, then a section for each subcommand and action."""
    commands = parsers()
    rows = (f"| [`{name}`](#{name}) | {parser.description} |" for name, parser in commands.items())
    sections = (
        block for name, parser in commands.items() for block in _section(name, parser, parser.description or "")
    )
    return "\n\n".join(("\n".join(("| Subcommand | Purpose |", "|---|---|", *rows)), *sections))


def parsers() -> dict[str, ArgumentParser]:
    """Return the parser of each of this project's subcommands: `up`, then the others by name."""
    names = sorted(
        (name for name, app in get_commands().items() if app == "core"), key=lambda name: (name != FIRST, name)
    )
    return {name: load_command_class("core", name).create_parser("manage.py", name) for name in names}


def _section(name: str, parser: ArgumentParser, purpose: str) -> Iterator[str]:
    """Raises ValueError if the command or one of its arguments has no help text."""
    if not purpose:
        raise ValueError(f"`{name}` has no help text")
    yield f"{'###' if ' ' not in name else '####'} {name}"
    yield purpose
    if group := next((action for action in parser._actions if isinstance(action, _SubParsersAction)), None):
        purposes = {choice.dest: choice.help or "" for choice in group._choices_actions}
        for verb, subparser in group.choices.items():
            yield from _section(f"{name} {verb}", subparser, purposes.get(verb, ""))
        return
    arguments = _own_arguments(name, parser)
    if missing := [action.dest for action in arguments if not action.help]:
        raise ValueError(f"`{name}` has no help text for {', '.join(missing)}")
    yield f"`{' '.join(('./manage.py', name, *map(_usage, arguments)))}`"
    if arguments:
        rows = (f"| `{_label(action)}` | {str(action.help).replace('%%', '%')} |" for action in arguments)
        yield "\n".join(("| Argument | Meaning |", "|---|---|", *rows))


def _own_arguments(name: str, parser: ArgumentParser) -> list[Action]:
    """Leave out the options that every Django command has."""
    common = {option for action in BaseCommand().create_parser("", "")._actions for option in action.option_strings}
    if name != FIRST:
        common |= SHARED
    return [action for action in parser._actions if common.isdisjoint(action.option_strings)]


def _label(action: Action) -> str:
    value = () if action.nargs == 0 else (str(action.metavar or action.dest.upper()),)
    return " ".join((*action.option_strings, *value))


def _usage(action: Action) -> str:
    label = _label(action)
    if action.option_strings or action.nargs == "?":
        return f"[{label}]"
    if isinstance(action.nargs, int):
        return " ".join([label] * action.nargs)
    return {"*": f"[{label}…]", "+": f"{label}…"}.get(action.nargs or "", label)
