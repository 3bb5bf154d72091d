"""Runs `kubectl kustomize` in the terminal's sandbox, on copies of the files and without a cluster."""

import asyncio
import re
import socket
from functools import partial

from django.conf import settings

from core.lib.language import tr
from core.terminal.kubectl.cli.files import BYTES_MAX
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize.building import TOO_SLOW
from core.terminal.kubectl.cli.kustomize.loading import Kustomization
from core.terminal.kubectl.cli.kustomize.real import stage
from core.terminal.kubectl.cli.sandbox import BaseSandbox
from core.terminal.kubectl.manifest.documents import TOO_LARGE
from core.terminal.kubectl.trials import kubeconfig_for

SECONDS_MAX = 20
QUOTED_INPUT = re.compile(r"`\n.*`|(?:(?<=from )\[|\[patch: |map\[|\{|(?<=bytes: )).*", re.DOTALL)


def is_available() -> bool:
    """Return whether a kubectl can build in the sandbox. A wrapper script may not."""
    probe = Kustomization("/", {"configMapGenerator": [{"name": "probe"}]})
    try:
        return bool(settings.KUBECTL) and "ConfigMap" in render(probe)
    except Failed, OSError:
        return False


def render(kustomization: Kustomization) -> str:
    """Return the manifests. Raises OSError, or Failed without the patches and objects that Kustomize quotes."""
    output, errors = bytearray(), bytearray()
    sandbox = BaseSandbox()
    with sandbox.folder, socket.socket() as unused, asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:
        unused.bind(("127.0.0.1", 0))  # some builds of kubectl ask their server for its version first
        sandbox.write_kubeconfig(kubeconfig_for(f"http://127.0.0.1:{unused.getsockname()[1]}"))
        arguments = [settings.KUBECTL, "kustomize", stage(sandbox, kustomization)]
        running = sandbox.run(arguments, partial(_append, output), partial(_append, errors))
        try:
            status = runner.run(asyncio.wait_for(running, SECONDS_MAX))
        except TimeoutError:
            raise Failed(tr(TOO_SLOW)) from None
    if status:
        lines = QUOTED_INPUT.sub("…", errors.decode(errors="replace")).splitlines()
        raise Failed(next((line for line in lines if line.startswith("error: ")), f"kubectl: exit status {status}"))
    return output.decode(errors="replace")


async def _append(output: bytearray, data: bytes) -> None:
    if len(output) + len(data) > BYTES_MAX:
        raise Failed(tr(TOO_LARGE, most=BYTES_MAX // 1024))
    output.extend(data)
