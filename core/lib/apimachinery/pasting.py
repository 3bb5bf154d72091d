"""Finds the no-break spaces, tabs and code fences that come with copied text. A parser's message does not name them."""

import re

from core.lib.language import noted

NO_BREAK_SPACE = noted("this line has a no-break space (U+00A0); replace it with a normal space")
IN_YAML = re.compile(r"^[ -]*+(?:[\w./-]++ *+:)?\xa0")
"""Matches a line with one in its indentation, or after its dash or key. In a value, it is text."""
YAML_MISTAKES = {
    re.compile(r"^(?:```|~~~)"): noted("this line is a Markdown code fence; remove it"),
    re.compile(r"^[ -]*+\t"): noted("this line is indented with a tab; use spaces"),
    IN_YAML: NO_BREAK_SPACE,
}
IN_TOML = re.compile(r"""^(?:[^"'#\xa0]++|"[^"]*+"|'[^']*+')*+\xa0""")
TOML_LINE = re.compile(r"\(at line (\d+),")


def yaml_mistake(text: str, reported: int) -> tuple[int, str] | None:
    """Return the line and the message that explain a syntax error. The parser can report a neighboring line."""
    lines = text.split("\n")
    for number in (reported, reported - 1, reported + 1):
        for pattern, message in YAML_MISTAKES.items():
            if 1 <= number <= len(lines) and pattern.match(lines[number - 1]):
                return number, message
    return None


def toml_message(text: str, error: Exception) -> str:
    """Return the message for a syntax error in TOML."""
    found = TOML_LINE.search(str(error))
    if found is not None and IN_TOML.match(text.split("\n")[int(found[1]) - 1]):
        return f"line {found[1]}: {NO_BREAK_SPACE}"
    return str(error)
