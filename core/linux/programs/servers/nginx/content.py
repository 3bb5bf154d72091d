"""What nginx serves from files: static files, indexes and listings, and who may get them."""

from ipaddress import ip_address, ip_network
from posixpath import dirname
from urllib.parse import quote

from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.inodes import DIRECTORY, FILE
from core.linux.programs.http import Response
from core.linux.programs.servers import pages, static
from core.linux.programs.servers.nginx.config import include_path
from core.linux.programs.servers.nginx.context import Context, Redirect, Status, rejected_by
from core.linux.programs.servers.nginx.loading import failed
from core.linux.programs.servers.nginx.routing import content_type
from core.linux.programs.servers.passwords import credentials_of, is_password
from core.linux.programs.servers.web import HTML, text, wrong_method

METHODS = ("GET", "HEAD")


def check_access(context: Context) -> None:
    """Apply `allow`, `deny` and `auth_basic`. Raises Status."""
    for rule in context.block.inherited("access"):
        context.system.work(1)
        if rule.args[0] == "all" or _is_in(context.values["remote_addr"], rule.args[0]):
            if rule.name == "allow":
                break
            context.log_error("access forbidden by rule")
            raise Status(403, cause=rejected_by(rule))
    realm, path = context.block.value("auth_basic", "off"), context.block.value("auth_basic_user_file")
    if realm != "off" and path:
        _authenticate(context, realm, include_path(context.loaded["main"], path))


def try_files(context: Context) -> None:
    """Continue with the first file that exists, or with the last argument. Raises Status or Redirect."""
    for directive in context.block.settings.get("try_files", ()):
        *names, last = directive.args
        for name in names:
            uri = context.expand(name)
            if context.system.kind_of(context.path_of(uri)) == (DIRECTORY if name.endswith("/") else FILE):
                context.values["uri"] = uri[:-1] if name.endswith("/") else uri
                return
        if not last.startswith("="):
            raise Redirect(context.expand(last))
        raise Status(int(last[1:]), cause=missing_file(context, context.expand(names[0])) or rejected_by(directive))


def missing_file(context: Context, uri: str) -> ServerReason | None:
    """Return why a URI has no file, or None if the file or the directory's index exists."""
    path = context.path_of(uri) + "index.html" * uri.endswith("/")
    try:
        context.system.stat(path)
    except SystemCallError as error:
        return context.at_root(static.file_reason(context.system, path, context.root, error))
    return None


def serve(context: Context) -> Response:
    """Return a file or a listing. Raises Status, or Redirect for an index file."""
    if context.request.method not in (*METHODS, "POST"):
        raise Status(405, cause=wrong_method(context.request, METHODS))
    if context.uri.endswith("/"):
        return _serve_directory(context)
    path = context.path_of(context.uri)
    try:
        if context.system.stat(path).kind == DIRECTORY:
            query = context.variable("is_args") + context.values["args"]
            raise Status(301, [("Location", context.absolute(f"{quote(context.uri, encoding='latin-1')}/{query}"))])
        response = static.file_response(context.system, path, content_type(context, context.uri))
    except SystemCallError as error:
        context.log_error(failed("open", path, error))
        cause = context.at_root(static.file_reason(context.system, path, context.root, error))
        raise Status(403 if error.errno == Errno.EACCES else 404, cause=cause) from None
    if context.request.method == "POST":
        raise Status(405, cause=wrong_method(context.request, METHODS))
    return pages.for_index(context.system, context.request, response)


def _serve_directory(context: Context) -> Response:
    system, directory = context.system, context.path_of(context.uri)
    names = [context.expand(name) for each in context.block.inherited("index") for name in each.args] or ["index.html"]
    for name in names:
        if name.startswith("/") or system.kind_of(f"{directory}/{name}"):
            raise Redirect(name if name.startswith("/") else context.uri + name)
    try:
        system.stat(f"{directory}/.")
        if context.block.value("autoindex") == "on":
            return text(static.listing(system, directory, f"Index of {context.uri}"), kind=HTML)
    except SystemCallError as error:
        is_forbidden = error.errno == Errno.EACCES
        problem = "forbidden" if is_forbidden else "not found"
        context.log_error(f'"{directory}{names[0]}" is {problem} ({int(error.errno)}: {error})')
        index = static.index_reason(system, directory, names, context.root).about
        cause = context.at_root(static.file_reason(system, index, context.root, error))
        raise Status(403 if is_forbidden else 404, cause=cause) from None
    context.log_error(f'directory index of "{directory}" is forbidden')
    raise Status(403, cause=context.at_root(static.index_reason(system, directory, names, context.root)))


def _is_in(address: str, network: str) -> bool:
    try:
        return ip_address(address) in ip_network(network, strict=False)
    except ValueError:
        return False


def _authenticate(context: Context, realm: str, path: str) -> None:
    challenge = [("WWW-Authenticate", f'Basic realm="{realm}"')]
    place = context.block.inherited("auth_basic")[0].place
    if (given := credentials_of(context.request)) is None:
        raise Status(401, challenge, cause=ServerReason(ReasonKind.NO_LOGIN, "auth_basic", place=place))
    user, password = given
    context.values["remote_user"] = user
    try:
        rows = f"\n{context.system.read_file(path)}"
    except SystemCallError as error:
        context.log_error(failed("open", path, error))
        place = context.block.inherited("auth_basic_user_file")[0].place
        cause = static.file_reason(context.system, path, dirname(path), error)._replace(place=place)
        raise Status(403 if error.errno == Errno.ENOENT else 500, cause=cause) from None
    _, is_listed, rest = rows.partition(f"\n{user}:")
    stored = rest.partition("\n")[0].partition(":")[0].rstrip("\r")
    if is_listed and (is_right := is_password(context.system, password, stored)) is None:
        context.log_error("cluster-viz: only the password formats apr1, {SHA} and {PLAIN} are simulated")
        raise Status(500, cause=ServerReason(ReasonKind.NOT_SIMULATED, "bcrypt, crypt"))
    if not (is_listed and is_right):
        context.log_error(
            f'user "{user}": password mismatch' if is_listed else f'user "{user}" was not found in "{path}"'
        )
        cause = ServerReason(ReasonKind.WRONG_LOGIN, path, "" if is_listed else "user", place)
        raise Status(401, challenge, cause=cause)
