"""Requests for certificates: who asks is written down by the server, and what is asked never changes.

Reference: kubernetes `pkg/registry/certificates/certificates/strategy.go`.
"""

from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.strategies.base import Strategy
from core.lib.kube.objects import Obj
from core.lib.kube.times import timestamp

AUTHOR = ("username", "uid", "groups", "extra")


class SigningRequestStrategy(Strategy):
    """A request is only worth something if nobody can put another's name under it."""

    def prepare_create(self, obj: Obj, batch: Batch) -> None:
        """Signed by whoever sends it, whatever the client wrote there."""
        super().prepare_create(obj, batch)
        spec = {name: value for name, value in (obj.get("spec") or {}).items() if name not in AUTHOR}
        obj["spec"] = spec | batch.trace.request.user.info

    def prepare_update(self, new: Obj, old: Obj, batch: Batch) -> None:
        """Only the metadata can be changed."""
        super().prepare_update(new, old, batch)
        new["spec"] = old["spec"]

    def prepare_status(self, new: Obj, old: Obj, batch: Batch) -> None:
        """A decision is dated, if its author did not do it."""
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
