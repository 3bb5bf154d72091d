"""curl for HTTP and HTTPS, with the messages of version 8. `curl_options.py` builds its requests."""

import re
from dataclasses import dataclass, field, replace
from functools import partial
from typing import NoReturn

from core.lib.kube.backoff import backoff
from core.linux.kernel.calls import System
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.programs.clients import urls
from core.linux.programs.clients.connecting import NO_NAME_SERVER, look_up, try_in_turn
from core.linux.programs.clients.curl_options import Settings, read_settings
from core.linux.programs.clients.reuse import Connections
from core.linux.programs.clients.urls import PORTS, Url, head_lines, read_input
from core.linux.programs.http import HttpError, Request, Response, parse_response, read_response

TIMED_OUT, CONNECT_TIMEOUT = 28, 300.0
CONNECTIONS_MAX = 5  # CURLOPT_MAXCONNECTS
TRANSIENT_STATUSES = (408, 429, 500, 502, 503, 504)
VARIABLE = re.compile(r"%\{([a-z_]{1,30})\}|%header\{([^}]{1,100})\}|\\[nrt]|%%")
ESCAPES = {r"\n": "\n", r"\r": "\r", r"\t": "\t", "%%": "%"}
METER = (
    "  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n"
    "                                 Dload  Upload   Total   Spent    Left  Speed\n"
    "\r{0:3} {1:5}  {0:3} {1:5}    0     0  {1:5}      0 --:--:-- --:--:-- --:--:-- {1:5}\n"
)
REJECTED = {
    urls.UNTRUSTED: "SSL certificate problem: unable to get local issuer certificate",
    urls.EXPIRED: "SSL certificate problem: certificate has expired",
    urls.SELF_SIGNED: "SSL certificate problem: self-signed certificate",
    urls.WRONG_NAME: "SSL: no alternative certificate subject name matches target host name '{}'",
}
TLS_ADVICE = (
    "\nMore details here: https://curl.se/docs/sslcerts.html\n\n"
    "curl failed to verify the legitimacy of the server and therefore could not\n"
    "establish a secure connection to it. To learn more about this situation and\n"
    "how to fix it, please visit the web page mentioned above."
)


class Failure(Exception):
    """A transfer has failed with this exit status."""

    def __init__(self, status: int, message: str, *, is_refused: bool = False) -> None:
        super().__init__(message)
        self.status, self.is_refused = status, is_refused


def main(system: System) -> int:
    """Transfer each URL. The status is that of the last."""
    settings = read_settings(system)
    options = settings.options
    has_more_requests = len(settings.urls) > 1 or "L" in options or "retry" in options
    for state in system.loop(index=0, retried=0, status=0):
        connections = Connections(system, state.setdefault("kept", {}), CONNECTIONS_MAX if has_more_requests else 0)
        transfer = Transfer(system, settings, connections, Url.parse(settings.urls[state["index"]]), state["index"])
        failure = transfer.run()
        left = int(settings.number("retry", 0)) - state["retried"]
        if left > 0 and (problem := transfer.transient_problem(failure)):
            wait = int(settings.number("retry-delay", 0)) or int(backoff(1, 600, state["retried"] + 1))
            if "s" not in options:
                system.print(f"Warning: Problem {problem}. Will retry in {wait} seconds. {left} retries left.", 2)
            system.sleep(wait)
            state["retried"] += 1
            continue
        state["status"] = failure.status if failure else 0
        if "w" in options:
            system.write(transfer.write_out(options.get("w"), state["status"]))
        state["index"], state["retried"] = state["index"] + 1, 0
        if state["index"] == len(settings.urls):
            break
    return int(state["status"])


