"""Changes the cluster of a drill as an instructor."""

from core.lib.kube.requests import ADMIN, BY_INSTRUCTOR, Request
from core.models import LabRun
from core.simulator.engine.clock import ManualClock
from tests.support.world import World


def world_of(run):
    LabRun.objects.update(has_teacher_faults=True)
    world = World.__new__(World)
    world._live_in(run.cluster, ManualClock(run.cluster.clock_base))
    return world


def send(world, *words, **more):
    (response,) = world.host.server.execute([Request(*words, user=ADMIN, cause=BY_INSTRUCTOR, **more)])
    assert isinstance(response, dict)
