"""Five students with open dashboards replace the ten Pods of a Deployment, on a scripted clock."""

from bench.database_meter import DatabaseMeter
from bench.manifests import deployment
from bench.scripted_worker import TICK, ScriptedWorker
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ADMIN, Request
from core.models import Cluster
from core.simulator.engine.creation import clusters
from core.simulator.engine.lifecycle.servers import server_of
from core.web.dashboard.feed import pacing
from core.web.dashboard.feed.reader import FeedReader

STUDENTS, PODS = 5, 10
START = 1_800_000_000.0
ROLLOUT_SECONDS = 10
SLOWDOWN = pacing.slowdown(100)  # the feed polls as rarely as in a class of 100


class ScriptedStudent:
    def __init__(self, number: int, worker: ScriptedWorker) -> None:
        self.cluster = clusters.create(f"student-{number}", seed=number, has_kubeconfig=False)
        Cluster.objects.filter(pk=self.cluster.pk).update(guest=True, watched_until=START + 3600)
        self.server = server_of(self.cluster.pk)
        self.feed = FeedReader(self.server, worker.wall)

    def request(self, verb: str, body: Obj | None = None) -> Obj:
        name = "" if verb == "create" else "bench"
        (response,) = self.server.execute([Request(verb, "deployments.apps", "default", name, body=body, user=ADMIN)])
        if isinstance(response, ApiError):
            raise response
        return response

    def check_rollout(self) -> None:
        found = self.request("get")
        status = found["status"]
        assert status["observedGeneration"] == found["metadata"]["generation"], status
        assert status["replicas"] == status["updatedReplicas"] == status["readyReplicas"] == PODS, status


def measure(rounds: int) -> dict[str, float]:
    """Return the figures for one rollout, as the mean of `rounds` for each student."""
    worker, meter = ScriptedWorker(START), DatabaseMeter()
    with worker.installed():
        students = [ScriptedStudent(number, worker) for number in range(STUDENTS)]
        _run(worker, students)
        for student in students:
            student.request("create", deployment(PODS))
        _run(worker, students)
        drives, revisions = worker.drives, _revisions()
        for number in range(rounds):
            with meter.measuring():
                for student in students:
                    student.request("update", deployment(PODS, env=[{"name": "ROUND", "value": str(number)}]))
                _run(worker, students)
            for student in students:
                student.check_rollout()
    rollouts = rounds * STUDENTS
    return {
        "rollout_drives": (worker.drives - drives) / rollouts,
        "rollout_statements": meter.statements / rollouts,
        "rollout_commits": meter.commits / rollouts,
        "rollout_revisions": (_revisions() - revisions) / rollouts,
        "rollout_cpu_ms": 1000 * meter.seconds / rollouts,
        "rollout_locked_cpu_percent": 100 * meter.locked_seconds / meter.seconds,
    }


def _run(worker: ScriptedWorker, students: list[ScriptedStudent]) -> None:
    """Let a rollout's time pass. As in a large class, a feed with news is read once a second."""
    for _ in range(round(ROLLOUT_SECONDS / pacing.INTERVAL_MAX)):
        for _ in range(round(pacing.INTERVAL_MAX / TICK)):
            worker.tick()
        for student in students:
            if student.cluster.pk in worker.changed or student.feed.is_poll_due(SLOWDOWN):
                student.feed.read(SLOWDOWN)
        worker.changed.clear()


def _revisions() -> int:
    return sum(Cluster.objects.values_list("revision", flat=True))
