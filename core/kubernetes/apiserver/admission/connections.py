"""Admission of exec, attach, port-forward and proxy requests, which policies and webhooks see as the operation CONNECT.

Reference: apiserver `pkg/endpoints/handlers/rest.go` (ConnectResource).
"""

from core.kubernetes.apiserver.admission import chain
from core.kubernetes.apiserver.admission.base import CONNECT, Attempt
from core.kubernetes.apiserver.admission.dynamic import DynamicPlugin, body_row
from core.kubernetes.apiserver.admission.registry import PLUGINS
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube.errors import success
from core.lib.kube.objects import Obj
from core.lib.kube.requests import OK, Request
from core.lib.kube.resources import Resource

CONFIGURATIONS = tuple(plugin.configured_by for plugin in PLUGINS if issubclass(plugin, DynamicPlugin))
STREAMS = ("stdin", "stdout", "stderr", "tty", "container")
OPTION_FIELDS = {"exec": (*STREAMS, "command"), "attach": STREAMS, "portforward": ("ports",), "proxy": ("path",)}


def needs_admission(cache: WatchCache) -> bool:
    """Return whether the cluster has a policy or a webhook. Without one, a connection needs no transaction."""
    cache.catch_up()
    return any(map(cache.count, CONFIGURATIONS))


def admit_connection(row: Resource, request: Request, batch: Batch) -> Obj:
    """Pass the request's options, such as a PodExecOptions, through both stages. Raises ApiError."""
    given = request.connect_options or {}
    options = {"kind": body_row(row, request.subresource).kind, "apiVersion": "v1"}
    options |= {name: given[name] for name in OPTION_FIELDS[request.subresource] if given.get(name)}
    attempt = Attempt(CONNECT, row, request.subresource, request.namespace, request.name, request.user, options)
    chain.mutate(attempt, batch)
    chain.validate(attempt, batch)
    request.code = OK
    return success(code=OK)
