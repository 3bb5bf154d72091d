"""One request on its way through nginx's configuration, with its variables."""

import re
from dataclasses import dataclass, field
from posixpath import join

from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.limits import BYTES_PER_UNIT
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.programs.http import Headers, Request
from core.linux.programs.patterns import PERL, compile_pattern
from core.linux.programs.servers.lifecycle import format_time
from core.linux.programs.servers.nginx.config import Block, Config, names_of
from core.linux.programs.servers.nginx.loading import PREFIX, Loaded
from core.linux.programs.servers.nginx.main import write_error_log
from core.linux.programs.servers.nginx.syntax import Directive
from core.linux.programs.servers.nginx.variables import VARIABLE
from core.linux.programs.servers.nginx.version import version_of
from core.linux.programs.servers.web import LOG_TIME

EXPANDED_MAX = 256 << 10


class Status(Exception):
    """The request ends with a status, for which nginx has a page."""

    def __init__(self, code: int, headers: Headers = (), *, cause: ServerReason | None = None) -> None:
        self.code = code
        self.cause = cause
        self.headers = headers


class Redirect(Exception):
    """The request starts over at another URI, or at a named location."""

    def __init__(self, uri: str) -> None:
        self.uri = uri


@dataclass(slots=True)
class Context:
    """`block` is the location in effect. `values` holds the variables that were set, and `logs` the open log files."""

    system: System
    loaded: Loaded
    config: Config
    request: Request
    server: Block
    block: Block
    logs: dict[str, int]
    values: dict[str, str] = field(default_factory=dict)
    is_internal: bool = False

    @property
    def uri(self) -> str:
        """The decoded path, after rewrites."""
        return self.values["uri"]

    @property
    def location(self) -> Block:
        """The location or server, also inside an `if`."""
        return self.block.parent if self.block.directive.name == "if" and self.block.parent else self.block

    def expand(self, text: str, empty: str = "") -> str:
        """Replace the variables in `text`, and those without a value by `empty`."""
        size = 0

        def value(found: re.Match[str]) -> str:
            nonlocal size
            text = self.variable(found[found.lastindex or 0]) or empty
            self.system.work(len(text) // BYTES_PER_UNIT)
            size += len(text)
            return text if size <= EXPANDED_MAX else ""

        self.system.work(text.count("$") // 8)
        return VARIABLE.sub(value, text) if "$" in text else text

    def variable(self, name: str) -> str:
        """Return the value of a variable."""
        if name in self.values:
            return self.values[name]
        if name in self.config.maps:
            self.values[name] = ""  # for a map that refers to itself
            self.values[name] = self._look_up(name)
            return self.values[name]
        kind, _, key = (name := name.lower()).partition("_")
        if kind in ("http", "content"):
            return self.request.header((key if kind == "http" else name).replace("_", "-"))
        if kind in ("arg", "cookie"):
            pairs = self.values["args"].split("&") if kind == "arg" else self.request.header("Cookie").split("; ")
            return next((each[len(key) + 1 :] for each in pairs if each.lower().startswith(f"{key}=")), "")
        return self.values.get(name) or self._computed(name)

    def matches(self, pattern: str, text: str, *, ignore_case: bool = False) -> bool:
        """Match a regular expression. Its groups become variables."""
        if found := compile_pattern(self.system, pattern, PERL, ignore_case).search(text, 0):
            groups = {str(number): group for number, group in enumerate(found.groups(), 1)} | found.groupdict()
            self.values |= {name: group or "" for name, group in groups.items()}
        return bool(found)

    def path_of(self, uri: str) -> str:
        """Return the file for a URI, by `alias` or `root`."""
        if alias := self.location.settings.get("alias"):
            modifier, prefix = self.location.selector
            rest = "" if modifier.startswith("~") else uri.removeprefix(prefix)
            return join(PREFIX, self.expand(alias[0].args[0])) + rest
        return join(PREFIX, self.expand(self.block.value("root", "html"))).removesuffix("/") + uri

    @property
    def root(self) -> str:
        """The directory of `alias` or `root`."""
        return self.path_of("") or "/"

    def at_root(self, reason: ServerReason) -> ServerReason:
        """Add the directive that maps the URI to a file, or else the block in effect, to the reason of a file."""
        directives = self.location.settings.get("alias") or self.block.inherited("root") or [self.location.directive]
        return reason._replace(place=directives[0].place)

    def absolute(self, url: str) -> str:
        """Return a redirect's URL with the scheme and host."""
        if not url.startswith("/"):
            return url
        scheme, port = self.values["scheme"], self.values["server_port"]
        is_usual = port == ("80" if scheme == "http" else "443")
        return f"{scheme}://{self.variable('host')}{'' if is_usual else ':' + port}{url}"

    def log_error(self, message: str, upstream: str = "") -> None:
        """Write to the error log, with the request's details."""
        details = (
            f'client: {self.values["remote_addr"]}, server: {names_of(self.server)[0]}, request: "{self.request.line}"'
        )
        details += f', upstream: "{upstream}"' * bool(upstream) + f', host: "{self.request.header("Host")}"'
        write_error_log(self.system, self.loaded, self.block, "error", [f"*1 {message}, {details}"], self.logs)

    def _look_up(self, name: str) -> str:
        source, rows = self.config.maps[name]
        key = self.expand(source)
        self.system.work(len(rows) // 32)
        exact = (row for row in rows if row.name.lower() == key.lower())
        patterns = (row for row in rows if row.name.startswith("~"))
        matching = (
            row for row in patterns if self.matches(row.name.lstrip("~*"), key, ignore_case=row.name[1:2] == "*")
        )
        found = next(exact, None) or next(matching, None) or next((row for row in rows if row.name == "default"), None)
        return self.expand(found.args[0]) if found else ""

    def _computed(self, name: str) -> str:
        request, system, values = self.request, self.system, self.values
        if name in ("time_local", "time_iso8601", "msec"):
            now = system.time()
            return f"{now:.3f}" if name == "msec" else format_time(now, LOG_TIME if "local" in name else "%FT%T+00:00")
        if name == "request_id":
            values[name] = f"{system.random().getrandbits(128):032x}"
            return values[name]
        if name == "request_time":
            return f"{(system.monotonic() - int(values['started'])) / 1e6:.3f}"
        if name in ("request_filename", "document_root", "realpath_root") and "is mapping" not in values:
            values["is mapping"] = ""  # for a root that refers to itself
            path = self.path_of(self.uri if name == "request_filename" else "")
            del values["is mapping"]
            return path
        forwarded = request.header("X-Forwarded-For")
        return {
            "host": request.header("Host").partition(":")[0].lower() or names_of(self.server)[0],
            "hostname": system.spec.hostname,
            "server_name": names_of(self.server)[0],
            "nginx_version": version_of(system),
            "request": request.line,
            "request_uri": request.target,
            "request_method": request.method,
            "request_body": request.body,
            "request_length": str(len(request.encode())) if name == "request_length" else "",
            "server_protocol": request.version,
            "document_uri": self.uri,
            "query_string": values["args"],
            "is_args": "?" * bool(values["args"]),
            "https": "on" * (values["scheme"] == "https"),
            "proxy_add_x_forwarded_for": f"{forwarded}, " * bool(forwarded) + values["remote_addr"],
        }.get(name, "")


def rejected_by(directive: Directive) -> ServerReason:
    """Return the reason for a directive that rejects a request. The text of a `return` can be confidential."""
    words = directive.args[:1] if directive.name == "return" else directive.args
    return ServerReason(ReasonKind.DIRECTIVE, " ".join([directive.name, *words]), place=directive.place)


def socket_values(system: System) -> dict[str, str]:
    """Return the variables of the thread's connection."""
    socket = system.socket(CONNECTION_FD)
    names = ("server_addr", "server_port", "remote_addr", "remote_port")
    values = dict(zip(names, (*socket.local.rsplit(":", 1), *socket.remote.rsplit(":", 1)), strict=True))
    return values | {"scheme": "http" if socket.tls is None else "https", "started": str(system.monotonic())}
