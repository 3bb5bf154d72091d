"""The limits of the shell. A script that reaches one ends with a message."""

from core.linux.kernel.limits import STRING_MAX
from core.linux.programs.shell.flavors import LimitError

NESTING_MAX = 50  # of commands, quotes, expansions and parentheses in the text of a script
TOKENS_MAX = 20_000  # words, operators and expansions in one command, with all that it contains
FRAMES_MAX = 4_000  # on the stack; a function call takes about three
FIELDS_MAX = 100_000  # words that one command expands to, and elements of an array
PATTERN_MAX = 4_096  # bytes of a pattern with wildcards
JOBS_MAX = 256  # background jobs whose status the shell remembers after they ended


def check_size(size: int) -> None:
    """Refuse a string that is too long."""
    if size > STRING_MAX:
        raise LimitError(f"a string of the shell can hold {STRING_MAX >> 20} MiB")


def check_fields(count: int) -> None:
    """Refuse a list that is too long."""
    if count > FIELDS_MAX:
        raise LimitError(f"a command or array of the shell can hold {FIELDS_MAX} words")


def check_nesting(depth: int) -> None:
    """Refuse text that is nested too deeply."""
    if depth > NESTING_MAX:
        raise LimitError(f"the shell can nest commands and expressions {NESTING_MAX} levels deep")
