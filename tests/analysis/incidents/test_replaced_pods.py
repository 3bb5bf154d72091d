"""A workload that waits for its only Pod to terminate is progressing, not failing."""

import pytest

from core.analysis.incidents.detection import failing
from core.lib.kube.objects import key_of
from tests.support.analysis.gaps import inject, workload
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("kind", ["StatefulSet", "DaemonSet"])
def test_a_pod_in_its_grace_period_is_no_failure_of_its_workload(kind):
    world, slow = World(members=1, workers=1), workload(kind, "slow")
    container = {"name": "main", "image": "busybox:1.36", "command": ["sleep", "1d"]}
    slow["spec"]["template"]["spec"] = {"containers": [container], "terminationGracePeriodSeconds": 120}
    world.create(f"{kind.lower()}s.apps", slow)
    world.run(100)
    inject(world, "kill cloud-controller-manager")
    (pod,) = world.all("pods", "default")
    world.api("delete", "pods", *key_of(pod))
    for seconds in (1, 80):
        world.run(seconds)
        assert [problem.name for problem in failing(moment_of(world))] == ["cloud-controller-manager"]
