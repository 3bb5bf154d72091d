"""guestbook.php, the backend of the guestbook's page: it writes to the Redis primary and reads from a replica."""

from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import web
from core.linux.programs.servers.redis.cli import connect
from core.linux.programs.servers.redis.protocol import RedisError, call

PORT, TIMEOUT = 6379, 5
PRIMARIES, REPLICAS = ("leader", "master"), ("follower", "slave", "replica")
"""The tutorials have renamed their Services several times."""


def respond(system: System, request: Request) -> Response:
    """Run `cmd=set` or `cmd=get`."""
    given = request.parameters
    is_write, key = given.get("cmd") == "set", given.get("key", "guestbook")
    host, fd = _host(system, PRIMARIES if is_write else REPLICAS), -1
    system.give_reason(ServerReason(ReasonKind.CALL_PENDING, f"{host}:{PORT}"))
    try:
        fd = connect(system, host, PORT, TIMEOUT)
        reply = call(system, fd, ["set", key, given.get("value", "")] if is_write else ["get", key], TIMEOUT)
    except (RedisError, SystemCallError) as error:
        reply = RedisError(str(error))
    system.close(fd)
    if isinstance(reply, RedisError):
        cause = ServerReason(ReasonKind.CALL_FAILED, f"{host}:{PORT}", str(reply))
        return web.text(f"Fatal error: {reply} [tcp://{host}:{PORT}]\n", 500, cause=cause)
    return web.text(web.to_json({"message": "Updated"} if is_write else {"data": str(reply or "")}), kind=web.JSON)


def _host(system: System, roles: tuple[str, ...]) -> str:
    """Prefer a Service that existed when the Pod started, and otherwise the name of the image's own tutorial."""
    variables = {role: system.env.get(f"REDIS_{role.upper()}_SERVICE_HOST", "") for role in roles}
    role = next((each for each in roles if variables[each]), roles[system.spec.application["tag"] in ("v3", "v4")])
    return variables[role] or "redis" if system.env.get("GET_HOSTS_FROM") == "env" else f"redis-{role}"
