"""GNU Wget, which tries again after a timeout and has an exit status for each kind of failure."""

import time
from dataclasses import dataclass, replace
from functools import partial

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.programs.clients import urls
from core.linux.programs.clients.connecting import look_up, number, try_in_turn
from core.linux.programs.clients.reuse import Connections
from core.linux.programs.clients.urls import PORTS, Url, basic_authorization, head_lines, read_input
from core.linux.programs.clients.wget import TIMEOUT, request_of
from core.linux.programs.http import HttpError, Response, read_response
from core.linux.programs.options import Options, fail, parse

FAILED, USAGE_ERROR, FILE_ERROR, NETWORK_ERROR, TLS_ERROR, AUTH_ERROR, SERVER_ERROR = 1, 2, 3, 4, 5, 6, 8
TRIES, REDIRECTS_MAX, WAIT_MAX, COPIES_MAX = 20, 20, 10, 100
VALUES = ("header", "post-data", "post-file", "method", "body-data", "user", "password", "ca-certificate", "waitretry")
LONG = {
    "quiet": "q",
    "server-response": "S",
    "output-document": "O:",
    "directory-prefix": "P:",
    "user-agent": "U:",
    "timeout": "T:",
    "tries": "t:",
    "spider": "spider",
    "no-verbose": "nv",
    "no-check-certificate": "insecure",
    "retry-connrefused": "retry-connrefused",
    "content-on-error": "content-on-error",
    "inet4-only": "4",
    **{name: f"{name}:" for name in (*VALUES, "connect-timeout", "read-timeout")},
}
REJECTED = {
    urls.UNTRUSTED: "ERROR: The certificate of '{0}' is not trusted.\n"
    "ERROR: The certificate of '{0}' doesn't have a known issuer.\n",
    urls.EXPIRED: "ERROR: The certificate of '{0}' has expired.\n",
    urls.SELF_SIGNED: "ERROR: The certificate of '{0}' is not trusted.\n",
    urls.WRONG_NAME: "The certificate's owner does not match hostname '{0}'\n",
}


class Failure(Exception):
    """An attempt has failed with this exit status."""

    def __init__(self, status: int, *, is_transient: bool = False) -> None:
        self.status, self.is_transient = status, is_transient


def main(system: System) -> int:
    """Fetch each URL. The lowest status of a failure wins."""
    arguments = ["--no-verbose" if word == "-nv" else word for word in system.argv[1:]]
    options = parse(system, "qS4O:P:U:T:t:", LONG, arguments=arguments, status=USAGE_ERROR)
    if not options.operands:
        fail(system, "missing URL\nUsage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options.")
    for state in system.loop(index=0, attempt=1, status=0):
        connections = Connections(system, state.setdefault("kept", {}), 1 if len(options.operands) > 1 else 0)
        client = Client(system, options, connections)
        tries = 0 if options.get("t") == "inf" else client.number("t", TRIES)
        try:
            client.download(Url.parse(options.operands[state["index"]]), state["attempt"], is_first=not state["index"])
        except Failure as failure:
            if failure.is_transient and state["attempt"] != tries:
                client.log("Retrying.\n\n")
                system.sleep(min(state["attempt"], client.number("waitretry", WAIT_MAX)))
                state["attempt"] += 1
                continue
            client.log("Giving up.\n\n" * failure.is_transient)
            state["status"] = min(state["status"] or failure.status, failure.status)
        state["index"], state["attempt"] = state["index"] + 1, 1
        if state["index"] == len(options.operands):
            break
    return int(state["status"])


