"""Creates a running cluster from manifests. The values of their Secrets never leave the calling process."""

from collections.abc import Callable

from django.urls import reverse

from core.analysis.resilience.manifests import Manifests
from core.journal.events import Continued
from core.lib.language import noted
from core.models import Cluster
from core.simulator.engine.history import forks
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.engine.lifecycle.shape import TAKEN, BadCluster, check_name
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobDied, JobFailed, Requester
from core.teaching.applications.secret_values import without_secret_values
from core.teaching.applications.setup import TOO_COSTLY, run_import
from core.teaching.links.setup import JOB, begin_with_free_name, start_time
from core.teaching.scripts.virtual_cluster import ScriptFailed

NAME = "application"
HOW = "import"  # of `Continued`

READING = noted("Reading the manifests")
STORING = noted("Storing the cluster")


def open_application(
    manifests: Manifests, *, name: str = "", requester: Requester, on_progress: Callable[[str], None] | None = None
) -> Cluster:
    """Create and start the cluster. If that fails, none remains. Raises BadInput, BadCluster.

    `on_progress` gets sentences in English, for `translate_noted`.
    """
    report = on_progress or (lambda _: None)
    if name:
        check_name(name)
        if Cluster.objects.filter(name=name).exists():
            raise BadCluster(TAKEN.format(name=name))
    report(READING)
    start = start_time()
    state = _run_job(without_secret_values(manifests, start), start, requester, report)
    report(STORING)
    return forks.begin(state, name, Continued(HOW, name)) if name else begin_with_free_name(state, NAME, HOW)


def page_of(cluster: Cluster) -> str:
    """Return the address of the Application view of an imported cluster. It shows all namespaces."""
    return f"{reverse('stage', args=[cluster.name])}?level=application"


def _run_job(manifests: Manifests, start: float, requester: Requester, report: Callable[[str], None]) -> Checkpoint:
    result = None
    try:
        for result in JobClient(JOB, requester).results(lambda: (run_import, manifests, start)):
            if isinstance(result, str):
                report(result)
    except JobDied:
        raise BadCluster(TOO_COSTLY) from None
    except JobFailed as error:
        raise BadCluster(str(error)) from None
    if isinstance(result, ScriptFailed):
        raise BadCluster(str(result))
    if isinstance(result, Exception):
        raise result
    assert isinstance(result, Checkpoint)
    return result
