"""Compare rendered HTML without depending on how its template is indented."""

import re


def compact(page: str | bytes) -> str:
    """Remove the line breaks next to tags, and replace all other line breaks with one space."""
    text = page.decode() if isinstance(page, bytes) else page
    return re.sub(r"\s*\n\s*", " ", re.sub(r"(?<=>)\s*\n\s*|\s*\n\s*(?=<)", "", text))
