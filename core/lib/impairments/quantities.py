"""The amounts that an impairment takes, as a user types them: durations, percentages, sizes and rates."""

import re
from dataclasses import dataclass

from core.lib.language import noted

NUMBER = r"(\d{1,6}(?:\.\d{1,3})?)"


class BadArgument(ValueError):
    """The argument of a fault is invalid. The message says what is expected."""


@dataclass(frozen=True, slots=True)
class Duration:
    """A time in seconds, typed as `200ms` or `1.5s`."""

    example: str
    least: float = 0.001
    most: float = 60.0

    def parse(self, text: str) -> float:
        """Return the seconds in `text`. Raises BadArgument."""
        found = re.fullmatch(f"{NUMBER}(ms|s)", text, re.ASCII)
        seconds = float(found[1]) / (1000 if found[2] == "ms" else 1) if found else 0.0
        if not self.least <= seconds <= self.most:
            message = noted("invalid duration {text!r}; use {least} to {most}, for example {example}")
            raise _out_of_range(self, text, message)
        return seconds

    def format(self, seconds: float) -> str:
        """Return `seconds` in the form that `parse` accepts."""
        return f"{seconds:g}s" if seconds >= 1 else f"{seconds * 1000:g}ms"


@dataclass(frozen=True, slots=True)
class Percentage:
    """A probability from 0 to 1, typed as `20%`."""

    example: str
    least: float = 0.001
    most: float = 1.0

    def parse(self, text: str) -> float:
        """Return the probability in `text`. Raises BadArgument."""
        found = re.fullmatch(f"{NUMBER}%", text, re.ASCII)
        share = float(found[1]) / 100 if found else 0.0
        if not self.least <= share <= self.most:
            message = noted("invalid percentage {text!r}; use {least} to {most}, for example {example}")
            raise _out_of_range(self, text, message)
        return share

    def format(self, share: float) -> str:
        """Return `share` in the form that `parse` accepts."""
        return f"{share * 100:g}%"


@dataclass(frozen=True, slots=True)
class Scaled:
    """A number with a unit, such as `256Mi`. `units` has each suffix with its factor, smallest first."""

    example: str
    units: tuple[tuple[str, float], ...]
    least: float
    most: float

    def parse(self, text: str) -> float:
        """Return the amount in the base unit. Raises BadArgument."""
        found = re.fullmatch(f"{NUMBER}([A-Za-z]*)", text, re.ASCII)
        amount = float(found[1]) * dict(self.units).get(found[2], 0) if found else 0.0
        if not self.least <= amount <= self.most:
            message = noted("invalid amount {text!r}; use {least} to {most}, for example {example}")
            raise _out_of_range(self, text, message)
        return amount

    def format(self, amount: float) -> str:
        """Return `amount` in the form that `parse` accepts."""
        suffix, factor = next((unit for unit in reversed(self.units) if amount >= unit[1]), self.units[0])
        return f"{round(amount / factor, 3):g}{suffix}"


def _out_of_range(quantity: Duration | Percentage | Scaled, text: str, message: str) -> BadArgument:
    """Build the error for `text` by filling in `message` with the quantity's range and example."""
    least, most = quantity.format(quantity.least), quantity.format(quantity.most)
    return BadArgument(message.format(text=text, least=least, most=most, example=quantity.example))
