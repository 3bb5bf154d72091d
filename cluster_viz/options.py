"""Reads the options that affect the settings, before Django loads them."""

import os
from argparse import ArgumentError, ArgumentParser
from collections.abc import Callable, Sequence

from core.lib.instance.environment import count, port

HELP_FLAGS = frozenset(["-h", "--help"])


def _folder(text: str) -> str:
    return text and os.path.realpath(os.path.expanduser(text))


TYPES: dict[str, Callable[[str], object]] = {
    "--host": str,
    "--port": port,
    "--api-port": port,
    "--public-url": str,
    "--labs": _folder,
    "--images": _folder,
    "--web-processes": count,
    "--worker-processes": count,
}


def as_variables(arguments: Sequence[str]) -> dict[str, str]:
    """Return the environment variables that the options stand for. The command's own parser reports invalid options."""
    parser = ArgumentParser(add_help=False, exit_on_error=False)
    for option, convert in TYPES.items():
        parser.add_argument(option, type=convert)
    try:
        options, _ = parser.parse_known_args(arguments)
    except ArgumentError:
        return {}
    return {f"CLUSTER_VIZ_{name.upper()}": str(value) for name, value in vars(options).items() if value}


def asks_for_help(arguments: Sequence[str]) -> bool:
    """Return whether the arguments after the program's name only print a help text."""
    return not arguments or arguments[0] == "help" or not HELP_FLAGS.isdisjoint(arguments[:2])
