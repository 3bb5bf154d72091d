"""A change that a check does not accept, unless the exercise itself makes it."""

from typing import NamedTuple

from core.lib.kube.objects import Obj

STATUS, DESCRIPTIONS, IMAGES, ANNOTATIONS, MUTATION = "status", "descriptions", "images", "annotations", "mutation"
ADOPTION = "adoption"
REPLACED = ("ReplicaSet", "StatefulSet", "DaemonSet")  # the owners that replace a deleted Pod


class Write(NamedTuple):
    """Replaces a stored object. Without `old` it creates one, and without `new` it deletes one."""

    resource: str
    old: Obj | None
    new: Obj | None


class Override(NamedTuple):
    """`subject` is the same in every run of one variant, and `sentence` is what the learner reads.

    A change that cannot be undone `is_violation`, and fails the check.
    """

    category: str
    subject: str
    sentence: str = ""
    undo: Write | None = None
    is_violation: bool = False

    @property
    def key(self) -> str:
        """Names this change among the exemptions, as `category` names all of its kind."""
        return f"{self.category}: {self.subject}"
