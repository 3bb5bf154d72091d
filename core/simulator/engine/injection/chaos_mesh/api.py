"""The API requests of the Chaos Mesh controller."""

from dataclasses import dataclass

from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.client.recorder import Recorder
from core.lib.chaos_mesh.kinds import CONTROLLER, FINALIZER, RESOURCES
from core.lib.kube.errors import ApiError, BadRequest
from core.lib.kube.objects import Obj, clone, finalizers_of
from core.lib.kube.requests import Request
from core.simulator.engine.injection.node_drain import Execute


@dataclass(frozen=True, slots=True)
class Api:
    """Each method returns the stored object, or raises ApiError."""

    server: ApiServer
    execute: Execute
    events: Recorder

    def write(self, verb: str, obj: Obj, subresource: str = "") -> Obj:
        """Create, update or delete an object."""
        metadata = obj["metadata"]
        request = Request(verb, RESOURCES[obj["kind"]], metadata.get("namespace", ""), metadata.get("name", ""))
        request.body = None if verb == "delete" else clone(obj)
        request.subresource, request.user = subresource, CONTROLLER
        request.cause = int(metadata.get("resourceVersion", 0))
        (result,) = self.execute([request])
        if isinstance(result, ApiError):
            raise result
        return result

    def set_status(self, obj: Obj, status: Obj) -> Obj:
        """Write the status if it differs. Not every release of Chaos Mesh defines a status subresource."""
        if obj.get("status", {}) == status:
            return obj
        row = self.server.cache.registry.find(RESOURCES[obj["kind"]])
        subresource = "status" if row and "status" in row.subresources else ""
        stored = self.write("update", obj | {"status": status}, subresource)
        if stored.get("status") != status:
            raise BadRequest("the CustomResourceDefinition drops fields of the status; install the Chaos Mesh add-on")
        return stored

    def set_finalizer(self, obj: Obj, *, is_wanted: bool) -> Obj:
        """Add or remove the finalizer that makes a deletion wait for the recovery."""
        if (FINALIZER in finalizers_of(obj)) == is_wanted:
            return obj
        others = [name for name in finalizers_of(obj) if name != FINALIZER]
        finalizers = [*others, FINALIZER] if is_wanted else others
        return self.write("update", obj | {"metadata": obj["metadata"] | {"finalizers": finalizers}})
