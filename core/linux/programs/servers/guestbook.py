"""The guestbook's page and its backend, guestbook.php, which writes to the Redis primary and reads from a replica."""

from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.lib.language import tr
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import pages, web
from core.linux.programs.servers.page_html import Page
from core.linux.programs.servers.redis.cli import connect
from core.linux.programs.servers.redis.protocol import RedisError, call

PORT, TIMEOUT = 6379, 5
PRIMARIES, REPLICAS = ("leader", "master"), ("follower", "slave", "replica")
"""The tutorials have renamed their Services several times."""
TITLE, KEY, FIELD = "Guestbook", "messages", "message"
LOW_QUOTE = from_text("\u201a")
"""Commas separate the messages, so this character replaces a comma inside one."""


class RedisFailure(Exception):
    """A command has failed. `response` is what the script then sends."""

    def __init__(self, host: str, error: Exception) -> None:
        super().__init__(f"{host}:{PORT}")
        cause = ServerReason(ReasonKind.CALL_FAILED, f"{host}:{PORT}", str(error))
        self.response = web.text(f"Fatal error: {error} [tcp://{host}:{PORT}]\n", 500, cause=cause)


def respond(system: System, request: Request) -> Response:
    """Run `cmd=set` or `cmd=get`."""
    given = request.parameters
    key = given.get("key", "guestbook")
    try:
        if given.get("cmd") == "set":
            _run(system, PRIMARIES, "set", key, given.get("value", ""))
            return web.text(web.to_json({"message": "Updated"}), kind=web.JSON)
        return web.text(web.to_json({"data": _run(system, REPLICAS, "get", key)}), kind=web.JSON)
    except RedisFailure as failure:
        return failure.response


def show_messages(system: System, request: Request) -> Response:
    """Return the page for a browser. The server does what the script of the real page does in the browser."""
    try:
        messages = [each for each in _run(system, REPLICAS, "get", KEY).split(",") if each]
        added = request.parameters.get(FIELD, "").replace(",", LOW_QUOTE)
        if added and [added] != messages[-1:]:  # a reload adds nothing
            messages.append(added)
            _run(system, PRIMARIES, "set", KEY, ",".join(messages))
    except RedisFailure as failure:
        return pages.for_browser(system, request, failure.response, lambda: Page(title=TITLE))
    missing = _missing_primary(system)
    return pages.for_browser(system, request, Response(), lambda: _page_of_messages(messages, missing))


def _missing_primary(system: System) -> str:
    """Return the address of the primary if it does not answer. Reading works without it."""
    try:
        _run(system, PRIMARIES, "ping")
    except RedisFailure as failure:
        system.give_reason(None)
        return str(failure)
    return ""


def _page_of_messages(messages: list[str], missing_primary: str) -> Page:
    problem = tr("You can read, but not write: the call to {target} failed.", target=to_text(missing_primary))
    return Page(
        title=TITLE,
        caption=tr("Messages in Redis: {count}", count=len(messages)),
        items=tuple(to_text(each.replace(LOW_QUOTE, ",")) for each in reversed(messages)),
        problem=problem if missing_primary else "",
        field="" if missing_primary else FIELD,
    )


def _run(system: System, roles: tuple[str, ...], *command: str) -> str:
    """Return the reply of the primary or of a replica. Raises RedisFailure."""
    host, fd = _host(system, roles), -1
    system.give_reason(ServerReason(ReasonKind.CALL_PENDING, f"{host}:{PORT}"))
    try:
        fd = connect(system, host, PORT, TIMEOUT)
        reply = call(system, fd, list(command), TIMEOUT)
    except (RedisError, SystemCallError) as error:
        reply = RedisError(str(error))
    system.close(fd)
    if isinstance(reply, RedisError):
        raise RedisFailure(host, reply)
    return str(reply or "")


def _host(system: System, roles: tuple[str, ...]) -> str:
    """Prefer a Service that existed when the Pod started, and otherwise the name of the image's own tutorial."""
    variables = {role: system.env.get(f"REDIS_{role.upper()}_SERVICE_HOST", "") for role in roles}
    role = next((each for each in roles if variables[each]), roles[system.spec.application["tag"] in ("v3", "v4")])
    return variables[role] or "redis" if system.env.get("GET_HOSTS_FROM") == "env" else f"redis-{role}"
