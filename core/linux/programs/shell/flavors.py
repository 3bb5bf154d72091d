"""What differs between BusyBox's ash, dash and bash: their builtins, options and messages."""

from typing import NamedTuple

ASH, DASH, BASH = "ash", "dash", "bash"
GNU = "gnu"
"""The flavor of `echo`, `printf` and `test` when they run as Debian's executables."""


def names(text: str) -> frozenset[str]:
    """Return the words of a text."""
    return frozenset(text.split())


SPECIAL = names(". : break continue eval exec exit export local readonly return set shift source times trap unset")
"""In ash and dash, an error in one of these builtins ends the shell, and assignments before it persist."""
DECLARATIONS = names("declare export local readonly typeset")

_COMMON = (SPECIAL - {"source"}) | names(
    "[ alias bg cd command echo false fg getopts hash jobs kill printf pwd read test true type ulimit umask unalias wait"
)
BUILTINS = {
    DASH: _COMMON | {"chdir"},
    ASH: _COMMON | names("[[ chdir help history let source"),
    BASH: _COMMON
    | names("bind builtin caller compgen complete declare dirs disown enable fc help history let logout mapfile popd")
    | names("pushd readarray shopt source suspend typeset"),
}

_KEYWORDS = names("! { } case do done elif else esac fi for if in then until while")
KEYWORDS = {
    DASH: _KEYWORDS,
    ASH: _KEYWORDS | {"function"},
    BASH: _KEYWORDS | names("[[ ]] coproc function select time"),
}

OPTIONS = {
    "e": "errexit",
    "f": "noglob",
    "m": "monitor",
    "n": "noexec",
    "x": "xtrace",
    "v": "verbose",
    "C": "noclobber",
    "a": "allexport",
    "u": "nounset",
}
BASH_OPTIONS = {"E": "errtrace", "T": "functrace", "h": "hashall", "B": "braceexpand", "H": "histexpand"}


class Message(NamedTuple):
    """A message in the words of each shell, as a template for `str.format`."""

    ash: str
    dash: str
    bash: str

    def of(self, flavor: str, *values: object) -> str:
        """Return the message of a flavor."""
        return (self.ash if flavor == ASH else self.dash if flavor == DASH else self.bash).format(*values)


NOT_FOUND = Message("{}: not found", "{}: not found", "{}: command not found")
NOT_SET = Message("{}: parameter not set", "{}: parameter not set", "{}: unbound variable")
READ_ONLY = Message("{}: is read only", "{}: is read only", "{}: readonly variable")
BAD_NAME = Message("{0}: bad variable name", "{0}: bad variable name", "`{1}': not a valid identifier")
BAD_NUMBER = Message("Illegal number: {}", "Illegal number: {}", "{}: numeric argument required")
BAD_OPTION = Message("illegal option {}", "Illegal option {}", "{}: invalid option")
CANNOT_FORK = Message("can't fork: {}", "Cannot fork", "fork: {}")


class ShellError(Exception):
    """A command cannot go on. `effect` says what else ends, and an interactive shell returns to its prompt instead.

    A `status` of None stands for the usual one: 1 in bash, and 2 in the other shells.
    """

    def __init__(self, message: str, status: int | None = None, effect: str = "shell") -> None:
        super().__init__(message)
        self.message, self.status, self.effect = message, status, effect


ENDS_COMMAND, ENDS_LINE, ENDS_SHELL = "command", "line", "shell"
"""Only bash can go on after dropping the rest of a line. The other shells end."""


class NotSimulatedError(Exception):
    """The real shell has a feature that this one lacks."""


class LimitError(Exception):
    """A script has reached a limit of the simulator."""
