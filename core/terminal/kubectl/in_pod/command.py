"""Runs one command with the Pod's ServiceAccount, or with a kubeconfig among its files."""

from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import replace
from typing import TypeVar, cast

from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.processing.batcher import Batcher
from core.kubernetes.apiserver.processing.in_flight import Awaited
from core.lib.kube.errors import ApiError
from core.lib.kube.failed_calls import denied_call
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ANONYMOUS, Request
from core.linux.kernel.calls.processes import NOT_SIMULATED
from core.linux.kernel.encoding import from_text
from core.linux.programs.clients.kubectl import ACCOUNT, in_cluster_server
from core.simulator.engine.host_calls.call import Engine
from core.terminal.kubectl.cli import builtin, main
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.contexts import REFUSED, select
from core.terminal.kubectl.cli.files import Files
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kubeconfig import Kubeconfig, load_kubeconfig
from core.terminal.kubectl.cli.running import report_failure
from core.terminal.kubectl.cli.verbs.table import uses_streams
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.in_pod.process import PodProcess
from core.terminal.kubectl.process import Process

T = TypeVar("T")

REQUEST_UNITS, SLICE_UNITS = 100, 1000
POLL_SECONDS = 2.0
NO_STREAMS = "cluster-viz: kubectl {verb} is not simulated in a Pod; run it in the terminal"
NO_WAITING = (
    "cluster-viz: kubectl in a Pod cannot wait for an admission webhook or a slow etcd; the request may still succeed"
)


class PodBackend(builtin.Backend):
    """Connects a verb to the engine's API server, and stands for its `Batcher`."""

    def __init__(self, pod: PodProcess, engine: Engine, pod_name: str = "", *, is_exec: bool = False) -> None:
        super().__init__(cast("Process", pod))  # the verbs that need the rest of the protocol are refused
        self.pod, self._engine, self._server = pod, engine, ""
        self._pod_name, self._is_exec = pod_name, is_exec
        self._counted = ""  # the message of the last denial

    async def run(self) -> int:
        """Return the exit status."""
        return await report_failure(self.process, self._run())

    def client(self) -> Client:
        """Return a client without rights. The command's credentials give it a user."""
        server, cluster = self._engine.server, self._engine.cluster
        wait = self._engine.network.api_wait(server.now(cluster))
        entry = Entry(server, cast("Batcher", self), cluster, 0.0, True, queue_wait=wait)
        return Client(entry, ANONYMOUS, offset=server.offset(cluster))

    async def sleep(self, client: Client, seconds: float) -> None:
        """Wait for virtual seconds."""
        await self.pod.perform("sleep", seconds)

    def read(self, request: Request) -> Obj | ApiError:
        """Execute a request that changes nothing."""
        response = self._engine.server.read(request)
        listed = response.get("items") or response.get("rows") if isinstance(response, dict) else None
        self.pod.units += REQUEST_UNITS + (len(listed) if isinstance(listed, list) else 0)
        self._count_denial(response)
        return response

    def submit(self, request: Request) -> Obj | ApiError:
        """Execute any other request. Raises Failed if its result is not known yet."""
        self.pod.units += REQUEST_UNITS
        if isinstance(response := self._engine.api.write(request), Awaited):
            raise Failed(NO_WAITING, NOT_SIMULATED)
        self._count_denial(response)
        return response

    def _count_denial(self, response: Obj | ApiError) -> None:
        if isinstance(response, ApiError) and (call := denied_call(self._pod_name, response.message)):
            self._counted = response.message
            self._engine.network.count_failure(call._replace(is_exec=self._is_exec), 1)

    async def call(self, function: Callable[[], T]) -> T:
        """Run a function, after other processes have had their turn."""
        if self.pod.units > SLICE_UNITS:
            await self.pod.perform("sleep", 0)
        return function()

    async def finish(self, running: builtin.RunningVerb) -> None:
        """Let a verb clean up."""
        running.close()

    @asynccontextmanager
    async def changes(self, client: Client) -> AsyncIterator[Callable[[], Awaitable[None]]]:
        """Provide a function that waits in virtual time."""

        async def wait() -> None:
            await self.pod.perform("sleep", POLL_SECONDS)
            await self._connect()

        yield wait

    async def _run(self) -> int:
        command, files = parse_command(self.pod.args), Files(self.process)
        if not command.verb:
            await self.pod.write(b"Usage: kubectl COMMAND [--help]\nThis is the built-in kubectl of cluster-viz.\n")
            return 0
        if command.has("help") or (command.verb == "version" and command.has("client")):
            return await builtin.run(self.process, command, self)
        if command.verb in main.LOCAL:
            return await main.run_local(files, command, is_built_in=True)
        if uses_streams(command) or command.verb in ("edit", "proxy"):
            raise Failed(NO_STREAMS.format(verb=command.verb), NOT_SIMULATED)
        command, credentials = await select(files, await _configuration(files, command), command)
        self._server = credentials.server
        await self._connect()
        command = await main.resolve_files(files, replace(command, credentials=credentials))
        try:
            return await builtin.run(self.process, command, self)
        except ApiError as error:
            if error.message != self._counted:  # a request for a log goes to neither `read` nor `submit`
                self._count_denial(error)
            raise

    async def _connect(self) -> None:
        if error := await self.pod.perform("connect", from_text(self._server)):
            refused = REFUSED.format(address=self._server.rpartition("://")[2])
            raise Failed(refused if error.endswith("refused") else f"Unable to connect to the server: {error}")


async def _configuration(files: Files, command: Command) -> Kubeconfig:
    """Return the kubeconfig, or else client-go's in-cluster configuration."""
    config, env = await load_kubeconfig(files, command.value("kubeconfig")), files.process.env
    if config.contexts or "server" in command.flags:
        return config
    if not in_cluster_server(env) or not await files.exists(f"{ACCOUNT}/token"):
        raise Failed(REFUSED.format(address="localhost:8080"))
    namespace = env.get("POD_NAMESPACE") or await files.read_text(f"{ACCOUNT}/namespace")
    sections: dict[str, dict[str, Obj]] = {
        "clusters": {"": {"server": in_cluster_server(env), "insecure-skip-tls-verify": True}},
        "users": {"": {"tokenFile": f"{ACCOUNT}/token"}},
        "contexts": {"in-cluster": {"namespace": namespace.strip()}},
    }
    return Kubeconfig(config.path, "in-cluster", sections)
