"""Splits a demo script into the text of each paragraph, and joins it again without loss."""

import re
from dataclasses import dataclass, replace
from typing import Self

from core.teaching.demos.script import normalized, paragraphs_of
from core.teaching.material.folders.text_files import lines_of, terminated, typed_text
from core.teaching.scripts.scenario import Exchange, with_marked_input, with_whole_output

OTHER_BREAK = re.compile("[\x0b\x0c\x1c-\x1e\x85\u2028\u2029]")
COMMENT_MARK = re.compile(r"(?m)^# ?")


@dataclass(frozen=True, slots=True)
class Paragraph:
    """The empty lines before a paragraph, its commands, and the `#` lines at its end."""

    gap: str = "\n"
    commands: str = ""
    comments: str = "#\n"

    def __str__(self) -> str:
        return self.gap + self.commands + self.comments

    @property
    def text(self) -> str:
        """The comments without their marks."""
        return COMMENT_MARK.sub("", self.comments).strip("\n")

    def with_text(self, text: str) -> Self:
        """Replace the comments."""
        if self.text in (text, typed_text(text)):
            return self
        return replace(self, commands=terminated(self.commands), comments=as_comments(typed_text(text)))

    def with_commands(self, script: str) -> Self:
        """Empty lines and comments are left out, because they would end the commands of a scene."""
        if terminated(self.commands) in (script, terminated(typed_text(script))):
            return self
        marked = with_marked_input(typed_text(script)).split("\n")
        lines = [line for line in marked if line.strip() and not line.startswith("#")]
        if lines and not lines[0].startswith("> "):  # it would be the output of the scene before
            lines[0] = f"> {lines[0]}"
        if lines and lines[-1].endswith("\\"):  # the caption would continue that line
            lines.append("|")
        return replace(self, commands=terminated("\n".join(lines)), comments=self.comments or "#\n")


def as_comments(text: str) -> str:
    """Return each line as a comment. An empty text is one empty comment."""
    return "".join(f"# {line}\n" if line else "#\n" for line in text.split("\n"))


def split_paragraphs(script: str) -> tuple[list[Paragraph], str]:
    """Return the paragraphs as the parser of demos finds them, and the empty lines after the last."""
    lines, paragraphs, done = lines_of(script), [], 0
    for exchanges in paragraphs_of(normalized(OTHER_BREAK.sub(" ", script))):
        start, end = exchanges[0].line - 1, _end_of(exchanges[-1])
        middle = _start_of_comments(exchanges, end)
        paragraphs.append(
            Paragraph("".join(lines[done:start]), "".join(lines[start:middle]), "".join(lines[middle:end]))
        )
        done = end
    return paragraphs, "".join(lines[done:])


def _end_of(exchange: Exchange) -> int:
    return exchange.line - 1 + bool(exchange.command) + len(exchange.given) + len(exchange.expected)


def _start_of_comments(exchanges: list[Exchange], end: int) -> int:
    start = end
    for each in reversed(with_whole_output(exchanges)):
        if each.command:
            break
        start = each.line - 1
    return start
