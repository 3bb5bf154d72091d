"""The host calls of the programs that the ssh client runs for a node."""

import orjson

from core.lib.kube.errors import ApiError
from core.lib.kubeadm import kubeconfig
from core.linux.kernel.errors import HostCallError
from core.linux.kernel.state import Json
from core.simulator.engine.host_calls.call import Call
from core.simulator.engine.nodes.api_connection import connect
from core.simulator.engine.nodes.client_certificates import NOT_LOGGED_IN


def channel(call: Call, fd: int) -> bool:
    """Connect the caller to the client of its own session. Return False if it has none."""
    return call.engine.streams.opener.logins.offer_channel(call.task, call.process, fd)


def authenticate(call: Call, credentials: str) -> Json:
    """Connect to the API server, and return the user. The JSON array has a `Kubeconfig`, and whether to skip verifying."""
    try:
        *fields, is_insecure = orjson.loads(credentials)
        config = kubeconfig.Kubeconfig(*map(str, fields))
    except ValueError, TypeError:
        raise HostCallError("error: the credentials are malformed") from None
    try:
        user = connect(call.engine, call.node, config, insecure=bool(is_insecure)).user
    except ConnectionError as error:
        return {"unreachable": str(error)}
    except ApiError:
        raise HostCallError(NOT_LOGGED_IN) from None
    return {"name": user.name, "groups": list(user.groups)}
