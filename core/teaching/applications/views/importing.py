"""Runs an import for a request, while its browser asks for the progress (`static/js/job-position.js`).

The views import this module on first use, because it would delay the start.
"""

from collections.abc import Callable
from functools import partial

from django.http import HttpRequest

from core.analysis.resilience.manifests import BadInput, Manifests, read_files
from core.simulator.jobs import positions
from core.teaching.applications import opening
from core.teaching.applications.views.stored_input import unpack
from core.web.common.access.visitor import requester_for, visitor_of
from core.web.common.uploads import BadForm


def import_files(request: HttpRequest, files: dict[str, bytes], name: str = "") -> str:
    """Create the cluster, and return the address of its page. Raises BadForm, BadCluster."""
    return _import(request, partial(read_files, files), name)


def import_stored(request: HttpRequest, packed: bytes, name: str) -> str:
    """Like `import_files`, for the input that a report has kept."""
    return _import(request, partial(unpack, packed), name)


def _import(request: HttpRequest, read: Callable[[], Manifests], name: str) -> str:
    requester = requester_for(visitor_of(request))
    try:
        positions.publish_stage(opening.READING)
        cluster = opening.open_application(read(), name=name, requester=requester, on_progress=positions.publish_stage)
    except BadInput as error:
        raise BadForm(str(error)) from None
    finally:
        positions.publish_stage("")
    return opening.page_of(cluster)
