"""Parses the flags of a control plane component, with the error messages of pflag, or of Go's `flag` for etcd."""

from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path

from core.lib.kube.go.flags import BOOL, Flag, FlagSet, Syntax
from core.lib.kube.go.flags import FlagError as FlagError
from core.lib.kube.go.strconv import quote
from core.lib.kube.settings.go_types import flag_of
from core.lib.kube.settings.setting import Declarations, read_declarations

SHARED = {
    "kube-apiserver": ("kubernetes", "serving"),
    "kube-controller-manager": ("kubernetes", "serving", "api-client"),
    "kube-scheduler": ("kubernetes", "serving", "api-client"),
    "kube-proxy": ("kubernetes",),
}
HELP, VERSION = "help", "version"
ETCD = "etcd"


class Flags(dict[str, str]):
    """The given flags, without dashes. A boolean is `true` or `false`, and a repeated list is joined by commas."""

    def items_of(self, name: str, default: str = "") -> list[str]:
        """Return the items of a comma-separated value."""
        return [item.strip(" ") for item in self.get(name, default).split(",") if item.strip(" ")]

    def without_effect(self, program: str, fixed: Mapping[str, str]) -> list[str]:
        """Return the flags that the simulator ignores. `fixed` has further values that describe it on this node."""
        unused = []
        for name, setting in settings_of(program).items():
            if name in self:
                if not setting.is_simulated(self[name]) and fixed.get(name) != self[name]:
                    unused.append(f"--{name}")
            elif None not in (setting.fixed, setting.default) and not setting.is_simulated(setting.default):
                unused.append(f"--{name}={setting.default} (the default)")
        return unused


@cache
def settings_of(program: str) -> Declarations:
    """Return the declaration of each flag of a program."""
    tables = read_declarations(Path(__file__).with_suffix(".toml"))
    return {name: each for title in (*SHARED.get(program, ()), program) for name, each in tables[title].items()}


@cache
def flags_of(program: str) -> dict[str, Flag]:
    """Return how the program reads each of its flags."""
    return {name: flag_of(setting) for name, setting in settings_of(program).items()}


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
