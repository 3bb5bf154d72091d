"""Finds the commands in the Markdown of a step."""

from collections.abc import Iterator
from functools import lru_cache

from markdown_it.token import Token

from core.teaching.parsing.text import blocks_of, is_command_block

WITH_SUBCOMMANDS = frozenset({"kubectl", "helm", "kubeadm", "etcdctl", "etcdutl", "crictl", "systemctl", "openssl"})
"""Docker is missing on purpose: a sentence names its commands to compare them with those of Kubernetes."""
WITH_ARGUMENTS = frozenset({"ssh", "journalctl", "curl", "wget", "nslookup", "nano", "vim"})
COMPLETE_SUBCOMMANDS = frozenset(
    {"api-resources", "api-versions", "cluster-info", "daemon-reload", "images", "list", "pods", "ps", "version"}
)


@lru_cache(4096)
def commands_in(text: str) -> tuple[str, ...]:
    """Return the code blocks that the page offers to run, and the commands inside sentences, in their order."""
    return tuple(command for block in blocks_of(text) for command in _commands_of(block))


def _commands_of(block: Token) -> Iterator[str]:
    if block.type == "fence" and is_command_block(block):
        yield block.content.rstrip("\n")
    for token in block.children or ():
        if token.type == "code_inline" and _is_runnable(token.content):
            yield token.content


def _is_runnable(code: str) -> bool:
    """Other code in a sentence is a field, output, or the name of a command, such as `kubectl logs`."""
    program, *arguments = code.split() or [""]
    if program not in WITH_SUBCOMMANDS:
        return program in WITH_ARGUMENTS and bool(arguments)
    operands = [each for each in arguments if not each.startswith("-")]
    return len(operands) > 1 or not COMPLETE_SUBCOMMANDS.isdisjoint(operands)
