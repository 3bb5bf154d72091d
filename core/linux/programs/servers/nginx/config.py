"""Checks an nginx configuration and arranges it for lookup. Pure, and cached by the content of the files."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import lru_cache
from posixpath import dirname, join
from typing import NamedTuple

from core.linux.programs.servers.nginx.directives import check, condition_of, declaration, listen_address
from core.linux.programs.servers.nginx.relations import check_buffers, check_zones
from core.linux.programs.servers.nginx.syntax import ConfigError, Directive, parse
from core.linux.programs.servers.nginx.variables import VARIABLE, is_built_in
from core.linux.programs.servers.web import split_url

DIRECTIVES_MAX, INCLUDES_MAX = 10_000, 16
COMBINED = '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent '
COMBINED += '"$http_referer" "$http_user_agent"'
SCRIPT = ("return", "rewrite", "set", "break", "if")
WITH_VARIABLES = ("return", "set", "add_header", "proxy_set_header", "proxy_pass", "try_files", "log_format", "root")
MODULE_PREFIXES = ("js_", "otel_", "acme_")  # of the dynamic modules in the image that are not part of nginx
NAMED_GROUP = re.compile(r"\(\?P?<(\w+)>")
NO_URI_PART = (
    '"proxy_pass" cannot have URI part in location given by regular expression, or inside named location, '
    'or inside "if" statement, or inside "limit_except" block'
)


class Sources(NamedTuple):
    """The files of a configuration as they were read. `includes` gives each pattern's paths, or why it has none."""

    main: str
    command_line: str
    files: tuple[tuple[str, str], ...]
    includes: tuple[tuple[str, tuple[str, ...] | str], ...]


@dataclass(slots=True, eq=False)
class Block:
    """A context, such as a server. `script` holds the rewrite module's directives in order, each `if` as a block."""

    directive: Directive
    parent: Block | None = None
    settings: dict[str, list[Directive]] = field(default_factory=dict)
    locations: list[Block] = field(default_factory=list)
    script: list[Directive | Block] = field(default_factory=list)

    def inherited(self, name: str) -> list[Directive]:
        """Return the uses of a directive in the innermost block that has any."""
        return self.settings.get(name) or (self.parent.inherited(name) if self.parent else [])

    def value(self, name: str, default: str = "") -> str:
        """Return the first argument of an inherited directive."""
        found = self.inherited(name)
        return found[0].args[0] if found else default

    @property
    def selector(self) -> tuple[str, str]:
        """A location's modifier and its path or pattern."""
        *modifier, path = self.directive.args or [""]
        attached = next((each for each in ("=", "~*", "~") if path.startswith(each)), "")
        return (modifier[0], path) if modifier else (attached, path[len(attached) :])


@dataclass(slots=True, eq=False)
class Socket:
    """An address that nginx listens on, with its servers. The default server is first."""

    servers: list[Block] = field(default_factory=list)
    has_default: bool = False
    is_tls: bool = False


@dataclass(slots=True, eq=False)
class Config:
    """A valid configuration.

    hosts      the names that are resolved at the start, with the word that has each;  patterns  its regular expressions
    all        every directive by name;  ignored  those that have no effect in the simulator
    """

    main: Block
    sockets: dict[tuple[str, int], Socket] = field(default_factory=dict)
    upstreams: dict[str, list[Directive]] = field(default_factory=dict)
    formats: dict[str, str] = field(default_factory=lambda: {"combined": COMBINED})
    maps: dict[str, tuple[str, list[Directive]]] = field(default_factory=dict)
    hosts: dict[str, tuple[str, Directive]] = field(default_factory=dict)
    patterns: list[tuple[str, Directive]] = field(default_factory=list)
    all: dict[str, list[Directive]] = field(default_factory=dict)
    ignored: list[Directive] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


