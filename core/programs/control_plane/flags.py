"""Parses the flags of a control plane component, with the error messages of pflag, or of Go's `flag` for etcd."""

import tomllib
from collections.abc import Collection, Mapping, Sequence
from functools import cache
from pathlib import Path

from core.kube.go.flags import BOOL, DURATION, INT, STRING, STRINGS, Flag, FlagSet, Syntax
from core.kube.go.flags import FlagError as FlagError
from core.kube.go.strconv import quote

KINDS = {"booleans": BOOL, "integers": INT, "durations": DURATION, "lists": STRINGS, "strings": STRING}
SHORT = {"help": "h", "v": "v"}
HELP, VERSION = "help", "version"
ETCD = "etcd"


class Flags(dict[str, str]):
    """The given flags, without dashes. A boolean is `true` or `false`, and a repeated list is joined by commas."""

    def items_of(self, name: str, default: str = "") -> list[str]:
        """Return the items of a comma-separated value."""
        return [item.strip(" ") for item in self.get(name, default).split(",") if item.strip(" ")]

    def without_effect(self, acting: Collection[str], fixed: Mapping[str, str]) -> list[str]:
        """Return the flags that do not act, and do not have the value that is `fixed` in the simulator."""
        return [f"--{name}" for name, value in self.items() if name not in acting and fixed.get(name) != value]


@cache
def flags_of(program: str) -> dict[str, Flag]:
    """Return the declaration of each flag of a program."""
    kinds = {name: KINDS[group] for group, names in _tables()[program].items() for name in names.split()}
    return {name: Flag(kind, short=SHORT.get(name, "")) for name, kind in ({HELP: BOOL, VERSION: BOOL} | kinds).items()}


def parse(program: str, arguments: Sequence[str]) -> Flags:
    """Return the flags of a command line. Raises FlagError."""
    if program == ETCD:
        parsed = FlagSet(Syntax.FLAG, flags_of(ETCD) | {"h": Flag(BOOL)}).parse(arguments)
        if parsed.operands:
            raise FlagError(f"'{parsed.operands[0]}' is not a valid flag")
        return Flags({HELP if name == "h" else name: value for name, value in parsed.values.items()})
    parsed = FlagSet(Syntax.PFLAG, flags_of(program), allows_underscores=True).parse(arguments)
    if any(parsed.operands):
        raise FlagError(f'"{program}" does not take any arguments, got [{" ".join(map(quote, parsed.operands))}]')
    return Flags(parsed.values)


@cache
def _tables() -> dict[str, dict[str, str]]:
    return tomllib.loads(Path(__file__).with_name("flags.toml").read_text(encoding="utf-8"))
