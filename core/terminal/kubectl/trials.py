"""Tries the terminal's outside programs in the sandbox in which they will run. No trial contacts a server."""

import asyncio
import re
from functools import partial

from core.simulator.engine.lifecycle.addresses import api_url
from core.simulator.processes import trials
from core.simulator.processes.trials import TrialFailed, Version
from core.terminal.kubectl.cli.sandbox import BaseSandbox

HELM_VERSION_MIN = (3, 18, 5)  # earlier versions have known flaws in reading charts
VERSION = rb"v(\d+)\.(\d+)\.(\d+)"
CONTEXT = "cluster-viz-trial"


def try_kubectl(program: str) -> Version:
    """Also reject a wrapper that selects its own cluster, to which it would send the learners' commands."""
    output = run([program, "version", "--client"])
    version = _parse_version(rb"Client Version: .*?" + VERSION + rb"(?s:.*)", output)
    context = run([program, "config", "view", "--minify", "--output=jsonpath={.current-context}"])
    if context.strip() != CONTEXT.encode():
        raise TrialFailed("it ignores KUBECONFIG, or adds its own output")
    return version


def try_helm(program: str) -> Version:
    """Also reject a version that is too old."""
    output = run([program, "version", "--short"])
    version = _parse_version(VERSION + rb".*\n?", output)
    trials.require_version(version, HELM_VERSION_MIN)
    return version


def try_diff(program: str) -> Version:
    """Compare the kubeconfig with a missing file, with the flags that `kubectl diff` passes."""
    output = run([program, "-u", "-N", "config", "missing"], expected_status=1)
    if not output.startswith(b"--- "):
        raise trials.failure("it printed no differences", output)
    return ()


def kubeconfig_for(server: str) -> dict[str, object]:
    """Return a kubeconfig without credentials."""
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": CONTEXT, "cluster": {"server": server}}],
        "contexts": [{"name": CONTEXT, "context": {"cluster": CONTEXT}}],
        "current-context": CONTEXT,
    }


def run(arguments: list[str], expected_status: int = 0) -> bytes:
    """Return the standard output of a command in a new sandbox. Raises TrialFailed, OSError."""
    output, errors = bytearray(), bytearray()
    sandbox = BaseSandbox()
    # With a factory, the runner does not replace the event loop that daphne has set.
    with sandbox.folder, asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:
        sandbox.shown = {str(sandbox.home): "$HOME"}
        sandbox.write_kubeconfig(kubeconfig_for(api_url()))
        running = sandbox.run(arguments, partial(_collect, output), partial(_collect, errors))
        status = runner.run(asyncio.wait_for(running, trials.SECONDS))
    if status != expected_status:
        raise trials.failure(f"exit status {status}", bytes(errors or output))
    return bytes(output)


async def _collect(output: bytearray, data: bytes) -> None:
    output.extend(data)
    if len(output) > trials.OUTPUT_MAX:
        raise TrialFailed("it printed too much output")


def _parse_version(pattern: bytes, output: bytes) -> Version:
    found = re.fullmatch(pattern, output)
    if found is None:
        raise trials.failure("expected only its version", output)
    return tuple(map(int, found.groups()))
