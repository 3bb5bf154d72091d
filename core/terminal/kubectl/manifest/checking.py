"""Validates a manifest against the schema while the user types, without an API request or a journal event.

Name conflicts, quotas and rules that span several fields need the API server. A dry run checks those.
"""

from core.lib.apimachinery.schema import conform
from core.lib.kube.errors import BadRequest
from core.lib.kube.objects import clone
from core.lib.kube.registry import BUILT_IN, Registry
from core.terminal.kubectl.manifest.documents import Document, InvalidManifest, LineError, read
from core.terminal.kubectl.manifest.errors import line_errors, unknown


def check(text: str, registry: Registry = BUILT_IN) -> list[LineError]:
    """In the order of the text."""
    try:
        documents = read(text, registry)
    except InvalidManifest as error:
        return error.faults
    return sorted(fault for document in documents if not document.is_declared for fault in schema_errors(document))


def schema_errors(document: Document) -> list[LineError]:
    """Report unknown fields, or the first field whose value has the wrong type."""
    try:
        paths = conform(document.row, clone(document.obj))
    except BadRequest as error:
        return line_errors(document, error)
    return [unknown(document, path) for path in paths]
