"""What a plugin is given, and what it is."""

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
    """One write on its way. `obj` is the object as it would be stored (None: deleted), `old` the one that is there.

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
        """The refusal, in the words every plugin uses."""
        row = self.row
        name = self.name or (self.obj or {}).get("metadata", {}).get("generateName")
        details = ({"name": name} if name else {}) | ({"group": row.group} if row.group else {})
        return Forbidden(
            f'{row.name} "{name or "Unknown"}" is forbidden: {why}', details=details | {"kind": row.plural}
        )


class Plugin:
    """Override `mutate` or `validate` or both; `handles` says for which writes they are called."""

    name: ClassVar[str]
    resources: ClassVar[frozenset[str] | None] = None
    """The resources it looks at, as kubectl names them; None: all."""
    verbs: ClassVar[frozenset[str]] = frozenset({"create"})
    subresources: ClassVar[frozenset[str]] = frozenset({""})
    configured_by: ClassVar[str] = ""
    """The resource without whose objects it admits everything. It is not called while the cluster has none."""
    on_by_default: ClassVar[bool] = True
    is_built_in: ClassVar[bool] = False
    """Whether a real API server does the same without a plugin, so that nobody can do without it."""
    needs_file: ClassVar[bool] = False
    """Whether it needs `--admission-control-config-file`, and so the kubeadm layout."""
    writes_trace: ClassVar[bool] = False
    """Whether it adds its own lines to the trace (`verdicts.py`), and so none where nothing is configured."""

    @classmethod
    def handles(cls, resource: str, subresource: str, verb: str) -> bool:
        """Asked once for each kind of request, not for each request."""
        return (
            (cls.resources is None or resource in cls.resources)
            and subresource in cls.subresources
            and verb in cls.verbs
        )

    def mutate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Change `attempt.obj`; answers what was done, None for nothing. Raises ApiError to refuse."""
        return None

    def validate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Refuse by raising an ApiError; may answer a remark."""
        return None


PODS = frozenset({"pods"})
