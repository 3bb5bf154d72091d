"""Helpers to drive a stored cluster and compare it before and after."""

import io

from core.kubernetes.kubelet.serving import container_id, read_log
from core.lib.kube.podlogs import LogOptions
from core.models import Cluster, Failure
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.history import forks
from core.simulator.engine.nodes.disks import load_disk
from tests.support.machine import ROOT
from tests.support.world import World

FIXTURES = ROOT / "tests/e2e/upgrade/fixtures"


def resume(name):
    """Continue a paused cluster in virtual time."""
    cluster = Cluster.objects.get(name=name)
    world = World.__new__(World)
    world._live_in(cluster, ManualClock(cluster.clock_base))
    return world


def run(world, seconds):
    """Drive the cluster, check that no control loop failed, and pause it there."""
    world.run(seconds)
    assert list(Failure.objects.filter(cluster=world.cluster).values_list("loop", "error")) == []
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True)
    world.cluster.refresh_from_db()


def reimport(world, name):
    """Export the cluster, import the file, and continue the copy."""
    forks.unpack(io.BytesIO(forks.pack(world.cluster)), name)
    return resume(name)


def containers(world, *, without=()):
    """Return the ID and the restart count of each started container, by pod and container name."""
    return {
        (pod["metadata"]["name"], status["name"]): (status.get("containerID"), status["restartCount"])
        for pod in world.all("pods")
        if not pod["metadata"]["name"].startswith(without)
        for group in ("initContainerStatuses", "containerStatuses")
        for status in pod["status"].get(group, ())
        if status.get("containerID") or status["restartCount"]
    }


def names(world, resource):
    return sorted(obj["metadata"]["name"] for obj in world.all(resource, "default"))


def log(world, name, container=None):
    """Return the lines that a container has printed."""
    pod = world.get("pods", "default", name)
    disk = load_disk(world.cluster.pk, pod["spec"]["nodeName"])
    identifier = container_id(pod, container or pod["spec"]["containers"][0]["name"])
    return read_log(disk, identifier, LogOptions(), world.now).text.splitlines()
