"""What a controller made of an object."""

from collections.abc import Iterator

from core.analysis.why.view import View
from core.lib.kube.objects import Obj, controller_of, key_of


def controlled_by(view: View, resource: str, owner: Obj) -> Iterator[Obj]:
    """The objects of `resource` that `owner` controls."""
    uid = owner["metadata"].get("uid")
    for obj in view.objects.all(resource, key_of(owner).namespace):
        if (reference := controller_of(obj)) and reference["uid"] == uid:
            yield obj
