"""The versions of objects that one batch reads."""

from core.kubernetes.apiserver.store.stored import Stored
from core.lib.kube.objects import Obj


class Versions(dict[Stored, Obj]):
    """Parses a version when it is first looked up.

    The watch cache keeps every version that it has parsed for as long as it is in the window. A parsed Pod takes several
    times the memory of its JSON, and the feed never reads a version again after its batch.
    """

    def __missing__(self, stored: Stored) -> Obj:
        obj = self[stored] = stored.peek()
        return obj
