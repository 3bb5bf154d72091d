"""Tells the user what to do after the real kubectl has failed on a Chaos Mesh or Litmus kind that the cluster lacks."""

from contextlib import suppress
from functools import partial

from core.lib.chaos_mesh.kinds import GROUP, LITMUS_GROUP, missing_kind_hint
from core.lib.kube.errors import ApiError
from core.lib.language import retold
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.manifest.documents import parse
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.threads import in_thread


async def print_hints(process: Process, command: Command) -> None:
    """Print each hint once."""
    texts = [text for _, text in command.manifests if GROUP in text or LITMUS_GROUP in text]
    if not texts:
        return
    with suppress(ApiError):
        for hint in await in_thread(partial(_hints, process, texts)):
            await process.write_error(f"cluster-viz: {retold(hint)}\n".encode(errors="replace"))


def _hints(process: Process, texts: list[str]) -> list[str]:
    registry = Client.of(process.cluster, process.login).registry
    kinds = {parsed.kind for text in texts for parsed in parse(text)[0]}
    return sorted({missing_kind_hint(*kind) for kind in kinds if not registry.find_by_kind(*kind)} - {""})
