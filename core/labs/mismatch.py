"""What an unmet goal found, and what it expected."""

from typing import NamedTuple

LENGTH_MAX = 240  # characters of one value


class Mismatch(NamedTuple):
    """All three are plain text that is not translated. An empty `found` means that there was nothing.

    `subject` is the object, field or URL that the goal looked at.
    """

    subject: str
    found: str
    expected: str


def excerpt(text: str) -> str:
    """Return printable text on one line. A long text keeps its start and its end, where a command reports its error."""
    if len(text) > LENGTH_MAX:
        text = f"{text[: LENGTH_MAX // 2]} … {text[-LENGTH_MAX // 2 :]}"
    return "".join(filter(str.isprintable, " ".join(text.split())))
