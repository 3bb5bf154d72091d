"""The controller of the Chaos Mesh add-on. It watches each kind from the time that its definition exists.

It belongs to the driver instead of a component, because components cannot inject faults. Its whole state is in the
objects and the faults, so it continues after a restart and in a fork.
"""

from collections.abc import Callable
from functools import partial
from math import inf

from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.client import Agenda, Informers, Reconciler
from core.kubernetes.client.recorder import Recorder, Send
from core.kubernetes.client.transport import WatchEvent
from core.lib.chaos_mesh import check
from core.lib.chaos_mesh.experiment import Experiment
from core.lib.chaos_mesh.kinds import CONTROLLER, RESOURCES
from core.lib.kube.errors import ApiError, Conflict
from core.lib.kube.objects import Key, Obj, controller_of, key_of
from core.lib.kube.resources import CRDS
from core.models import Cluster
from core.simulator.engine.injection.chaos_mesh import experiments, schedules
from core.simulator.engine.injection.chaos_mesh.api import Api
from core.simulator.engine.injection.node_drain import Execute
from core.simulator.faults import pods

DELAY = 0.05  # seconds from a change to its reconciliation, so that time passes even if each one causes another
RETRY = 2.0  # seconds after a failed request
KINDS = {resource: kind for kind, resource in RESOURCES.items()}


class ChaosMeshController:
    """Reconciles the Chaos Mesh objects of one cluster. `refresh` makes the driver look for changes before time passes."""

    def __init__(
        self,
        server: ApiServer,
        informers: Informers,
        agenda: Agenda[Reconciler],
        execute: Execute,
        send: Send,
        refresh: Callable[[], None],
    ) -> None:
        self._server = server
        self._informers = informers
        self._agenda = agenda
        self._refresh = refresh
        self._api = Api(server, execute, Recorder("chaos-controller-manager", CONTROLLER, agenda, send))
        self._watched: set[str] = set()
        self._due: dict[tuple[str, Key], float] = {}
        informers(CRDS).add_event_handler(self._on_definition)

    def _on_definition(self, event: WatchEvent) -> None:
        kind = KINDS.get(event.key.name)
        if kind and kind not in self._watched:
            self._watched.add(kind)
            self._agenda.at(self._agenda.now, partial(self._watch, kind))  # a handler cannot add an informer

    def _watch(self, kind: str) -> None:
        self._informers(RESOURCES[kind]).add_event_handler(partial(self._on_change, kind))
        self._end_orphans(kind)

    def _on_change(self, kind: str, event: WatchEvent) -> None:
        due = self._agenda.now + DELAY
        self._enqueue(kind, event.key, due)
        owner = controller_of(event.object)
        if owner is not None and owner["kind"] in RESOURCES:
            self._enqueue(owner["kind"], Key(event.key.namespace, owner["name"]), due)

    def _enqueue(self, kind: str, key: Key, due: float) -> None:
        if due < self._due.get((kind, key), inf):
            self._due[kind, key] = due
            self._agenda.at(due, partial(self._on_timer, kind, key, due))

    def _on_timer(self, kind: str, key: Key, due: float) -> None:
        if self._due.get((kind, key)) != due:
            return
        del self._due[kind, key]
        self._refresh()
        self._server.cache.catch_up()
        obj = self._server.cache.get(RESOURCES[kind], *key)
        if obj is None or obj["kind"] != kind:
            self._end_orphans(kind)
            return
        try:
            self._enqueue(kind, key, self._reconcile(obj))
        except ApiError as error:
            if not isinstance(error, Conflict):
                self._api.events.warning(obj, "Failed", f"Failed to update the experiment: {error.message}")
            self._enqueue(kind, key, self._agenda.now + RETRY)

    def _reconcile(self, obj: Obj) -> float:
        if errors := check(obj):  # for example, an earlier release has stored it
            self._api.events.warning(obj, "NotSupported", "; ".join(errors))
            self._api.set_finalizer(obj, is_wanted=False)
            return inf
        experiment = Experiment.of(obj)
        if experiment.schedule:
            return schedules.reconcile(self._api, obj, experiment, experiment.schedule, self._agenda.now)
        return experiments.reconcile(self._api, obj, experiment, self._agenda.now)

    def _end_orphans(self, kind: str) -> None:
        """End the faults of objects that were deleted without their finalizer."""
        server = self._server
        keys = map(key_of, server.cache.all(RESOURCES[kind]))
        existing = {pods.owner_label(experiments.owner_of(kind, key)) for key in keys}
        for owner in sorted(pods.owners(server.cluster_id) - existing):
            if owner.startswith(f"{kind}/"):
                pods.end(Cluster.read(server.cluster_id), owner, now=server.now)
