"""Reads the code and the commands of a page or a shell script. Pure."""

from typing import NamedTuple

from core.teaching.kit_check import asciidoc, markdown
from core.teaching.kit_check.markdown import INLINE, Block
from core.teaching.kit_check.shell import Invocation, invocations

ASCIIDOC = (".adoc", ".asciidoc")
PAGES = (".md", ".markdown", ".mdx", *ASCIIDOC)
SCRIPT = ".sh"
OTHER_PAGES = (".rst", ".org", ".tex", ".ipynb", ".pdf", ".docx", ".pptx", ".odt", ".odp")
POSSIBLE_PAGES = (".html", ".htm", ".txt", ".asc", "readme")


class Page(NamedTuple):
    """`blocks` and `commands` exclude inline code. The commands in that are `mentions`."""

    blocks: list[Block]
    commands: list[Invocation]
    mentions: list[Invocation]

    @property
    def invocations(self) -> list[Invocation]:
        """The commands and the mentions, in the order of their lines."""
        return sorted([*self.commands, *self.mentions], key=lambda each: each.line)


def read_page(path: str, text: str) -> Page:
    """Return the code of a file whose name ends with one of PAGES, or with SCRIPT."""
    if path.lower().endswith(SCRIPT):
        blocks = [Block(1, "sh", text.split("\n"))]
    else:
        blocks = list((asciidoc if path.lower().endswith(ASCIIDOC) else markdown).code_blocks(text))
    page = Page([block for block in blocks if block.language != INLINE], [], [])
    for block in blocks:
        (page.mentions if block.language == INLINE else page.commands).extend(invocations(block))
    return page


def is_in_other_format(path: str, content: bytes) -> bool:
    """Return whether a file looks like a page that the check cannot read."""
    name = path.lower()
    return name.endswith(OTHER_PAGES) or (name.endswith(POSSIBLE_PAGES) and b"kubectl" in content)