@lru_cache(maxsize=32)
def build(sources: Sources) -> Config:
    """Return the configuration. Raises ConfigError."""
    reader = _Reader(sources)
    config, main = reader.config, parse(reader.files[sources.main], sources.main)
    reader.fill(config.main, [*parse(sources.command_line, ""), *main], "main")
    if "events" not in config.main.settings:
        raise ConfigError('no "events" section in configuration')
    for block in reader.served:
        check_buffers(block.inherited)
        if (certificate := block.value("ssl_certificate")) and not block.inherited("ssl_certificate_key"):
            raise ConfigError(f'no "ssl_certificate_key" is defined for certificate "{certificate}"')
    check_zones(config.ignored)
    _check_variables(config)
    _find_hosts(config)
    return config


def include_path(main: str, pattern: str) -> str:
    """Return the absolute form of a path in an `include` or in another directive that names a file to read."""
    return join(dirname(main), pattern)


class _Reader:
    def __init__(self, sources: Sources) -> None:
        self.main, self.files, self.includes = sources.main, dict(sources.files), dict(sources.includes)
        self.config = Config(Block(Directive("main")))
        self.count = 0
        self.served: list[Block] = []

    def fill(self, block: Block, directives: list[Directive], context: str) -> Block:
        for each in self._expanded(directives, 0):
            setting = declaration(each.name, context)
            may_be_of_module = setting is None and "load_module" in self.config.main.settings
            if not (may_be_of_module and each.name.startswith(MODULE_PREFIXES)):
                check(each, context, is_repeated=each.name in block.settings)
            if setting is None or not setting.acts:
                self.config.ignored.append(each)
                block.settings.setdefault(each.name, []).append(each)
                continue
            self.config.all.setdefault(each.name, []).append(each)
            block.settings.setdefault("access" if each.name in ("allow", "deny") else each.name, []).append(each)
            if each.block is None:
                self._note(block, each)
            else:
                self._enter(block, each, each.block)
        return block

    def _expanded(self, directives: list[Directive], depth: int) -> Iterator[Directive]:
        for each in directives:
            self.count += 1
            if each.error:
                raise ConfigError(each.error, each)
            if self.count > DIRECTIVES_MAX or depth > INCLUDES_MAX:
                raise ConfigError(
                    f"cluster-viz: at most {DIRECTIVES_MAX} directives and {INCLUDES_MAX} levels of includes"
                )
            if each.name != "include":
                yield each
                continue
            if len(each.args) != 1:
                raise ConfigError('invalid number of arguments in "include" directive', each)
            if isinstance(paths := self.includes[each.args[0]], str):
                raise ConfigError(paths, each)
            for path in paths:
                self.count += 1
                yield from self._expanded(parse(self.files[path], path), depth + 1)

    def _note(self, block: Block, directive: Directive) -> None:
        name, args, config = directive.name, directive.args, self.config
        block.script += [directive] * (name in SCRIPT)
        if name == "rewrite":
            config.patterns.append((args[0], directive))
        elif name == "server_name":
            config.patterns += [(each[1:], directive) for each in args if each.startswith("~")]
        elif name == "log_format":
            config.formats[args[0]] = "".join(each for each in args[1:] if not each.startswith("escape="))
        elif name == "access_log" and len(args) > 1 and args[1] not in config.formats:
            raise ConfigError(f'unknown log format "{args[1]}"', directive)
        elif name in ("root", "alias") and {"root", "alias"} <= block.settings.keys():
            other = "root" if name == "alias" else "alias"
            raise ConfigError(f'"{name}" directive is duplicate, "{other}" directive was specified earlier', directive)
        elif name == "proxy_pass" and "$" not in args[0] and split_url(args[0])[2]:
            modifier, path = block.selector
            if block.directive.name == "if" or modifier.startswith("~") or path.startswith("@"):
                raise ConfigError(NO_URI_PART, directive)

    def _enter(self, parent: Block, directive: Directive, inner: list[Directive]) -> None:
        name, args, config = directive.name, directive.args, self.config
        if name in ("types", "map"):
            rows = list(self._expanded(inner, 0))
            if name == "map":
                config.maps[args[1][1:]] = args[0], [row for row in rows if row.args]
                config.patterns += [(row.name.lstrip("~*"), row) for row in rows if row.name.startswith("~")]
            for row in rows if name == "types" else ():
                parent.settings.setdefault("type", []).append(row)
            return
        if self._depth(parent) > INCLUDES_MAX:
            raise ConfigError(f"cluster-viz: locations can be nested {INCLUDES_MAX} deep", directive)
        context = "server-if" if (name, parent.directive.name) == ("if", "server") else name
        block = self.fill(Block(directive, parent), inner, context)
        if name in ("server", "location"):
            self.served.append(block)
        if name == "server":
            self._add_server(block)
        elif name == "location":
            self._add_location(parent, block)
        elif name == "if":
            parent.script.append(block)
            words = condition_of(args)
            config.patterns += [(words[2], directive)] if len(words) == 3 and "~" in words[1] else []
        elif name == "upstream":
            if "server" not in block.settings:
                raise ConfigError("no servers are inside upstream", directive)
            config.upstreams[args[0]] = block.settings["server"]

    def _depth(self, block: Block) -> int:
        return 1 + self._depth(block.parent) if block.parent else 0

    def _add_location(self, parent: Block, location: Block) -> None:
        modifier, path = location.selector
        self.count += len(parent.locations) // 64
        if modifier.startswith("~"):
            self.config.patterns.append((path, location.directive))
        elif (key := f"location {modifier == '='} {path}") in parent.settings:
            raise ConfigError(f'duplicate location "{path}"', location.directive)
        else:
            parent.settings[key] = []
        parent.locations.append(location)

    def _add_server(self, server: Block) -> None:
        for listen in server.settings.get("listen") or [Directive("listen", ["80"], server.directive.place)]:
            (host, port), flags = listen_address(listen.args[0]), listen.args[1:]
            if "quic" in flags or "proxy_protocol" in flags:
                self.config.ignored.append(Directive(f"listen {' '.join(flags)}", place=listen.place))
            if "quic" in flags or (host.startswith("[") and "ipv6only=off" not in flags):
                continue
            host = "0.0.0.0" if host.startswith("[") else host
            socket = self.config.sockets.setdefault((host, port), Socket())
            is_default = "default_server" in flags or "default" in flags
            if server in socket.servers or (is_default and socket.has_default):
                problem = "listen" if server in socket.servers else "default server for"
                raise ConfigError(f"a duplicate {problem} {host}:{port}", listen)
            self.count += len(socket.servers)
            for name in sorted(set(names_of(server)) & {name for other in socket.servers for name in names_of(other)}):
                self.config.warnings.append(f'conflicting server name "{name}" on {host}:{port}, ignored')
            socket.servers.insert(0 if is_default else len(socket.servers), server)
            socket.has_default, socket.is_tls = socket.has_default or is_default, socket.is_tls or "ssl" in flags
            if "ssl" in flags and not server.inherited("ssl_certificate") and server is socket.servers[0]:
                raise ConfigError(
                    'no "ssl_certificate" is defined for the "listen ... ssl" directive', server.directive
                )


