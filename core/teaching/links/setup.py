"""Creates the cluster of a description. A script runs as a job, in virtual time and within limits.

The job has its own database and an empty workstation, so a script reaches no other cluster and no saved file.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from math import inf

from core.journal.events import Continued
from core.kubernetes.scheduler.placement import placing
from core.lib.kube.errors import ApiError
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj
from core.lib.language import noted
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import forks
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, take
from core.simulator.engine.lifecycle.shape import BadCluster
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobDied, JobFailed, Requester
from core.simulator.jobs.work import MeteredDriver, metered
from core.teaching.drills.jobs import LEAD
from core.teaching.drills.setup import NODES_READY
from core.teaching.expressions.cel_context import mark
from core.teaching.history_scripts.capture import phase_of
from core.teaching.links.description import Description
from core.teaching.links.limits import ScriptLimits
from core.teaching.scripts import jobs
from core.teaching.scripts.settling import SETTLE_MAX, is_settled
from core.teaching.scripts.virtual_cluster import POLL, ScriptFailed, VirtualCluster
from core.terminal.kubectl.manifest.resources import requests_for
from core.web.dashboard import gallery

NAME = "link"
JOB = "link"
SCRIPT_MINUTES = 30  # of cluster time
WORK_MAX = 400_000  # units of `core.simulator.jobs.work`

EXPORTED = noted(
    "{object} has a resourceVersion, so it was exported from a cluster. "
    "To run an export, paste it into “Open your application” on the home page."
)
TOO_LONG = noted("the script was stopped, because it did not end within {most} minutes of cluster time")
TOO_COSTLY = noted("the script was stopped, because it and its cluster took too much processor time or memory")


class LimitedDriver(MeteredDriver):
    """Checks the `limits` in each round, before a controller can act on the latest writes. Raises ScriptFailed."""

    limits: ScriptLimits | None = None

    def _run_processes(self, deadline: float | None) -> None:
        try:
            if self.limits:
                self.limits.check()
        except BadCluster as error:
            raise ScriptFailed(str(error)) from None
        super()._run_processes(deadline)


class LimitedCluster(VirtualCluster):
    """Its time ends at `deadline`."""

    driver_class = LimitedDriver
    driver: LimitedDriver
    deadline = inf

    def run(self, seconds: float) -> None:
        """Let virtual time pass. Raises ScriptFailed."""
        if self.now() + seconds > self.deadline:
            raise ScriptFailed(TOO_LONG.format(most=SCRIPT_MINUTES))
        super().run(seconds)


def create_cluster(description: Description, requester: Requester) -> Cluster:
    """Create and start the cluster. If that fails, none remains. Raises BadCluster."""
    _refuse_export(description.beginning.objects)
    kinds = {obj["kind"] for obj in description.beginning.objects}
    waits_for_account = {"Namespace", "Pod"} <= kinds  # a Pod is rejected until its Namespace has a ServiceAccount
    if not (description.script.commands or description.placement or waits_for_account):  # you see the Pods start
        return gallery.begin_with_free_name(description.beginning, NAME, description.seed)
    try:
        with jobs.using(JobClient(JOB, requester)):
            state, _ = jobs.call(metered, WORK_MAX, set_up, description, start_time())
    except JobDied:
        state = None
    except JobFailed as error:
        raise BadCluster(str(error)) from None
    if state is None:
        raise BadCluster(TOO_COSTLY)
    return begin_with_free_name(state, NAME, "link")


def _refuse_export(objects: tuple[Obj, ...]) -> None:
    """A link creates its objects as they are written. Only an import removes the state of another cluster."""
    for obj in objects:
        if obj["metadata"].get("resourceVersion"):
            raise BadCluster(EXPORTED.format(object=gallery.title_of(obj)))


def start_time() -> float:
    """Return the virtual time at which a cluster starts, so that its set-up ends near the present."""
    return WallClock().wall() // 60 * 60 - LEAD


def begin_with_free_name(state: Checkpoint, prefix: str, how: str) -> Cluster:
    """Store and start the cluster of a job. `how` is that of `Continued`. Raises BadCluster."""
    name = gallery.free_name(prefix)
    with suppress(BadCluster):  # another request can have taken the name
        return forks.begin(state, name, Continued(how, name))
    name = gallery.free_name(prefix)
    return forks.begin(state, name, Continued(how, name))


def set_up(description: Description, start: float) -> Checkpoint:
    """In a job: return the cluster after the script, with the history that explains it. Raises ScriptFailed."""
    with before_script(description, start, _refuse) as cluster:
        cluster.play(description.script)
        cluster.save()
        return take(cluster.cluster, now=cluster.now())


def _refuse(obj: Obj, error: ApiError) -> None:
    raise ScriptFailed(gallery.rejection(obj, error))


@contextmanager
def before_script(
    description: Description, start: float, on_rejection: Callable[[Obj, ApiError], None]
) -> Iterator[LimitedCluster]:
    """Provide the cluster once its objects have started. Raises ScriptFailed."""
    with (
        placing(description.placement),
        LimitedCluster.create(description.beginning, description.seed, start) as cluster,
    ):
        cluster.run(NODES_READY)
        limits = ScriptLimits(cluster.host.server.cache, len(description.beginning.worker_names()))
        create_objects(cluster, description.beginning.objects, on_rejection)
        settle(cluster)
        cluster.deadline = cluster.now() + 60 * SCRIPT_MINUTES
        cluster.driver.limits = limits
        yield cluster


def settle(cluster: VirtualCluster) -> None:
    """Run until the objects have started or are visibly stuck."""
    since, end = mark(cluster.look()), cluster.now() + SETTLE_MAX
    while cluster.now() < end and not is_settled(cluster.look(), since):
        cluster.run(POLL)


def create_objects(
    cluster: VirtualCluster, objects: tuple[Obj, ...], on_rejection: Callable[[Obj, ApiError], None]
) -> None:
    """Workloads come last, so that their Pods find what they refer to."""
    phases = group_by(zip(objects, requests_for(objects), strict=True), lambda pair: phase_of(pair[0]))
    for _, pairs in sorted(phases.items()):
        responses = cluster.host.transport.execute([request for _, request in pairs])
        for (obj, _), response in zip(pairs, responses, strict=True):
            if isinstance(response, ApiError):
                on_rejection(obj, response)
        cluster.run(POLL)
