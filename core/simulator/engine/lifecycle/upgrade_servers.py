"""Converts the running servers that releases up to 0.6.0 stored, and the binding that bypassed the Node authorizer. Pure.

A process is stored with the results of its system calls. If today's program makes other calls, the kernel starts the
process over from its last commit (`replay_failed`). That suffices for most programs, but not for the servers here.

A migration applies this to the database, and `clusterfile.read` to a file from before `FILE_VERSION`.
"""

from dataclasses import replace

import orjson

from core.kubernetes.apiserver.access.bootstrap.mending import is_protected
from core.kubernetes.apiserver.access.bootstrap.roles import NODE_ROLE
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.records import Config
from core.kubernetes.runtime.rootfs import file_of
from core.lib.kube.requests import NODES
from core.lib.kube.resources import RBAC, REGISTRY
from core.linux.kernel.calls.replay import LOOP
from core.linux.kernel.clock import microseconds
from core.linux.programs.servers import STAND_IN
from core.models import ClusterObject, Container, Revision
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.engine.lifecycle.upgrade import Data, convert_column

FILE_VERSION = 5
API_SERVER, NGINX, CONVERSION_WEBHOOK = SERVERS = ("kube-apiserver", "nginx", "crd-conversion-webhook")
"""The JSON of each container that needs a conversion contains one of these words."""

NODE_BINDING_KEY = REGISTRY[f"clusterrolebindings.{RBAC}"].storage_key("", NODE_ROLE)
ALL_NODES = [{"kind": "Group", "apiGroup": RBAC, "name": NODES}]


def upgrade_servers(checkpoint: Checkpoint) -> Checkpoint:
    """Return the checkpoint with its servers and its binding `system:node` in the current form."""

    def binding(row: Data) -> str:
        return upgrade_node_binding(row["value"]) if row["key"] == NODE_BINDING_KEY else str(row["value"])

    def container(row: Data) -> str:
        if not any(name in row["data"] for name in SERVERS):
            return str(row["data"])
        record = orjson.loads(row["data"])
        upgrade_processes(record, checkpoint.time)
        return orjson.dumps(record).decode()

    parts = dict(checkpoint.parts)
    for model in (ClusterObject, Revision):
        parts[model] = convert_column(parts[model], "value", binding)
    parts[Container] = convert_column(parts[Container], "data", container)
    return replace(checkpoint, parts=parts)


def upgrade_node_binding(text: str) -> str:
    """Remove the group `system:nodes` from the binding `system:node`, unless a client has written its subjects."""
    binding = orjson.loads(text)
    managers = binding["metadata"].get("managedFields") or ()
    is_from_client = any("f:subjects" in entry.get("fieldsV1", ()) for entry in managers)
    if binding.get("subjects") != ALL_NODES or is_from_client or is_protected(binding):
        return text
    del binding["subjects"]
    return orjson.dumps(binding).decode()


def upgrade_processes(record: Data, now: float) -> None:
    """Convert the servers in a container's record, in place."""
    for process in (record.get("task") or {}).get("processes", ()):
        state = process["state"]
        if not state.get("running") or process.get("status") is not None:
            continue
        if process["program"] == API_SERVER:
            _upgrade_api_server(process)
        elif process["program"] == NGINX and _has_invalid_configuration(state["loaded"], record["config"]):
            _start_over(process, now)
        elif process["argv"][1:2] == [CONVERSION_WEBHOOK] and "flags" not in state:
            process["program"] = STAND_IN  # it was started before the subcommand was simulated


def _upgrade_api_server(process: Data) -> None:
    """Remove the call of `time` that followed the check of the connection to etcd."""
    results = process["results"]
    calls = [name for name, *_ in results]
    if "poll" not in calls:
        return
    after_poll = calls.index("poll") + 1
    if calls[after_poll : after_poll + 2] == ["time", "server"]:
        del results[after_poll]
    if "has_hooks" not in process["state"] and calls[0] == LOOP:  # 0.1.0 served without post-start hooks
        loop = orjson.loads(results[0][1])
        loop["own"].setdefault("have_hooks_run", True)
        results[0][1] = orjson.dumps(loop).decode()


def _has_invalid_configuration(loaded: Data, config: Data) -> bool:
    """Return whether 0.1.0 has started nginx with a configuration that nginx refuses."""
    if "strict" in loaded:
        return False
    # Programs are imported on their first use, to keep the start short.
    from core.linux.programs.servers.nginx.config import build
    from core.linux.programs.servers.nginx.loading import sources_of
    from core.linux.programs.servers.nginx.syntax import ConfigError

    image = container_image(Config.from_row(config))
    files = tuple((path, file_of(image, path) if text is None else text) for path, text in loaded["files"].items())
    try:
        build(sources_of(loaded, files))
    except ConfigError:
        return True
    return False


def _start_over(process: Data, now: float) -> None:
    """Have nginx read its files again, so that it reports the error in its own words."""
    del process["state"]["running"]
    process.update(results=[], waits=[], deadline=None, wake=microseconds(now))