@dataclass(slots=True)
class Transfer:
    """One attempt at the URL number `index`, with its redirects. `times` are microseconds since `started`."""

    system: System
    settings: Settings
    connections: Connections
    url: Url
    index: int
    started: int = 0
    times: dict[str, int] = field(default_factory=dict)
    address: str = ""
    redirects: int = 0
    connects: int = 0
    heads: str = ""
    response: Response | None = None

    def run(self) -> Failure | None:
        """Fetch the URL, and write the output or the error."""
        system, options = self.system, self.settings.options
        self.started = system.monotonic()
        failure = None
        try:
            self._fetch()
        except Failure as error:
            failure = error
        self._mark("total")
        is_shown = failure is None or (failure.status == 22 and "fail-with-body" in options)
        try:
            self._output(self.response.body if self.response and is_shown else None)
        except SystemCallError:
            failure = Failure(23, "Failure writing output to destination")
        if failure and ("s" not in options or "S" in options):
            system.print(f"curl: ({failure.status}) {failure}", 2)
        return failure

    def transient_problem(self, failure: Failure | None) -> str:
        """Return the problem for which `--retry` tries again, or nothing."""
        options = self.settings.options
        if failure is not None and failure.status in (6, TIMED_OUT):
            return ": timeout"
        if failure is not None and failure.is_refused and "retry-connrefused" in options:
            return ": connection refused"
        if self.response is not None and self.response.status in TRANSIENT_STATUSES:
            return ": HTTP error"
        return "(retrying all errors)" if failure is not None and "retry-all-errors" in options else ""

    def write_out(self, template: str, status: int) -> str:
        """Fill in the format of `-w`."""
        response = self.response or Response(0)
        times = ("namelookup", "connect", "appconnect", "pretransfer", "starttransfer", "total")
        values = {
            **dict.fromkeys(("http_code", "response_code"), f"{response.status:03}"),
            **{f"time_{name}": f"{self.times.get(name, 0) / SECOND:.6f}" for name in times},
            "size_download": len(response.body),
            "size_header": len(self.heads),
            "exitcode": status,
            "content_type": response.header("Content-Type"),
            "num_connects": self.connects,
            "num_redirects": self.redirects,
            "remote_ip": self.address,
            "remote_port": self.url.port,
            "url_effective": self.url,
            "redirect_url": self.url.redirect(response) or "",
            "url": self.settings.urls[self.index],
        }

        def fill(found: re.Match[str]) -> str:
            if found[1] and found[1] not in values:
                self.system.not_simulated(f"the variable {found[1]} of curl --write-out")
            text = str(values[found[1]]) if found[1] else response.header(found[2]) if found[2] else ESCAPES[found[0]]
            self.system.work(1 + len(text) // 16)
            return text

        return VARIABLE.sub(fill, template)

    def _fetch(self) -> None:
        settings, first = self.settings, self.url
        most, keeps_body = int(min(settings.number("max-redirs", 50), 50)), True
        while True:
            request = settings.request(self.url, keeps_body=keeps_body, is_first_host=self.url.host == first.host)
            response = self.response = self._exchange(request)
            if "L" not in settings.options or (target := self.url.redirect(response)) is None:
                break
            if self.redirects >= most:
                raise Failure(47, f"Maximum ({most}) redirects followed")
            self.url, self.redirects, keeps_body = target, self.redirects + 1, keeps_body and response.status > 303
        if response.status >= 400 and ("f" in settings.options or "fail-with-body" in settings.options):
            if "f" in settings.options:  # curl does not read the body
                self.connections.close(self.url)
            raise Failure(22, f"The requested URL returned error: {response.status}")

    def _exchange(self, request: Request) -> Response:
        self._note(request)
        system, fd = self.system, self._connect()
        self._trace("> ", [request.line, *(f"{name}: {value}" for name, value in request.headers), ""], "\r\n")
        if "E" in self.settings.options and self.url.server_name is not None:
            request = self._with_certificate(request, fd)
        self._mark("pretransfer")
        response, failure = None, Failure(52, "Empty reply from server")
        try:
            system.write(request.encode(), fd)
            response = self._receive(fd, request)
        except HttpError as error:
            is_foreign = "first line" in str(error)
            failure = Failure(1, "Received HTTP/0.9 when not allowed") if is_foreign else Failure(18, str(error))
        except SystemCallError as error:
            if error.errno != Errno.ETIMEDOUT:
                failure = Failure(56, "Recv failure: Connection reset by peer")
        self.connections.release(self.url, fd, response)
        elapsed = self._mark("starttransfer")
        if (limit := self.settings.number("m", 0)) and elapsed >= limit * 1000:
            self.connections.close(self.url)
            raise Failure(TIMED_OUT, f"Operation timed out after {limit * 1000:.0f} milliseconds with 0 bytes received")
        if response is None:
            raise failure
        self._trace("< ", [*head_lines(response), ""], "\r\n")
        self.heads += "".join(f"{line}\r\n" for line in (*head_lines(response), ""))
        return response

    def _note(self, request: Request) -> None:
        system, options = self.system, self.settings.options
        ca_file = None if "k" in options else options.get("cacert", system.env.get("CURL_CA_BUNDLE", ""))
        address = self.settings.fixed_address(self.url)
        urls.note_request(system, self.url, request, ca_file=ca_file, follows="L" in options, address=address)

    def _with_certificate(self, request: Request, fd: int) -> Request:
        from core.linux.programs.clients.curl_certificate import certificate_header  # it loads the cryptography library

        try:
            header = certificate_header(self.system, self.settings.options, fd)
        except ValueError as error:
            self.connections.release(self.url, fd, None)
            raise Failure(58, str(error)) from None
        return replace(request, headers=[*request.headers, header])

    def _receive(self, fd: int, request: Request) -> Response | None:
        """Print a watch or a followed log as it arrives. The response then has no body."""
        system, options = self.system, self.settings.options
        if {"watch", "follow"}.isdisjoint(request.parameters) or any(each in options for each in "oOiI"):
            return read_response(system, fd, self._left(), request.method)
        first = system.read(fd, timeout=self._left())
        head, end, body = first.partition("\r\n\r\n")
        if not end or any(name in head.lower() for name in ("content-length:", "transfer-encoding:")):
            return read_response(system, fd, self._left(), request.method, first)
        system.write(body)
        for _ in system.loop():
            if not (piece := system.read(fd, timeout=self._left())):
                break
            system.write(piece)
        return parse_response(head + end, at_end=True)

    def _connect(self) -> int:
        url = self.url
        reused = self.connections.reusable_address(url)
        addresses = [reused] if reused else self._resolve()
        limit = min(filter(None, (self.settings.number("connect-timeout", 0), self._left(), CONNECT_TIMEOUT)))

        def report(address: str, error: SystemCallError) -> None:
            self._trace(
                "* ", [f"  Trying {address}:{url.port}...", f"connect to {address} port {url.port} failed: {error}"]
            )

        connect = partial(self.connections.connect, url=url, timeout=limit / len(addresses))
        try:
            fd, self.address = try_in_turn(addresses, connect, report)
        except SystemCallError as error:
            self._fail_to_connect(error, limit)
        if reused:
            self._trace("* ", [f"Re-using existing {url.scheme}: connection with host {url.host}"])
            return fd
        self.connects += 1
        self._mark("connect")
        where = f"{url.host} ({self.address}) port {url.port}"
        self._trace("* ", [f"  Trying {self.address}:{url.port}...", f"Connected to {where}"])
        if url.server_name is not None and (failure := self._check_server(fd)):
            self.connections.release(url, fd, None)
            raise failure
        return fd

    def _fail_to_connect(self, error: SystemCallError, limit: float) -> NoReturn:
        elapsed, is_timeout = self._mark("total"), error.errno == Errno.ETIMEDOUT
        if is_timeout and elapsed + 1 >= limit * 1000:
            raise Failure(TIMED_OUT, f"Connection timed out after {elapsed} milliseconds")
        if error.errno == Errno.ECONNRESET:
            raise Failure(56, "Recv failure: Connection reset by peer")
        message = f"Failed to connect to {self.url.host} port {self.url.port} after {elapsed} ms"
        is_refused = error.errno == Errno.ECONNREFUSED
        raise Failure(TIMED_OUT if is_timeout else 7, f"{message}: Could not connect to server", is_refused=is_refused)

    def _resolve(self) -> list[str]:
        url = self.url
        if url.scheme in ("ftp", "file", "telnet", "ws", "wss", "sftp", "smtp"):
            self.system.not_simulated(f"the protocol {url.scheme} of curl")
        if url.scheme not in PORTS:
            raise Failure(1, f'Protocol "{url.scheme}" not supported')
        if not url.host:
            raise Failure(3, "URL rejected: No host part in the URL")
        if not url.port:
            raise Failure(3, "URL rejected: Port number was not a decimal number between 0 and 65535")
        if " " in str(url):
            raise Failure(3, "URL rejected: Malformed input to a URL function")
        if fixed := self.settings.fixed_address(url):
            return [fixed]
        addresses, problem = look_up(self.system, url.host)
        elapsed = self._mark("namelookup")
        limits = [each * 1000 for name in ("m", "connect-timeout") if (each := self.settings.number(name, 0))]
        if problem == NO_NAME_SERVER and limits and elapsed >= min(limits):
            raise Failure(TIMED_OUT, f"Resolving timed out after {min(limits):.0f} milliseconds")
        if not addresses:
            raise Failure(6, f"Could not resolve host: {url.host}")
        if list(addresses) != [url.host]:
            self._trace("* ", [f"Host {url.host}:{url.port} was resolved.", f"IPv4: {', '.join(addresses)}"])
        return list(addresses)

    def _check_server(self, fd: int) -> Failure | None:
        system, options = self.system, self.settings.options
        path = options.get("cacert", system.env.get("CURL_CA_BUNDLE", ""))
        if (trusted := read_input(system, path) if path and "k" not in options else "") is None:
            return Failure(77, f"error setting certificate file: {path}")
        if (certificate := system.handshake(fd)) is None:
            return Failure(35, "TLS connect error: error:0A00010B:SSL routines::wrong version number")
        if "k" not in options and (problem := urls.verify(system, certificate, self.url.host, trusted)):
            return Failure(60, REJECTED[problem].format(self.url.host) + TLS_ADVICE)
        self._mark("appconnect")
        self._trace("* ", ["cluster-viz: TLS is simulated, and encrypts nothing"])
        return None

    def _output(self, body: str | None) -> None:
        system, options = self.system, self.settings.options
        path = self.settings.output_path(self.index)
        heads = self.heads * ("i" in options or "I" in options)
        if "s" not in options and "no-progress-meter" not in options and (path != "-" or not system.isatty(1)):
            system.write(METER.format(100 * bool(body), min(len(body or ""), 99999)), 2)
        for target, text, is_wanted in (
            (options.get("D"), self.heads, "D" in options),
            (path, heads + (body or ""), bool(heads) or body is not None),
        ):
            if is_wanted and target == "-":
                system.write(text)
            elif is_wanted:
                system.write_file(target, text)

    def _left(self) -> float | None:
        """Return the seconds that remain of `--max-time`."""
        limit = self.settings.number("m", 0)
        return max(limit - (self.system.monotonic() - self.started) / SECOND, 0.001) if limit else None

    def _mark(self, name: str) -> int:
        """Note the time of a step, and return it in milliseconds."""
        elapsed = self.system.monotonic() - self.started  # a parallel `sleep` can drop a short delay
        self.times[name] = max([elapsed, 0, *self.times.values()])
        return (self.times[name] + 500) // 1000

    def _trace(self, prefix: str, lines: list[str], end: str = "\n") -> None:
        if "v" in self.settings.options:
            self.system.write("".join(f"{prefix}{line}{end}" for line in lines), 2)
