"""Finds the code in an AsciiDoc file. Pure.

Simplified: conditional directives are not evaluated, and an attribute from another file has an unknown value.
"""

import re
from collections.abc import Iterator
from itertools import takewhile

from core.teaching.kit_check.markdown import INDENTED, INLINE, SPAN, Block

DELIMITER = re.compile(r"(-{4,}+|\.{4,}+|/{4,}+|```)([\w-]*+)")
SOURCE = re.compile(r"\[(?:source(?:[%#][^,\]]*+)?[,.]?|,) *+(?:([\w-]++)(?!=))?")
OUTPUT_ROLE = re.compile(r"""(?:\.|role=["']?)[\w-]{0,20}output""")
DEFINITION = re.compile(r":([\w-]++): ++(.{1,200})")
REFERENCE = re.compile(r"(?<![$%])\{([\w-]++)\}")
REFERENCES_MAX = 10  # in one line
CALLOUT = re.compile(r"(?: ?# ?| // ?| )<(?:\d++|\.)>$")
PASSTHROUGH = re.compile(r"pass:[a-z,]{0,20}\[([^\[\]]*+)\]")
BOLD = re.compile(r"^(\$ )?\*{1,2}(\w.*[^*])\*{1,2}$")
OUTPUT = "output"


def code_blocks(text: str) -> Iterator[Block]:
    """Yield the delimited blocks, the source and literal paragraphs, and the inline code."""
    lines = enumerate(_substituted(text), 1)
    language: str | None = None  # from the attribute lists above a block
    for number, line in lines:
        if line.startswith("[") and line.endswith("]"):
            language = OUTPUT if language == OUTPUT or OUTPUT_ROLE.search(line) else _language_of(line, language)
            continue
        if delimiter := DELIMITER.fullmatch(line):
            code = _until(delimiter[1], lines)
            if not line.startswith("/") and language != OUTPUT:
                yield Block(number + 1, language or delimiter[2].lower(), code)
        elif not line or (line.startswith(("//", ".")) and "`" not in line):
            continue
        elif language is not None or (line.startswith((" ", "\t")) and "`" not in line):
            yield Block(number, language or INDENTED, [line, *_until("", lines)])
        else:
            yield from (Block(number, INLINE, [span.strip("+")]) for span in SPAN.findall(line) if " " in span)
        language = None


def _language_of(attributes: str, default: str | None) -> str | None:
    found = SOURCE.match(attributes)
    return (found[1] or "").lower() if found else default


def _until(end: str, lines: Iterator[tuple[int, str]]) -> list[str]:
    return list(takewhile(lambda line: line != end, (line for _, line in lines)))


def _substituted(text: str) -> Iterator[str]:
    """Yield each line with the values of its attributes, and without a callout or the emphasis of a command."""
    attributes: dict[str, str] = {}
    for written in text.split("\n"):
        line = REFERENCE.sub(lambda found: attributes.get(found[1], "${_}"), written.rstrip(), REFERENCES_MAX)
        if definition := DEFINITION.fullmatch(line):
            attributes[definition[1]] = definition[2]
        yield BOLD.sub(r"\1\2", PASSTHROUGH.sub(r"\1", CALLOUT.sub("", line)))
