"""One run of an OpenSSL command: its options, its input and its output."""

from dataclasses import dataclass
from random import Random

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.options import Options
from core.linux.programs.tool import INTEGER

PARSE_UNITS = 20


class OpensslError(Exception):
    """The command prints the message and exits with 1. OpenSSL's stack of library errors is left out."""


@dataclass(frozen=True, slots=True)
class Invocation:
    """The methods raise OpensslError."""

    system: System
    name: str
    options: Options

    def usage_error(self, message: str) -> OpensslError:
        """Return the error for wrong arguments."""
        return OpensslError(f"{self.name}: {message}\n{self.name}: Use -help for summary.")

    def number(self, text: str) -> int:
        """Return the value of a numeric argument."""
        if not INTEGER.fullmatch(text):
            raise self.usage_error(f'Can\'t parse "{text}" as a number')
        return int(text)

    def read(self, path: str, what: str = "") -> str:
        """Return a file, or standard input if there is no path. `what` names a key or a certificate."""
        self.system.work(PARSE_UNITS)
        try:
            return self.system.read_all() if path in ("", "-") else self.system.read_file(path)
        except SystemCallError as error:
            if what:
                raise OpensslError(f"Could not open file or uri for loading {what} from {path}: {error}") from None
            raise OpensslError(f'Can\'t open "{path}" for reading, {error}') from None

    def write(self, data: str, path: str = "", *, is_private: bool = False) -> None:
        """Write to a file, by default to that of `-out` or to standard output."""
        path = path or self.options.get("out", "-")
        if path == "-":
            self.system.write(data)
            return
        try:
            self.system.write_file(path, data, "w", 0o600 if is_private else 0o666)
        except SystemCallError as error:
            raise OpensslError(f'Can\'t open "{path}" for writing, {error}') from None

    def is_der(self, option: str) -> bool:
        """Return whether `-inform` or `-outform` selects DER instead of PEM."""
        form = self.options.get(option, "PEM")
        if form.upper() not in ("PEM", "DER"):
            raise self.usage_error(f'Invalid format "{form}" for option -{option}')
        return form.upper() == "DER"


def new_random(system: System) -> Random:
    """Return a generator that also depends on the time, because every workstation starts with the same seed."""
    return Random(f"{system.random().random()} {system.time()}")


def as_lines(lines: list[str]) -> str:
    """Return lines of text as the bytes to write."""
    return from_text("".join(f"{line}\n" for line in lines))
