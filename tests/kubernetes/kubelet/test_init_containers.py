"""Code that walks the containers of a pod includes its init containers or its sidecars where Kubernetes does."""

import pytest

from core.kubernetes.controllers.batch.job.jobpods import finish_time
from core.kubernetes.controllers.network.endpointutil import target_port
from core.kubernetes.controllers.pods.podstate import restarts_of
from core.kubernetes.kubelet.eviction.oom import oom_score_adjust
from core.lib.kube.errors import ApiError
from core.lib.kube.pods import host_ports
from tests.support.kubernetes.kubelet.pods import make_pod
from tests.support.world import World

pytestmark = pytest.mark.quick

SIDECAR = {"name": "s", "image": "nginx", "restartPolicy": "Always"}
INIT = {"name": "i", "image": "busybox"}
MEMORY = {"requests": {"memory": "1Gi"}}


def test_ports_of_sidecars_count_and_those_of_other_init_containers_do_not():
    inits = [
        INIT | {"ports": [{"name": "setup", "containerPort": 1, "hostPort": 1}]},
        SIDECAR | {"ports": [{"name": "proxy", "containerPort": 2, "hostPort": 2}]},
    ]
    pod = make_pod(inits=inits)
    assert [target_port({"port": 80, "targetPort": name}, pod) for name in ("setup", "proxy")] == [None, 2]
    assert host_ports(pod["spec"]) == [("0.0.0.0", "TCP", 2)]


def test_the_restarts_and_the_end_of_a_sidecar_count():
    def ended(name, restarts, time):
        return [{"name": name, "restartCount": restarts, "state": {"terminated": {"finishedAt": time}}}]

    status = {"containerStatuses": ended("c", 1, "1970-01-01T00:00:05Z")}
    status["initContainerStatuses"] = ended("s", 7, "1970-01-01T00:00:09Z")
    pod = make_pod(inits=[SIDECAR]) | {"status": status}
    assert (restarts_of(pod), finish_time(pod)) == ((1, 7), 9)


def test_the_oom_killer_scores_sidecars_and_ephemeral_containers():
    pod = make_pod(inits=[SIDECAR | {"resources": MEMORY}])
    assert [oom_score_adjust(pod, name, 4 << 30) for name in ("s", "debugger")] == [750, 999]


@pytest.mark.django_db
def test_admission_covers_init_containers():
    world, meta = World(workers=0, newborn=True), {"name": "q", "namespace": "default"}
    world.create("resourcequotas", {"metadata": meta, "spec": {"hard": {"requests.memory": "9Gi"}}})
    with pytest.raises(ApiError, match=r"must specify requests\.memory for: i,s$"):
        world.create("pods", make_pod(inits=[SIDECAR, INIT], resources=MEMORY))
    world.create("pods", make_pod("pod-level", inits=[INIT], spec={"resources": MEMORY}))
    limits = [{"type": "Container", "defaultRequest": {"memory": "1Mi"}}]
    world.create("limitranges", {"metadata": meta, "spec": {"limits": limits}})
    assert world.create("pods", make_pod(inits=[INIT]))["metadata"]["annotations"]["kubernetes.io/limit-ranger"] == (
        "LimitRanger plugin set: memory request for container c; memory request for init container i"
    )
