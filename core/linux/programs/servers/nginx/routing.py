"""Chooses the server and the location for a request, and runs the directives of nginx's rewrite module."""

from fnmatch import fnmatchcase

from core.linux.kernel.inodes import DIRECTORY, FILE
from core.linux.programs.http import Response
from core.linux.programs.servers.nginx.config import Block, Socket, names_of
from core.linux.programs.servers.nginx.context import Context, Redirect, Status, rejected_by
from core.linux.programs.servers.nginx.directives import URL_STARTS, condition_of
from core.linux.programs.servers.nginx.syntax import Directive

REDIRECTS = (301, 302, 303, 307, 308)


class Stop(Exception):
    """The remaining directives of the rewrite module are skipped."""


def find_server(context: Context, socket: Socket) -> Block:
    """An exact name wins, then the longest wildcard, then the first regular expression, and then the default server."""
    if len(socket.servers) == 1:
        return socket.servers[0]
    host = context.request.header("Host").partition(":")[0].lower()[:255]
    named = [(name, server) for server in socket.servers for name in names_of(server)]
    context.system.work(len(named) // 8)
    plain = [(name, server) for name, server in named if not name.startswith("~") and _is_host(name.lower(), host)]
    if plain:
        return max(plain, key=lambda each: (each[0].lower() == host, each[0][-1:] != "*", len(each[0])))[1]
    matching = (server for name, server in named if name.startswith("~") and context.matches(name[1:], host))
    return next(matching, socket.servers[0])


def find_location(context: Context, block: Block) -> Block:
    """An exact match wins. Then the longest prefix does if it has `^~`, or if no regular expression matches."""
    uri, locations = context.uri, [(*each.selector, each) for each in block.locations]
    context.system.work(len(locations) // 16)
    if exact := next((each for modifier, path, each in locations if modifier == "=" and path == uri), None):
        return exact
    _redirect_to_slash(context, locations)
    prefixes = [row for row in locations if row[0] in ("", "^~") and uri.startswith(row[1])]
    modifier, _, longest = max(prefixes, key=lambda row: len(row[1]), default=("", "", block))
    found = block if longest is block else find_location(context, longest)
    if modifier == "^~" or (found is not longest and found.selector[0] in ("=", "~", "~*")):
        return found
    for modifier, pattern, each in locations:
        if modifier.startswith("~") and context.matches(pattern, uri, ignore_case=modifier == "~*"):
            return find_location(context, each)
    return found


def _redirect_to_slash(context: Context, locations: list[tuple[str, str, Block]]) -> None:
    """A location that ends in a slash and has `proxy_pass` redirects a request for its name without the slash."""
    static = {path: each for modifier, path, each in locations if not modifier.startswith("~")}
    location = static.get(path := f"{context.uri}/")
    if location is not None and "proxy_pass" in location.settings and context.uri not in static:
        context.block, arguments = location, context.values["args"]
        raise Status(301, [("Location", context.absolute(path) + (f"?{arguments}" if arguments else ""))])


def run_script(context: Context, block: Block) -> Response | None:
    """Run a block's `set`, `if`, `rewrite` and `return`. Raises Status, or Redirect if a location changed the URI."""
    before = context.values.get("rewrites")
    try:
        if (response := _run(context, block)) is not None:
            return response
    except Stop as stop:
        if stop.args[0] == "break":
            return None
    if block.directive.name == "location" and context.values.get("rewrites") != before:
        raise Redirect(context.uri)
    return None


def _run(context: Context, block: Block) -> Response | None:
    context.system.work(len(block.script) // 4)
    for step in block.script:
        if isinstance(step, Block):
            if _holds(context, condition_of(step.directive.args)):
                context.block = step if block.directive.name == "location" else context.block
                if (response := _run(context, step)) is not None:
                    return response
        elif step.name == "set":
            context.values[step.args[0][1:]] = context.expand(step.args[1])
        elif step.name == "return":
            return _return(context, step)
        elif step.name == "break":
            raise Stop("break")
        elif context.matches(step.args[0], context.uri):
            _rewrite(context, step)
    return None


def _return(context: Context, directive: Directive) -> Response:
    code, *text = ["302", *directive.args] if directive.args[0].startswith(URL_STARTS) else directive.args
    status, body = int(code), context.expand(text[0]) if text else ""
    if status in REDIRECTS:
        raise Status(status, [("Location", context.absolute(body))])
    if status >= 400 and not text:
        raise Status(status, cause=rejected_by(directive))
    headers = [("Content-Type", content_type(context, context.uri))] * (status != 204)
    return Response(status, headers, body, cause=rejected_by(directive) if status >= 400 else None)


def content_type(context: Context, name: str) -> str:
    """Return the type of a file, by its extension."""
    extension = name.rpartition("/")[2].rpartition(".")[2].lower() if "." in name else ""
    rows = context.block.inherited("type")
    found = (row.name for row in reversed(rows) if extension in row.args)
    return next(
        found, "text/html" if extension == "html" and not rows else context.block.value("default_type", "text/plain")
    )


def _rewrite(context: Context, directive: Directive) -> None:
    flag = "".join(directive.args[2:])
    uri, has_query, query = context.expand(directive.args[1]).partition("?")
    kept = "" if directive.args[1].endswith("?") else context.values["args"]
    arguments = "&".join(filter(None, (query.removesuffix("?"), kept))) if has_query else kept
    if flag in ("redirect", "permanent") or uri.startswith(URL_STARTS):
        url = context.absolute(uri) + f"?{arguments}" * bool(arguments)
        raise Status(301 if flag == "permanent" else 302, [("Location", url)])
    context.values |= {"uri": uri, "args": arguments, "rewrites": context.values.get("rewrites", "") + "+"}
    context.is_internal = True
    if flag:
        raise Stop(flag)


def _holds(context: Context, words: list[str]) -> bool:
    if len(words) == 1:
        return context.expand(words[0]) not in ("", "0")
    operator = words[-2]
    if len(words) == 2:
        kind = context.system.kind_of(context.expand(words[1]))
        result = {"f": kind == FILE, "d": kind == DIRECTORY, "e": bool(kind)}[operator[-1]]
    elif "~" in operator:
        result = context.matches(words[2], context.expand(words[0]), ignore_case=operator.endswith("*"))
    else:
        result = context.expand(words[0]) == context.expand(words[2])
    return result != operator.startswith("!")


def _is_host(name: str, host: str) -> bool:
    if name.startswith("."):
        return f".{host}".endswith(name)
    return fnmatchcase(host, name) if name.count("*") == 1 else name == host
