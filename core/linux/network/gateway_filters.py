"""The filters of an HTTPRoute: header changes, URL rewrites and redirects."""

from collections.abc import Iterable
from dataclasses import replace
from urllib.parse import quote

from core.lib.kube.objects import Obj
from core.linux.kernel.encoding import from_text
from core.linux.programs.http import Headers, Request, Response

DEFAULT_PORTS = {"http": 80, "https": 443}
REDIRECTS = (301, 302, 303, 307, 308)


def apply_filters(filters: Iterable[Obj], request: Request, prefix: str, listener: Obj) -> Request | Response:
    """Return the request for the backend, or the proxy's own response. `prefix` is the path that matched."""
    for each in filters:
        match each["type"]:
            case "RequestHeaderModifier":
                request = replace(request, headers=modified(request.headers, each["requestHeaderModifier"]))
            case "URLRewrite":
                rewrite = each["urlRewrite"]
                request = replace(request, target=_new_target(rewrite["path"], request, prefix))
                if rewrite["hostname"]:
                    others = (header for header in request.headers if header[0].lower() != "host")
                    request = replace(request, headers=(("Host", _printable(rewrite["hostname"])), *others))
            case "RequestRedirect":
                return _redirect(each["requestRedirect"], request, prefix, listener)
            case "ExtensionRef":  # the Gateway API forbids skipping a filter that cannot be resolved
                return Response(500)
    return request


def modified(headers: Headers, modifier: Obj) -> Headers:
    """Return the headers after a modifier's `set`, `add` and `remove`."""
    replaced, removed = {each["name"].lower() for each in modifier["set"]}, set(map(str.lower, modifier["remove"]))
    added = ((_printable(each["name"]), _printable(each["value"])) for each in (*modifier["set"], *modifier["add"]))
    kept = (each for each in headers if each[0].lower() not in replaced)
    return [each for each in (*kept, *added) if each[0].lower() not in removed]


def response_changes(modifiers: Iterable[Obj]) -> tuple[list[str], list[str]]:
    """Return the names of the headers that the modifiers remove from any response, and the lines that they add."""
    removed: list[str] = []
    added: Headers = ()
    for modifier in modifiers:
        removed += [name.lower() for name in (*(each["name"] for each in modifier["set"]), *modifier["remove"])]
        added = modified(added, modifier)
    return removed, [f"{name}: {value}" for name, value in added]


def host_of(request: Request) -> str:
    """Return the Host header without its port."""
    return request.header("Host").lower().partition(":")[0]


def _redirect(redirect: Obj, request: Request, prefix: str, listener: Obj) -> Response:
    scheme = _printable(redirect["scheme"]) or listener["protocol"].lower()
    port = redirect["port"] or DEFAULT_PORTS.get(redirect["scheme"], listener["port"])
    host = _printable(redirect["hostname"]) or host_of(request)
    authority = host if port == DEFAULT_PORTS.get(scheme) else f"{host}:{port}"
    location = f"{scheme}://{authority}{_new_target(redirect['path'], request, prefix)}"
    return Response(redirect["statusCode"] if redirect["statusCode"] in REDIRECTS else 302, (("Location", location),))


def _new_target(change: Obj, request: Request, prefix: str) -> str:
    path, mark, query = request.target.partition("?")
    if change["type"] == "ReplaceFullPath":
        path = _quoted(change["replaceFullPath"])
    elif change["type"] == "ReplacePrefixMatch":
        path = _quoted(change["replacePrefixMatch"]).rstrip("/") + path.removeprefix(prefix.rstrip("/"))
    return f"/{path.removeprefix('/')}{mark}{query}"


def _quoted(path: str) -> str:
    return quote(from_text(path), "/%&=:@!$'()*+,;", "latin-1")


def _printable(text: str) -> str:
    """A line break would end the header."""
    return from_text(text).replace("\r", " ").replace("\n", " ")
