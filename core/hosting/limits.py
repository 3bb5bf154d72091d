"""The largest request body that each route of the dashboard accepts. docs/reference/limits.md lists them."""

from collections.abc import Mapping
from dataclasses import dataclass

from django.conf import settings

from core.lib.language import marked, tr
from core.simulator.engine.history.clusterfile.reading import PLAIN_MAX
from core.teaching.labs.authoring.uploads import PACKED_MAX
from core.terminal.kits.folders import ZIP_MAX
from core.web.common import api_paths as api
from core.web.reports import forms as resilience

KIB, MIB = 1 << 10, 1 << 20
FORM_OVERHEAD = 64 * KIB  # for the boundaries and other fields of a multipart form around a file
UPLOADS_MAX = 1024 * MIB  # of all bodies above the anonymous limit that one process holds at a time


@dataclass(frozen=True, slots=True)
class BodyLimit:
    """`message` names `size`. A body may exceed it by `overhead`; the route then checks the file itself."""

    size: int
    message: str
    overhead: int = 0

    def explain(self) -> str:
        """The refusal in the visitor's language."""
        return tr(self.message, limit=f"{self.size // MIB} MiB" if self.size % MIB == 0 else f"{self.size // KIB} KiB")


ANONYMOUS = BodyLimit(16 * KIB, marked("the request is too large: without a login, the limit is {limit}"))
DEFAULT = BodyLimit(1 * MIB, marked("the request is too large: the limit is {limit}"))
MANIFEST = BodyLimit(
    settings.DATA_UPLOAD_MAX_MEMORY_SIZE, marked("the manifest is too large: the editor can send at most {limit}")
)
LAB_ZIP = BodyLimit(PACKED_MAX, marked("the zip is too large: the limit is {limit}"), FORM_OVERHEAD)
KIT_ZIP = BodyLimit(ZIP_MAX, LAB_ZIP.message, FORM_OVERHEAD)
ROSTER = BodyLimit(2 * MIB, DEFAULT.message)  # the preview sends the largest roster file back in Base64
CLUSTER_FILE = BodyLimit(PLAIN_MAX, marked("the cluster file is too large: the limit is {limit}"), FORM_OVERHEAD)
REPORT_FILES = BodyLimit(resilience.UPLOAD_MAX, resilience.TOO_LARGE, FORM_OVERHEAD)

ROUTES: Mapping[str, BodyLimit] = {
    **dict.fromkeys(("check", "do-apply", "do-save"), MANIFEST),
    **dict.fromkeys(("open-file", api.FILE), CLUSTER_FILE),
    **dict.fromkeys(("resilience-start", "report-start"), REPORT_FILES),
    "own-labs": LAB_ZIP,
    "class-kit": KIT_ZIP,
    "import-roster": ROSTER,
}
"""By route name. Every other route has DEFAULT."""
