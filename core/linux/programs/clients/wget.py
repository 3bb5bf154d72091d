"""wget: BusyBox's applet, or GNU Wget in an image that is based on Debian (`gnu_wget.py`)."""

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.programs.clients.connecting import is_busybox, look_up, number_option, strerror
from core.linux.programs.clients.urls import (
    FORM,
    PORTS,
    Url,
    basic_authorization,
    head_lines,
    merge_headers,
    note_request,
    read_input,
    verify,
)
from core.linux.programs.http import HttpError, Request, Response, read_response
from core.linux.programs.options import Options, fail, parse

REDIRECTS_MAX, TIMEOUT = 16, 900.0
SHORT = "qSO:P:U:T:t:Y:n:"
LONG = {
    "quiet": "q",
    "server-response": "S",
    "output-document": "O:",
    "directory-prefix": "P:",
    "user-agent": "U:",
    "timeout": "T:",
    "tries": "t:",
    "proxy": "Y:",
    "spider": "spider",
    "header": "header:",
    "no-verbose": "n",
    "post-data": "post-data:",
    "post-file": "post-file:",
    "no-check-certificate": "insecure",
    "no-cache": "n",
}
"""BusyBox itself accepts `-t`, `-n…` and `--no-cache` without acting on them."""
USAGE = (
    "Usage: wget [-cqS] [--spider] [-O FILE] [-o LOGFILE] [--header STR]\n"
    "\t[--post-data STR | --post-file FILE] [-Y on/off]\n"
    "\t[--no-check-certificate] [-P DIR] [-U AGENT] [-T SEC] URL...\n\nRetrieve files via HTTP or FTP"
)


def main(system: System) -> int:
    """Fetch each URL, and stop at the first failure."""
    if not is_busybox(system):
        system.exec(system.argv, program="wget/gnu")
    options = parse(system, SHORT, LONG)
    if not options.operands:
        system.print(USAGE, 2)
        return 1
    timeout = number_option(system, options, "T", 0)
    for state in system.loop(index=0):
        url = Url.parse(options.operands[state["index"]])
        response = _fetch(system, options, url, timeout or TIMEOUT)
        if "spider" in options:
            _report(system, options, "remote file exists")
        else:
            _save(system, options, url, response.body, is_first=not state["index"])
        state["index"] += 1
        if state["index"] == len(options.operands):
            break
    return 0


def request_of(options: Options, url: Url, agent: str, body: str | None, *more: tuple[str, str]) -> Request:
    """Return the request that both kinds of wget send."""
    headers = [("Host", url.host_header), ("User-Agent", options.get("U", agent)), *more]
    headers += [basic_authorization(url.credentials)] if url.credentials else []
    headers += [("Content-Type", FORM), ("Content-Length", str(len(body)))] if body is not None else []
    merged = merge_headers(headers, options.all("header"))
    return Request("GET" if body is None else "POST", url.target, merged, body or "")


def _fetch(system: System, options: Options, url: Url, timeout: float) -> Response:
    body = options.get("post-data") if "post-data" in options else None
    if "post-file" in options and (body := read_input(system, options.get("post-file"))) is None:
        fail(system, f"can't open '{options.get('post-file')}': No such file or directory")
    is_announced = True
    for _ in range(REDIRECTS_MAX):
        request = request_of(options, url, "Wget", body, ("Connection", "close"))
        verifies = url.server_name and "insecure" not in options and system.peek("/etc/alpine-release")
        note_request(system, url, request, ca_file="" if verifies else None)
        fd = _connect(system, options, url, timeout, is_announced=is_announced)
        try:
            system.write(request.encode(), fd)
            response = read_response(system, fd, timeout)
        except HttpError as error:
            fail(system, f"bad header line: {str(error).removeprefix('malformed first line: ')}")
        except SystemCallError as error:
            fail(system, "download timed out" if error.errno == Errno.ETIMEDOUT else "error getting response")
        system.close(fd)
        if response is None:
            fail(system, "error getting response")
        target = url.redirect(response)
        is_error = target is None and not 200 <= response.status <= 206
        if "S" in options:
            lines = [response.line] if is_error else [*head_lines(response), ""]
            system.write("".join(f"  {line}\n" for line in lines), 2)
        if is_error:
            fail(system, f"server returned error: {response.line}")
        if target is None:
            return response
        url, is_announced = target, not response.header("Location").startswith("/")
    fail(system, "too many redirections")


def _connect(system: System, options: Options, url: Url, timeout: float, *, is_announced: bool) -> int:
    """BusyBox tries only the first address of a host."""
    if url.scheme == "ftp":
        system.not_simulated("FTP")
    if url.scheme not in PORTS:
        fail(system, f"not an http or ftp url: {url.written}")
    if not url.port:
        fail(system, f"bad port spec '{url.authority}'")
    addresses, _ = look_up(system, url.host)
    if not addresses:
        fail(system, f"bad address '{url.authority}'")
    if is_announced:
        _report(system, options, f"Connecting to {url.authority} ({addresses[0]}:{url.port})")
    try:
        fd = system.connect(addresses[0], url.port, timeout=timeout, tls=url.server_name)
    except SystemCallError as error:
        if error.errno == Errno.ETIMEDOUT and timeout < 127:
            fail(system, "download timed out")
        fail(system, f"can't connect to remote host ({addresses[0]}): {strerror(system, error)}")
    if url.server_name is not None:
        _check_server(system, options, fd, url)
    return fd


def _check_server(system: System, options: Options, fd: int, url: Url) -> None:
    """Alpine's wget verifies certificates through `ssl_client`. BusyBox's own TLS code does not."""
    certificate, verifies = system.handshake(fd), bool(system.kind_of("/etc/alpine-release"))
    if "insecure" not in options and not verifies:
        system.error("note: TLS certificate validation not implemented")
    if certificate is None or (verifies and "insecure" not in options and verify(system, certificate, url.host, "")):
        system.write("ssl_client: SSL_connect\n" * verifies, 2)
        fail(system, "error getting response: Connection reset by peer")


def _save(system: System, options: Options, url: Url, body: str, *, is_first: bool) -> None:
    name = url.target.rpartition("/")[2] or "index.html"
    path = options.get("O") or (f"{options.get('P').rstrip('/')}/{name}" if "P" in options else name)
    try:
        fd = 1 if path == "-" else system.open(path, "x" if "O" not in options else "w" if is_first else "a")
    except SystemCallError as error:
        fail(system, f"can't open '{path}': {error}")
    _report(system, options, "writing to stdout" if fd == 1 else f"saving to '{path}'")
    system.write(body, fd)
    if fd != 1:
        system.close(fd)
    size = f"{len(body)}" if len(body) < 100_000 else f"{len(body) >> 10}k"
    bar = f"{path.rpartition('/')[2][:20]:20} 100% |{'*' * 32}| {size:>5}  0:00:00 ETA\n" if body else ""
    _report(system, options, bar + ("written to stdout" if fd == 1 else f"'{path}' saved"))


def _report(system: System, options: Options, line: str) -> None:
    if "q" not in options:
        system.print(line, 2)