def names_of(server: Block) -> list[str]:
    """Return a server's names."""
    return [name for each in server.settings.get("server_name", ()) for name in each.args] or [""]


def _check_variables(config: Config) -> None:
    own = {*config.maps, *(each.args[0][1:] for each in config.all.get("set", ()))}
    own.update(name for pattern, _ in config.patterns for name in NAMED_GROUP.findall(pattern))
    own.update(each.args[-1][1:] for each in config.ignored if each.name in ("geo", "split_clients") and each.args)
    own.update(each.args[0][1:] for each in config.ignored if each.name.endswith("_set") and each.args)
    for word in (word for name in WITH_VARIABLES for each in config.all.get(name, ()) for word in each.args):
        for found in VARIABLE.finditer(word):
            if (name := found[found.lastindex or 0]) not in own and not is_built_in(name.lower()):
                raise ConfigError(f'unknown "{name.lower()}" variable')


def _find_hosts(config: Config) -> None:
    passes = [each for each in config.all.get("proxy_pass", ()) if "$" not in each.args[0]]
    for directive in (*(each for servers in config.upstreams.values() for each in servers), *passes):
        host, port, _, _ = split_url(word := directive.args[0])
        if not port:
            raise ConfigError(f'invalid port in upstream "{word.rpartition("://")[2]}"', directive)
        if directive.name == "server" or host not in config.upstreams:
            config.hosts.setdefault(host, (word if directive.name == "server" else host, directive))
