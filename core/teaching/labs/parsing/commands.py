"""Finds the commands in the Markdown of a step."""

import re
from collections.abc import Iterator
from functools import lru_cache

from markdown_it.token import Token

from core.teaching.labs.parsing.text import blocks_of, is_command_block

PROGRAMS = (
    "kubectl helm kubeadm etcdctl etcdutl crictl docker ssh systemctl journalctl curl wget nslookup openssl nano vim"
)
INLINE_COMMAND = re.compile(rf"(?:{'|'.join(PROGRAMS.split())}) \S")
"""A program with at least one argument. Other code in a sentence is a name, a field or output."""


@lru_cache(4096)
def commands_in(text: str) -> tuple[str, ...]:
    """Return the code blocks that the page offers to run, and the commands inside sentences, in their order."""
    return tuple(command for block in blocks_of(text) for command in _commands_of(block))


def _commands_of(block: Token) -> Iterator[str]:
    if block.type == "fence" and is_command_block(block):
        yield block.content.rstrip("\n")
    for token in block.children or ():
        if token.type == "code_inline" and INLINE_COMMAND.match(token.content):
            yield token.content