@dataclass(frozen=True, slots=True)
class Client:
    """One run of wget."""

    system: System
    options: Options
    connections: Connections

    def number(self, name: str, default: float) -> float:
        """Return the value of an option."""
        if name not in self.options:
            return default
        if (value := number(text := self.options.get(name))) is None:
            problem = "--tries: Invalid number" if name == "t" else "--timeout: Invalid time period"
            fail(self.system, f"{problem} '{text}'", USAGE_ERROR)
        return value

    def log(self, text: str, brief: str = "") -> None:
        """Write progress to standard error, or `brief` with `--no-verbose`."""
        if "q" not in self.options:
            self.system.write(brief if "nv" in self.options else text, 2)

    def download(self, url: Url, attempt: int, *, is_first: bool) -> None:
        """Follow redirects, and save the response. Raises Failure."""
        options, body = self.options, self._body()
        self.log("Spider mode enabled. Check if remote file exists.\n" * ("spider" in options))
        first = url
        for _ in range(REDIRECTS_MAX + 1):
            response = self._exchange(url, attempt, body)
            if (target := url.redirect(response)) is None:
                break
            self.log(f"Location: {response.header('Location')} [following]\n")
            url, body = target, body if response.status > 303 else None
        else:
            self.log(f"{REDIRECTS_MAX} redirections exceeded.\n")
            raise Failure(SERVER_ERROR)
        if response.status >= 300:
            self._refuse(url, response, is_first=is_first)
        if "spider" in options:
            self.log(f"{_length(response)}Remote file exists.\n\n", f"{self._now()} URL: {url} 200 OK\n")
        else:
            self._save(first, response, is_first=is_first)

    def _refuse(self, url: Url, response: Response, *, is_first: bool) -> None:
        if response.status == 401:
            self.log(text := "\nUsername/Password Authentication Failed.\n", text)
            raise Failure(AUTH_ERROR)
        if "spider" in self.options:
            text = "Remote file does not exist -- broken link!!!\n"
        else:
            text = f"{self._now()} ERROR {response.status}: {response.line.split(' ', 2)[2]}.\n"
        if "content-on-error" in self.options:
            self._save(url, response, is_first=is_first)
        self.log(f"{text}\n", f"{url}:\n{text}")
        raise Failure(SERVER_ERROR)

    def _body(self) -> str | None:
        options = self.options
        if "post-file" not in options:
            return next((options.get(name) for name in ("post-data", "body-data") if name in options), None)
        if (body := read_input(self.system, options.get("post-file"))) is None:
            self.log(f"BODY data file '{options.get('post-file')}' missing: No such file or directory\n")
            raise Failure(FILE_ERROR)
        return body

    def _exchange(self, url: Url, attempt: int, body: str | None) -> Response:
        system, options = self.system, self.options
        if url.scheme == "ftp":
            system.not_simulated("FTP")
        if url.scheme not in PORTS or not url.port or not url.host:
            why = "Invalid host name" if url.port else "Bad port number"
            if url.scheme not in PORTS:
                why = f"Unsupported scheme '{url.scheme}'"
            written = url.written if "://" in url.written else f"http://{url.written}"
            self.log(f"{written}: {why}.\n", f"{written}: {why}.\n")
            raise Failure(FAILED)
        self.log(f"--{self._now()}--  {f'(try:{attempt:2})  ' * (attempt > 1)}{url}\n")
        more = [("Accept", "*/*"), ("Accept-Encoding", "identity"), ("Connection", "Keep-Alive")]
        more += [basic_authorization(f"{options.get('user')}:{options.get('password')}")] * ("user" in options)
        request = request_of(options, url, "Wget/1.21.3", body, *more)
        request = replace(request, method=options.get("method", "HEAD" if "spider" in options else request.method))
        ca_file = None if "insecure" in options else options.get("ca-certificate")
        urls.note_request(system, url, request, ca_file=ca_file)
        fd = self._connect(url)
        self.log("HTTP request sent, awaiting response... ")
        response, problem = None, "No data received.\n"
        try:
            system.write(request.encode(), fd)
            response = read_response(system, fd, self._timeout("read-timeout"), request.method)
        except (HttpError, SystemCallError) as error:
            problem = f"Read error ({error}) in headers.\n"
        self.connections.release(url, fd, response)
        if response is None:
            self.log(problem, problem)
            raise Failure(NETWORK_ERROR, is_transient=True)
        self.log("\n" if "S" in options else f"{response.line.partition(' ')[2]}\n")
        if "S" in options:
            system.write("".join(f"  {line}\n" for line in head_lines(response)), 2)
        return response

    def _connect(self, url: Url) -> int:
        reused = self.connections.reusable_address(url)
        return self._reuse(url, reused) if reused else self._open(url)

    def _reuse(self, url: Url, address: str) -> int:
        self.log(f"Reusing existing connection to {url.host}:{url.port}.\n")
        try:
            return self.connections.connect(address, url, self._timeout("read-timeout"))
        except SystemCallError as error:
            self.log(problem := f"Read error ({error}) in headers.\n", problem)
            raise Failure(NETWORK_ERROR, is_transient=True) from None

    def _open(self, url: Url) -> int:
        system, host = self.system, url.host
        addresses, problem = look_up(system, host)
        is_name = list(addresses) != [host]
        self.log(f"Resolving {host} ({host})... {', '.join(addresses[:3]) or f'failed: {problem}.'}\n" * is_name)
        if not addresses:
            self.log(text := f"wget: unable to resolve host address '{host}'\n", text)
            raise Failure(NETWORK_ERROR)

        def report(address: str, result: object) -> None:
            outcome = f"failed: {result}.\n" if result else "connected.\n"
            where = f"{host} ({host})|{address}|" if is_name else address
            self.log(f"Connecting to {where}:{url.port}... {outcome}", outcome * bool(result))

        connect = partial(self.connections.connect, url=url, timeout=self._timeout("connect-timeout"))
        try:
            fd, address = try_in_turn(addresses, connect, report)
        except SystemCallError as error:
            retries = error.errno == Errno.ECONNREFUSED and "retry-connrefused" in self.options
            raise Failure(NETWORK_ERROR, is_transient=retries or error.errno == Errno.ETIMEDOUT) from None
        report(address, None)
        if url.server_name is not None:
            self._check_server(fd, url)
        return fd

    def _check_server(self, fd: int, url: Url) -> None:
        system, options, host = self.system, self.options, url.host
        if (certificate := system.handshake(fd)) is None:
            self.connections.release(url, fd, None)
            self.log("GnuTLS: An unexpected TLS packet was received.\nUnable to establish SSL connection.\n")
            raise Failure(NETWORK_ERROR)
        trusted = read_input(system, options.get("ca-certificate")) if "ca-certificate" in options else ""
        if "insecure" not in options and (problem := urls.verify(system, certificate, host, trusted or "")):
            self.connections.release(url, fd, None)
            self.log(REJECTED[problem].format(host), REJECTED[problem].format(host))
            raise Failure(TLS_ERROR)

    def _save(self, url: Url, response: Response, *, is_first: bool) -> None:
        system, size = self.system, len(response.body)
        path = self.options.get("O") or self._free_name(url.target.rpartition("/")[2] or "index.html")
        self.log(f"{_length(response)}Saving to: '{'STDOUT' if path == '-' else path}'\n\n")
        try:
            if path == "-":
                system.write(response.body)
            else:
                system.write_file(path, response.body, "w" if is_first else "a")
        except SystemCallError as error:
            self.log(f"{path}: {error}\n", f"{path}: {error}\n")
            raise Failure(FAILED if "O" in self.options else FILE_ERROR) from None
        now, where = self._now(), "written to stdout" if path == "-" else f"'{path}' saved"
        self.log(
            f"     0K {'.' * min(size >> 10, 10):54}100% 50.0M=0s\n\n{now} (50.0 MB/s) - {where} [{size}/{size}]\n\n",
            f'{now} URL:{url} [{size}/{size}] -> "{path}" [1]\n',
        )

    def _free_name(self, name: str) -> str:
        system, folder = self.system, self.options.get("P").rstrip("/")
        if folder and not system.kind_of(folder):
            system.mkdir(folder)
        path = f"{folder}/{name}" if folder else name
        candidates = (path, *(f"{path}.{copy}" for copy in range(1, COPIES_MAX)))
        return system.once(lambda: next((each for each in candidates if not system.kind_of(each)), candidates[-1]))

    def _timeout(self, name: str) -> float:
        return self.number(name, self.number("T", TIMEOUT)) or TIMEOUT

    def _now(self) -> str:
        return "" if "q" in self.options else time.strftime("%Y-%m-%d %H:%M:%S", time.gmtime(self.system.time()))


def _length(response: Response) -> str:
    length, kind = response.header("Content-Length"), response.header("Content-Type").partition(";")[0]
    if length.isdecimal() and int(length) >= 1024:
        length += f" ({int(length) / 1024:.{int(int(length) < 10240)}f}K)"
    return f"Length: {length or 'unspecified'}{f' [{kind}]' * bool(kind)}\n"
