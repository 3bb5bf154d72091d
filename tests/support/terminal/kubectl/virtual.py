"""Runs the built-in kubectl in a `World`. While a command waits, virtual time passes."""

import time
from contextlib import closing
from typing import NamedTuple

from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.processing.batcher import Batcher
from core.terminal.kubectl.client import Client, user_of
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.terminal.kubectl.process import FakeProcess
from tests.support.world import World

STEPS_MAX = 200


class Result(NamedTuple):
    """`output` has both streams in order. `status` is None for a command that was interrupted."""

    stdout: str
    stderr: str
    output: str
    status: int | None


def client_of(world: World, login: str = "") -> Client:
    server = world.host.server
    return Client(Entry(server, Batcher(server, time.monotonic, 0.0), world.cluster, 0.0, True), user_of(login))


class RecordingProcess(FakeProcess):
    name, node = "kubectl", ""
    output, status = b"", None

    async def exit(self, status):
        self.status = status

    async def write(self, data):
        self.output += data
        await super().write(data)

    async def write_error(self, data):
        self.output += data
        await super().write_error(data)


def run_kubectl(world: World, args, *, stdin: bytes = b"", files=None, steps: int = STEPS_MAX) -> Result:
    """Run a command. `files` maps absolute paths to contents, and receives what the command writes."""
    process = RecordingProcess(world.cluster, args, stdin=stdin, files=files)
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        shell.client = client_of(world)
        shell.run_program(process, steps)
        status = process.status
    return Result(*(data.decode(errors="replace") for data in (process.stdout, process.stderr, process.output)), status)
