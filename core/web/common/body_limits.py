"""Limits on the size of a request body. A route's policy names one, and docs/reference/limits.md lists them."""

from dataclasses import dataclass

from django.conf import settings

from core.lib.language import marked, tr
from core.simulator.engine.history.clusterfile.reading import PLAIN_MAX

KIB, MIB = 1 << 10, 1 << 20
FORM_OVERHEAD = 64 * KIB  # for the boundaries and other fields of a multipart form around a file
APPLICATION_MAX = 64 * MIB  # of the files of an import, among which a zip can have a whole repository
UPLOADS_MAX = 1024 * MIB  # of all bodies above the anonymous limit that one host holds at a time


@dataclass(frozen=True, slots=True)
class BodyLimit:
    """`message` names `size`. A body may exceed it by `overhead`; the route then checks the file itself.

    A body of up to `in_memory` bytes never goes to a temporary file, because it can have the values of Secrets.
    """

    size: int
    message: str
    overhead: int = 0
    in_memory: int = 0

    def allows(self, size: int) -> bool:
        """Whether a body can have this many bytes."""
        return size <= self.size + self.overhead

    def explain(self) -> str:
        """The refusal in the visitor's language."""
        return tr(self.message, limit=f"{self.size // MIB} MiB" if self.size % MIB == 0 else f"{self.size // KIB} KiB")


ANONYMOUS = BodyLimit(16 * KIB, marked("the request is too large: without a login, the limit is {limit}"))
DEFAULT = BodyLimit(1 * MIB, marked("the request is too large: the limit is {limit}"))
MANIFEST = BodyLimit(
    settings.DATA_UPLOAD_MAX_MEMORY_SIZE, marked("the manifest is too large: the editor can send at most {limit}")
)
CLUSTER_FILE = BodyLimit(PLAIN_MAX, marked("the cluster file is too large: the limit is {limit}"), FORM_OVERHEAD)
ZIP_TOO_LARGE = marked("the zip is too large: the limit is {limit}")
