"""etcdctl's connection to a member: endpoints, certificates, retries and the time-out."""

from collections.abc import Sequence
from functools import partial
from typing import Any

from core.lib.kube.go.duration import format_duration, parse_duration
from core.lib.kube.go.flags import Flag
from core.lib.kubeadm import pki
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.etcdctl import output
from core.linux.programs.etcdctl.command_line import BAD_ARGUMENTS, CommandError, Invocation
from core.linux.programs.servers import web

DEADLINE_EXCEEDED = "context deadline exceeded"
RETRY_SECONDS = 1.0
ENDPOINTS_MAX = 16
WAITING = (
    "like the real etcdctl, this command waits until it can connect ({cause}); press Ctrl-C, or use --command-timeout"
)
LATENCY = 0.002  # seconds that a request takes at least

FLAGS = {
    "cacert": Flag("string", "", "the CA certificates that verify the server"),
    "cert": Flag("string", "", "the client certificate"),
    "key": Flag("string", "", "the key of the client certificate"),
    "endpoints": Flag("strings", "127.0.0.1:2379", "the members to connect to"),
    "command-timeout": Flag("duration", "5s", "how long to wait for a response"),
    "dial-timeout": Flag("duration", "2s", "how long to wait for a connection"),
    "insecure-skip-tls-verify": Flag("bool", "false", "do not verify the server's certificate"),
}

Response = dict[str, Any]


class RequestError(CommandError):
    """A member refused a request, or none responded in time. The log line has been written."""


class Client:
    """Sends the requests of one command. Raises CommandError if the certificate files cannot be used."""

    def __init__(self, run: Invocation) -> None:
        self.system, self.run = run.system, run
        self.endpoints = run.items("endpoints")
        if not self.endpoints:
            raise CommandError("etcdclient: no available endpoints", BAD_ARGUMENTS)
        if len(self.endpoints) > ENDPOINTS_MAX:
            self.system.not_simulated(f"using more than {ENDPOINTS_MAX} endpoints")
        self._tls = self._read_tls()

    def request(self, method: str, endpoints: Sequence[str] = (), /, **parameters: Any) -> Response:
        """Return the response of the first endpoint that gives one before the time-out. Raises RequestError."""
        system, endpoints = self.system, endpoints or self.endpoints
        deadline = system.time() + parse_duration(self.run.flags["command-timeout"])
        for _ in system.loop():
            for endpoint in endpoints:
                response = self.attempt(method, endpoint, parameters)
                if self._is_final(response, endpoints):
                    return self._after_commit(response, endpoint, deadline)
            if (left := deadline - system.time()) <= 0:
                break
            system.sleep(min(left + LATENCY, RETRY_SECONDS))
        cause = from_text(response["retry"])
        detail = f'latest balancer error: last connection error: connection error: desc = "{cause}"' if cause else ""
        raise self._failure(endpoints, "DeadlineExceeded", DEADLINE_EXCEEDED, detail)

    def wait_for(self, method: str) -> Response:
        """Return the response of the only endpoint, however long that takes. Raises RequestError."""
        system = self.system
        for state in system.loop(attempts=0):
            response = self.attempt(method, self.endpoints[0], {})
            if self._is_final(response, self.endpoints):
                break
            if state["attempts"] == 1:
                cause = from_text(response["retry"]) or "the member does not respond"
                system.once(partial(system.write_notice, WAITING.format(cause=cause)), "notice")
            state["attempts"] += 1
            system.sleep(RETRY_SECONDS * min(state["attempts"], 10))
        return response

    def attempt(self, method: str, endpoint: str, parameters: dict[str, Any]) -> Response:
        """Send a request once. A response with `retry` has the connection's error, or nothing if the member is waiting."""
        system = self.system
        host, port, _, is_https = web.split_url(endpoint)
        try:
            fd = web.dial(system, host, port, max(parse_duration(self.run.flags["dial-timeout"]), LATENCY))
        except web.FetchError as error:
            return {"retry": to_text(f"transport: Error while dialing: {error}")}
        address = system.socket(fd).remote.partition(":")[0]
        system.close(fd)
        is_tls = is_https or ("://" not in endpoint and any(self._tls.values()))
        tls = self._tls | {"host": to_text(host)} if is_tls else None
        response: Response = system.host_call(
            "etcd/request", address=address, port=port, tls=tls, method=method, parameters=parameters
        )
        system.work(response.get("work", 0))
        return response

    def each_endpoint(self) -> list[str]:
        """Return the endpoints of a command that has the flag `--cluster`. Raises RequestError."""
        if not self.run.is_set("cluster"):
            return self.endpoints
        try:
            members = self.request("member list", serializable=False)["members"]
        except RequestError as error:
            raise RequestError(f"failed to fetch endpoints from etcd cluster member list: {error}") from None
        return [from_text(url) for member in members for url in member["clientURLs"]][:ENDPOINTS_MAX]

    def took_since(self, start: float) -> str:
        """Return the time since `start`, with the latency of a request."""
        return format_duration(self.system.time() - start + LATENCY * (1 + self.system.random().random()))

    def _is_final(self, response: Response, endpoints: Sequence[str]) -> bool:
        """Raises RequestError if the member has refused the request."""
        if "error" in response:
            raise self._failure(endpoints, response["code"], from_text(response["error"]))
        if "refusal" in response:
            self.system.not_simulated(response["refusal"])
        return "retry" not in response

    def _after_commit(self, response: Response, endpoint: str, deadline: float) -> Response:
        """Return a response once slow links and disks have had their time. Raises RequestError."""
        if seconds := response.get("seconds"):
            left = max(deadline - self.system.time(), 0)
            self.system.sleep(min(seconds, left))
            if seconds > left:
                raise self._failure([endpoint], "DeadlineExceeded", DEADLINE_EXCEEDED)
        return response

    def _failure(self, endpoints: Sequence[str], code: str, message: str, detail: str = "") -> RequestError:
        target = f"etcd-endpoints://0xc0000f4000/{endpoints[0].rpartition('://')[2]}"
        values = {"target": target, "attempt": 0, "error": f"rpc error: code = {code} desc = {detail or message}"}
        output.log(self.system, "warn", "v3/retry_interceptor.go:65", "retrying of unary invoker failed", values)
        return RequestError(message)

    def _read_tls(self) -> dict[str, Any]:
        flags = self.run.flags
        if bool(flags["cert"]) != bool(flags["key"]):
            message = f"KeyFile and CertFile must both be present[key: {flags['key']}, cert: {flags['cert']}]"
            raise CommandError(message, BAD_ARGUMENTS)
        files = {name: self._read(flags[name]) if flags[name] else "" for name in ("cert", "key", "cacert")}
        try:
            if flags["cert"]:
                pki.check_pair(files["cert"], files["key"])
        except pki.PkiError as error:
            raise CommandError(from_text(str(error)), BAD_ARGUMENTS) from None
        return files | {"skip_verify": self.run.is_set("insecure-skip-tls-verify")}

    def _read(self, path: str) -> str:
        try:
            return to_text(self.system.read_file(path)[: pki.PEM_MAX])
        except SystemCallError as error:
            raise CommandError(f"open {path}: {str(error).lower()}", BAD_ARGUMENTS) from None


def consistency(run: Invocation) -> bool:
    """Return whether `--consistency` asks for a serializable read. Raises CommandError."""
    if (value := run.flags["consistency"]) not in ("l", "s"):
        raise CommandError(f'unknown consistency flag "{value}"', BAD_ARGUMENTS)
    return value == "s"


CONSISTENCY = Flag("string", "l", "l for a linearizable read, s for a serializable read from the member itself")
