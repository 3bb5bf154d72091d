"""Work that no loop has to do is no gap, and a gap names only the Pods that it concerns."""

from dataclasses import replace

import pytest

from core.analysis.gaps import ReplicaCounts, gaps_of, replica_counts
from core.kubernetes.controllers.nodes.nodelifecycle import GRACE
from tests.support.analysis.gaps import AGENT, gaps_now, inject, job, line_of, pod_of, varied_world, workload
from tests.support.analysis.why.asked import asked
from tests.support.builders import make_pod
from tests.support.kubernetes.controllers.stage import deployment, service
from tests.support.web.dashboard.demo import moment_of

pytestmark = pytest.mark.django_db


def lines(world):
    return list(map(line_of, gaps_now(world)))


def test_a_terminating_namespace_needs_no_new_pods():
    world = varied_world()
    world.create("namespaces", {"metadata": {"name": "old"}})
    world.run(1)
    web, kept = deployment(replicas=2), make_pod("kept").obj()
    web["metadata"]["namespace"] = kept["metadata"]["namespace"] = "old"
    kept["metadata"]["finalizers"] = ["example.com/keep"]
    world.create("deployments.apps", web)
    world.create("pods", kept)
    world.run(10)
    world.api("delete", "namespaces", "", "old")
    world.run(60)
    assert world.all("deployments.apps", "old")
    assert lines(world) == []


def test_a_failed_index_needs_no_new_pod():
    world = varied_world()
    indexed = job("parts", 1, completionMode="Indexed", completions=2, parallelism=2, backoffLimitPerIndex=0)
    script = '[ "$JOB_COMPLETION_INDEX" = 1 ] && sleep 3600'
    indexed["spec"]["template"]["spec"]["containers"][0]["command"] = ["sh", "-c", script]
    world.create("jobs.batch", indexed)
    world.run(30)
    status = world.get("jobs.batch", "default", "parts")["status"]
    assert (status["failedIndexes"], status["active"]) == ("0", 1)
    assert lines(world) == []


def test_a_clock_that_runs_ahead_of_the_components_misses_no_heartbeat():
    view = moment_of(varied_world())
    assert gaps_of(replace(view, now=view.now + 2 * GRACE)) == []


def test_a_heartbeat_that_only_one_running_kubelet_misses_is_a_gap():
    world = varied_world()
    inject(world, "kill controller-manager", "lose node/worker-1 100%")
    world.run(2 * GRACE)
    assert lines(world) == ["node@worker-1 worker-1: no heartbeat, but not marked as unreachable"]


def test_a_stale_rule_does_not_name_another_pod_on_the_nodes_network():
    world = varied_world()
    for name in ("exporter", "logger"):
        daemons = workload("DaemonSet", name)
        pod = daemons["spec"]["template"]["spec"]
        pod["hostNetwork"] = True
        pod["containers"] = [{"name": "main", "image": "busybox:1.36", "command": ["sleep", "1d"]}]
        pod["terminationGracePeriodSeconds"] = 1
        world.create("daemonsets.apps", daemons)
    world.create("services", service("exporter", {"app": "exporter"}))
    world.run(10)
    address = world.get("pods", "default", pod_of(world, "exporter"))["status"]["podIP"]
    inject(world, "kill kube-proxy/worker-1")
    world.api("delete", "daemonsets.apps", "default", "exporter")
    world.run(10)
    assert lines(world) == ["kube-proxy@worker-1 exporter: rules lead to 2 deleted Pods"]
    assert address in gaps_now(world)[0].stale


def test_a_daemon_pod_on_the_wrong_node_still_has_the_current_template():
    world = varied_world()
    inject(world, "kill controller-manager")
    world.patch("nodes", "", "worker-1", {"spec": {"taints": [{"key": "team", "effect": "NoExecute"}]}})
    view = moment_of(world)
    assert replica_counts(view, view.find(AGENT[0], "default", AGENT[1])) == ReplicaCounts(1, 2, 2, 2)
    text = asked(view, "object/daemonsets.apps/default/agent")[0]
    assert text.startswith("Why does it have too many Pods? [holds] It should have 1 Pod, but has 2."), text
