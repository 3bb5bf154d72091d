"""The strategy for custom resources. Reference: apiextensions-apiserver `pkg/registry/customresource`."""

from typing import Any

from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.strategies.base import Strategy
from core.kubernetes.apiserver.strategies.definitions import finish_cleanup
from core.lib.kube.customresources import CustomResource
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request


class CustomStrategy(Strategy):
    """The strategy of a custom resource. Its status is updated separately only if it has the status subresource."""

    unconditional_update = False

    def __init__(self, row: CustomResource) -> None:
        super().__init__(has_generation=True, has_status="status" in row.subresources)
        self.row = row

    def prepare_status(self, new: Obj, old: Obj, batch: Batch) -> None:
        """Take only the status, which the request can also remove."""
        status = {"status": new["status"]} if "status" in new else {}
        new.clear()
        new.update({name: value for name, value in old.items() if name != "status"} | status)
        new["metadata"] = dict(old["metadata"])

    def content(self, obj: Obj) -> Any:
        """Return the fields that increment the generation. They include the status if there is no status subresource."""
        return super().content(obj), None if self.has_status else obj.get("status")

    def settle(self, new: Obj | None, old: Obj | None, batch: Batch, request: Request) -> None:
        """Finish deleting a terminating CustomResourceDefinition when its last object is deleted."""
        if new is None and self.row.is_terminating:
            finish_cleanup(self.row.name, batch, request)
