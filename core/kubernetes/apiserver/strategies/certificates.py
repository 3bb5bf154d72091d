"""The strategy for CertificateSigningRequests: the server records the requester, and the spec is immutable.

Reference: kubernetes `pkg/registry/certificates/certificates/strategy.go`.
"""

from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.strategies.base import Strategy
from core.lib.kube.objects import Obj
from core.lib.kube.times import timestamp

AUTHOR = ("username", "uid", "groups", "extra")


class SigningRequestStrategy(Strategy):
    """Ensures that a CertificateSigningRequest names its real requester, and that its spec never changes."""

    def prepare_create(self, obj: Obj, batch: Batch) -> None:
        """Set the requester in the spec to the authenticated user, replacing what the client sent."""
        super().prepare_create(obj, batch)
        spec = {name: value for name, value in (obj.get("spec") or {}).items() if name not in AUTHOR}
        obj["spec"] = spec | batch.trace.request.user.info

    def prepare_update(self, new: Obj, old: Obj, batch: Batch) -> None:
        """Keep the stored spec and status, so that only the metadata changes."""
        super().prepare_update(new, old, batch)
        new["spec"] = old["spec"]

    def prepare_status(self, new: Obj, old: Obj, batch: Batch) -> None:
        """Prepare a status update, and fill in the timestamps that its conditions omit."""
        super().prepare_status(new, old, batch)
        known = {entry["type"]: entry for entry in (old.get("status") or {}).get("conditions") or ()}
        moment = timestamp(batch.now)
        for entry in (new.get("status") or {}).get("conditions") or ():
            if not entry.get("lastUpdateTime"):
                entry["lastUpdateTime"] = moment
            if not entry.get("lastTransitionTime"):
                before = known.get(entry.get("type"), {})
                is_same = before.get("status") == entry.get("status")
                entry["lastTransitionTime"] = before.get("lastTransitionTime", moment) if is_same else moment
