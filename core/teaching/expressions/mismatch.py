"""What an unmet goal found, and what it expected. Only the check commands show it, to authors."""

import re
from typing import NamedTuple

LENGTH_MAX = 240  # characters of one value
EXEC_STATUS = re.compile(r"command terminated with exit code \d+")


class Mismatch(NamedTuple):
    """All three are plain text that is not translated. An empty `found` means that there was nothing.

    `subject` is the object, field or URL that the goal looked at.
    """

    subject: str
    found: str
    expected: str


def output_mismatch(output: str, expected: str = "", url: str = "") -> Mismatch | None:
    """Describe a command or a request that has failed, or return None if it has nothing to show."""
    found = excerpt(EXEC_STATUS.sub("", output))
    if url:
        return Mismatch(f"GET {url}", found, excerpt(expected) or "200 OK")
    return Mismatch("", found, excerpt(expected)) if found or expected else None


def excerpt(text: str) -> str:
    """Return printable text on one line. A long text keeps its start and its end, where a command reports its error."""
    if len(text) > LENGTH_MAX:
        text = f"{text[: LENGTH_MAX // 2]} … {text[-LENGTH_MAX // 2 :]}"
    return "".join(filter(str.isprintable, " ".join(text.split())))
