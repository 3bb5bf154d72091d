"""Explains why the real kubectl has failed on a kind that the simulator lacks, or on one of an add-on."""

from contextlib import suppress
from functools import partial

from core.lib.chaos_mesh.kinds import GROUP, LITMUS_GROUP
from core.lib.kube import gateways
from core.lib.kube.errors import ApiError
from core.lib.kube.missing_kinds import MISSING, notice_for_name
from core.lib.language import translate_noted
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.manifest.documents import parse
from core.terminal.kubectl.manifest.kind_hints import hint_for
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.threads import in_thread

GROUPS = frozenset({GROUP, gateways.GROUP, LITMUS_GROUP, *(row.group for row in MISSING)})
NAMING_A_TYPE = ("annotate", "delete", "describe", "explain", "get", "label", "patch", "wait")
"""The verbs whose first argument is a resource type."""


async def print_hints(process: Process, command: Command) -> None:
    """Print each hint once."""
    hints = set(map(notice_for_name, _named_types(command)))
    texts = [text for _, text in command.manifests if any(group in text for group in GROUPS)]
    if texts:
        with suppress(ApiError):
            hints |= await in_thread(partial(_hints, process, texts))
    for hint in sorted(hints - {""}):
        await process.write_error(f"cluster-viz: {translate_noted(hint)}\n".encode(errors="replace"))


def _named_types(command: Command) -> list[str]:
    if command.verb not in NAMING_A_TYPE or not command.names:
        return []
    return command.names[0].partition("/")[0].split(",")


def _hints(process: Process, texts: list[str]) -> set[str]:
    registry = Client.of(process.cluster, process.login).registry
    kinds = {parsed.kind for text in texts for parsed in parse(text)[0]}
    return {hint_for(*kind) for kind in kinds if not registry.find_by_kind(*kind)}
