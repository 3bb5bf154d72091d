"""The base class of admission plugins, and the request attributes that they receive."""

from dataclasses import dataclass, field
from typing import ClassVar

from core.kubernetes.apiserver.admission.reinvocation import Reinvocation
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.kube.errors import Forbidden
from core.lib.kube.objects import Obj
from core.lib.kube.requests import User
from core.lib.kube.resources import Resource

CONNECT = "connect"
CONNECT_MUTATION = "cluster-viz: changing the options of a CONNECT request is not simulated"


@dataclass(slots=True)
class Attempt:
    """A write under admission, like `admission.Attributes`. `obj` is the new object (None for a delete), `old` the
    stored one.

    reinvocations   by plugin name; a mutating policy or webhook that changes the object asks there for a second pass
    """

    verb: str  # create, update (patches are updates too), delete, connect
    row: Resource
    subresource: str
    namespace: str
    name: str
    user: User
    obj: Obj | None
    old: Obj | None = None
    is_dry_run: bool = False
    reinvocations: dict[str, Reinvocation] = field(default_factory=dict)
    is_mutated: bool = False  # by a policy or a webhook

    def forbidden(self, why: str) -> Forbidden:
        """Return the standard Forbidden error for this object, with the reason `why`."""
        row = self.row
        name = self.name or (self.obj or {}).get("metadata", {}).get("generateName")
        details = ({"name": name} if name else {}) | ({"group": row.group} if row.group else {})
        return Forbidden(
            f'{row.name} "{name or "Unknown"}" is forbidden: {why}', details=details | {"kind": row.plural}
        )


class Plugin:
    """An admission plugin. Override `mutate`, `validate` or both; `handles` selects the writes that they see."""

    name: ClassVar[str]
    resources: ClassVar[frozenset[str] | None] = None
    """The resources it looks at, as kubectl names them; None: all."""
    verbs: ClassVar[frozenset[str]] = frozenset({"create"})
    subresources: ClassVar[frozenset[str]] = frozenset({""})
    configured_by: ClassVar[str] = ""
    """The resource without whose objects it admits everything. It is not called while the cluster has none."""
    on_by_default: ClassVar[bool] = True
    is_built_in: ClassVar[bool] = False
    """Whether kube-apiserver does this outside its admission plugins, so that it cannot be disabled."""
    needs_file: ClassVar[bool] = False
    """Whether it needs `--admission-control-config-file`, and so the kubeadm layout."""
    writes_trace: ClassVar[bool] = False
    """Whether it adds its own lines to the trace (`verdicts.py`), and so none where nothing is configured."""

    @classmethod
    def handles(cls, resource: str, subresource: str, verb: str) -> bool:
        """Return whether the plugin applies to this resource, subresource and verb. The result is cached."""
        return (
            (cls.resources is None or resource in cls.resources)
            and subresource in cls.subresources
            and verb in cls.verbs
        )

    def mutate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Change `attempt.obj` in place, and return a note for the trace, or None. Raise ApiError to reject the request."""
        return None

    def validate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Check the request, and return a note for the trace, or None. Raise ApiError to reject the request."""
        return None


PODS = frozenset({"pods"})
