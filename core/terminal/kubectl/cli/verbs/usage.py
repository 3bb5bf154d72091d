"""`--help` for the built-in commands. The texts are in `help.yaml`, in English as all of kubectl's output is."""

from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from core.terminal.kubectl.cli.grammar import flags_of

FOOTER = (
    "\nEvery command accepts -n/--namespace, --context, --kubeconfig, --user, --token, --as and --as-group.\n"
    "This is the built-in kubectl. It refuses the flags that are not listed here."
)


@cache
def texts() -> dict[str, Any]:
    """Return the `commands` and `flags` of the file."""
    found: dict[str, Any] = yaml.load(Path(__file__).with_name("help.yaml").read_bytes(), yaml.CSafeLoader)
    return found


def help_for(name: str, subcommands: Sequence[str], flags: Sequence[str]) -> str:
    """Return the help of a command such as `rollout status`."""
    commands = texts()["commands"]
    summary, usage, *examples = commands[name]
    lines = [f"{summary}."]
    if examples:
        lines += ["", "Examples:", *(f"  kubectl {name} {example}" for example in examples)]
    if subcommands:
        lines += ["", "Available Commands:", *(f"  {word:<21}{commands[f'{name} {word}'][0]}" for word in subcommands)]
    if flags:
        lines += ["", "Options:", *(line for flag in sorted(set(flags)) for line in flag_help(name.split()[0], flag))]
    lines += ["", "Usage:", f"  kubectl {name} {usage}".rstrip()]
    return "\n".join([*lines, *[FOOTER] * bool(flags)]) + "\n"


def flag_help(verb: str, name: str) -> tuple[str, str]:
    """Return the spellings of a flag and its description. A verb can have a description of its own."""
    flag, descriptions = flags_of(verb)[name], texts()["flags"]
    spelling = f"{f'-{flag.letter}, ' if flag.letter else ''}--{name}{'=VALUE' if flag.alone != 'true' else ''}"
    return f"    {spelling}", f"        {descriptions.get(f'{verb} {name}') or descriptions[name]}."
