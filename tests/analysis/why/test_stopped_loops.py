"""While a loop cannot work, an explanation counts what exists, names the part at fault, and promises nothing."""

import re
from dataclasses import replace

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.outlook import of_subject
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.requests import PatchType
from tests.support.analysis.why.asked import asked
from tests.support.builders import make_pod
from tests.support.gaps.cases import (
    DAEMONS,
    DEPLOYMENTS,
    JOBS,
    STATEFUL,
    Change,
    case_of,
    disabled_controller,
    inject,
    play,
    pod_on,
    running_cluster,
    set_controllers,
    workload,
)
from tests.support.kubernetes.controllers.workloads.autoscalers import make_hpa
from tests.support.linux.programs.node.shell import on_node
from tests.support.volumes import CLAIMS, make_claim, make_volume
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db

WEB = "object/deployments.apps/default/web"
NO_MANAGER = "is not being reconciled: the controller manager has been stopped for"
KUBELET_TIMER = r"→ In \d+ s: the kubelet"
NO_RUNTIME = "the container runtime on worker-1 has been stopped for"


def why(world: World, address: str) -> str:
    return asked(moment_of(world), address)[0]


def why_changed(layout: str, outage: str, resource: str, action: str) -> str:
    case = case_of(layout, outage, resource, action)
    return why(play(case), f"object/{resource}/default/{case.change.name}")


def pinned_pod(world: World, **container: object) -> str:
    pod = make_pod("pinned").on("worker-1").image("nginx:1.27").obj()
    pod["spec"]["containers"][0] |= container
    world.create("pods", pod)
    return "pod/default/pinned"


@pytest.mark.parametrize("resource", [DEPLOYMENTS, STATEFUL, DAEMONS])
def test_a_workload_lacks_a_pod_although_its_status_does_not(resource):
    text = why_changed("managed", "kill-controller-manager", resource, "delete-pod")
    assert text.startswith("Why are only 1 of 2 Pods ready?")
    assert "It should have 2 Pods, but has 1. [holds] Its status still reports 2 ready Pods." in text
    assert NO_MANAGER in text


def test_a_job_lacks_a_pod_although_its_status_does_not():
    text = why_changed("managed", "kill-controller-manager", JOBS, "delete-pod")
    assert "It has 1 active Pod, but its status still reports 2." in text
    assert NO_MANAGER in text


@pytest.mark.parametrize("resource", [DEPLOYMENTS, STATEFUL])
def test_a_workload_that_is_not_scaled_down_has_too_many_pods(resource):
    text = why_changed("managed", "kill-controller-manager", resource, "scale-down")
    assert text.startswith("Why does it have too many Pods? [holds] It should have 0 Pods, but has 2.")
    assert NO_MANAGER in text


@pytest.mark.parametrize("resource", [DEPLOYMENTS, STATEFUL, DAEMONS])
def test_a_rollout_that_has_not_begun_is_not_complete(resource):
    text = why_changed("managed", "kill-controller-manager", resource, "new-image")
    assert text.startswith("Why is the rollout not complete? [holds] 2 of its Pods do not have the current template.")
    assert NO_MANAGER in text


def test_a_status_that_lacks_a_ready_pod_is_stale():
    case = case_of("managed", "kill-scheduler", DEPLOYMENTS, "scale-up")
    world = play(case)
    inject(world, ("kill", "controller-manager"), ("restart", "scheduler"))
    world.run(30)
    text = why(world, WEB)
    assert text.startswith("Why is its status stale? [holds] Its status still reports 2 ready Pods.")
    assert NO_MANAGER in text


@pytest.mark.parametrize("outage", ["kill-controller-manager", "kill-scheduler"])
def test_scaling_has_no_progress_deadline(outage):
    text = why_changed("managed", outage, DEPLOYMENTS, "scale-up")
    assert text.startswith("Why are only 2 of 4 Pods ready?")
    assert "ProgressDeadlineExceeded" not in text


def test_only_a_working_controller_reports_the_progress_deadline():
    world = play(case_of("managed", "kill-scheduler", DEPLOYMENTS, "new-image"))
    assert "ProgressDeadlineExceeded" in why(world, WEB)
    inject(world, ("pause", "controller-manager"))
    assert "ProgressDeadlineExceeded" not in why(world, WEB)


def test_a_hidden_controller_manager_is_not_named():
    world = play(case_of("managed", "kill-controller-manager", DEPLOYMENTS, "delete-pod"))
    view = moment_of(world, lambda cluster: ClusterView._now(cluster, {"controller-manager": ""}))
    text = asked(view, WEB)[0]
    assert text == "Why are only 1 of 2 Pods ready? [waits] It should have 2 Pods, but has 1."


@pytest.mark.soak
@pytest.mark.parametrize(
    ("loop", "resource"),
    [
        ("deployment", DEPLOYMENTS),
        ("replicaset", DEPLOYMENTS),
        ("statefulset", STATEFUL),
        ("daemonset", DAEMONS),
        ("job", JOBS),
    ],
)
def test_a_disabled_controller_is_named_with_its_flag(loop, resource):
    text = why_changed("kubeadm", f"disable-{loop}", resource, "create")
    assert "not being reconciled" in text
    assert "disabled" in text
    assert text.endswith(
        f"→ This does not resolve on its own: enable the {loop} controller in the flag --controllers of "
        "kube-controller-manager."
    )


def test_a_deployment_names_the_replica_set_that_is_not_reconciled():
    assert "[fails] Its ReplicaSet web-" in why_changed("kubeadm", "disable-replicaset", DEPLOYMENTS, "scale-up")


@played_once
def with_few_controllers() -> World:
    world = running_cluster("kubeadm")
    set_controllers(world, "deployment,replicaset,job,serviceaccount,nodelifecycle,root-ca-cert-publisher")
    return world


def test_a_disabled_namespace_controller_empties_no_namespace():
    world = with_few_controllers()
    world.create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}})
    world.api("delete", "namespaces", "", "shop")
    assert "Its contents are not being deleted: the namespace controller" in why(world, "object/namespaces/shop")


def test_a_disabled_garbage_collector_removes_no_finalizer():
    world = with_few_controllers()
    world.api("delete", DEPLOYMENTS, "default", "web", options={"propagationPolicy": "Foreground"})
    assert "The garbagecollector controller must remove its finalizer, but" in why(world, WEB)


def test_a_disabled_autoscaler_checks_no_metrics():
    world, resource = with_few_controllers(), "horizontalpodautoscalers.autoscaling"
    text = why(world, f"autoscaler/{key_of(world.create(resource, make_hpa()))}")
    assert "The desired number of replicas is not being calculated" in text
    assert "checks the metrics again" not in text


def test_a_disabled_binder_binds_no_claim():
    world = with_few_controllers()
    world.create("persistentvolumes", make_volume())
    world.create(CLAIMS, make_claim("static", storageClassName=""))
    world.run(20)
    assert "[fails] It is not being bound: the persistentvolume controller" in why(world, "claim/default/static")


def test_a_disabled_attach_detach_controller_attaches_no_volume():
    world = running_cluster("kubeadm")
    disabled_controller("attachdetach").begin(world)
    world.create(CLAIMS, make_claim("data"))
    pod = make_pod("user").image("nginx:1.27").obj()
    pod["spec"]["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
    world.create("pods", pod)
    world.run(20)
    assert "Its volume is not being attached: the attachdetach controller" in why(world, "pod/default/user")


def test_a_disabled_ttl_controller_deletes_no_job():
    world, job = with_few_controllers(), workload(JOBS, "late")
    job["spec"] |= {"activeDeadlineSeconds": 1, "ttlSecondsAfterFinished": 60}
    world.create(JOBS, job)
    world.run(20)
    text = why(world, "object/jobs.batch/default/late")
    assert text.startswith("Why did it fail?")
    assert "→" not in text


def test_a_disabled_eviction_controller_evicts_no_pod():
    world = with_few_controllers()
    inject(world, ("kill", "node/worker-1"))
    world.run(70)
    text = why(world, "node/worker-1")
    assert "Its Pods are not being evicted: that takes a controller, and the taint-eviction controller" in text
    assert "the next Pod is evicted" not in text


def test_a_disabled_node_controller_detects_nothing():
    world = running_cluster("kubeadm")
    disabled_controller("node").begin(world)
    inject(world, ("kill", "node/worker-1"))
    world.run(20)
    text = why(world, "node/worker-1")
    assert "The node controller cannot detect this" in text
    assert "marks it as not ready" not in text


def test_a_node_that_is_back_keeps_its_taint_without_the_controller():
    world = running_cluster("managed")
    inject(world, ("kill", "kubelet/worker-1"))
    world.run(70)
    inject(world, ("kill", "controller-manager"), ("restart", "kubelet/worker-1"))
    world.run(20)
    text = why(world, "node/worker-1")
    assert text.startswith("Why are no new Pods scheduled here?")
    assert "It is ready again, but its taints are not being removed: the controller manager" in text


def test_the_garbage_collector_leaves_the_replica_set_of_a_deleted_deployment():
    world = running_cluster("managed")
    inject(world, ("kill", "controller-manager"))
    world.api("delete", DEPLOYMENTS, "default", "web")
    (replica_set,) = world.all("replicasets.apps", "default")
    text = why(world, f"object/replicasets.apps/{key_of(replica_set)}")
    assert "Its owner web has been deleted. [fails] The garbage collector cannot delete it: the controller" in text


def test_a_deleted_pod_without_a_node_waits_for_the_pod_garbage_collector():
    world = with_few_controllers()
    world.create("pods", make_pod("lost").on("worker-9").obj())
    world.api("delete", "pods", "default", "lost")
    assert "Its node is gone, so the Pod garbage collector must remove it, but" in why(world, "pod/default/lost")


def test_a_stopped_controller_replaces_no_evicted_pod():
    world = running_cluster("managed")
    inject(world, ("kill", "controller-manager"))
    key, evicted = key_of(pod_on(world, "web")), {"phase": "Failed", "reason": "Evicted", "message": "Low on memory."}
    world.api("patch", "pods", *key, {"status": evicted}, subresource="status", patch_type=PatchType.MERGE)
    assert "This Pod will not run again, and its controller cannot replace it now." in why(world, f"pod/{key}")


def test_a_working_controller_deletes_surplus_pods():
    world = running_cluster("managed")
    inject(world, ("pause", "controller-manager"))
    world.create("pods", pod_on(world, "web") | {"metadata": _copy_of(pod_on(world, "web")["metadata"])})
    world.run(5)
    inject(world, ("resume", "controller-manager"))
    assert why(world, WEB) == "Why does it have too many Pods? [waits] Its surplus Pods are being deleted."


def _copy_of(meta: Obj) -> Obj:
    return {name: meta[name] for name in ("namespace", "labels", "ownerReferences")} | {"name": "copy"}


def test_a_dead_runtime_starts_no_pod():
    world = running_cluster("managed")
    inject(world, ("kill", "runtime/worker-1"))
    address = pinned_pod(world)
    world.run(24)
    text = why(world, address)
    assert f"[fails] The kubelet on worker-1 cannot start it: {NO_RUNTIME} 24 s." in text
    assert "runtime/worker-1 was killed by ann" in text
    assert text.endswith("→ This does not resolve on its own: restart it.")


def test_a_dead_runtime_stops_no_pod():
    world = play(case_of("managed", "kill-runtime", DEPLOYMENTS, "delete-pod"))
    text = why(world, f"pod/{key_of(pod_on(world, 'web'))}")
    assert f"[fails] The kubelet on worker-1 cannot stop its containers: {NO_RUNTIME}" in text
    assert "just now" not in text


@pytest.mark.parametrize("container", [{"command": ["false"]}, {"image": "ngnix"}], ids=["crash", "pull"])
def test_a_dead_runtime_retries_nothing(container):
    world = running_cluster("managed")
    address = pinned_pod(world, **container)
    world.run(20)
    assert re.search(KUBELET_TIMER, why(world, address))
    inject(world, ("kill", "runtime/worker-1"))
    world.run(1)
    text = why(world, address)
    assert NO_RUNTIME in text
    assert not re.search(KUBELET_TIMER, text)


def test_a_running_pod_of_a_dead_runtime_is_not_being_started():
    world = running_cluster("managed")
    inject(world, ("kill", "runtime/worker-1"))
    world.run(24)
    text = why(world, f"pod/{key_of(pod_on(world, 'web'))}")
    assert f"The kubelet on worker-1 cannot check or restart its containers: {NO_RUNTIME}" in text


def test_a_deletion_has_its_age():
    world = running_cluster("managed")
    pod = make_pod("slow").on("worker-1").image("busybox:1.37").obj()
    pod["spec"]["containers"][0]["command"] = ["sleep", "1d"]
    world.create("pods", pod)
    world.run(10)
    world.api("delete", "pods", "default", "slow")
    world.run(24)
    past = replace(moment_of(world), is_past=True)
    assert "Its deletion was requested 24 s ago." in asked(past, "pod/default/slow")[0]


@pytest.mark.parametrize("fault", [("kill", "kubelet/worker-1"), ("partition", "node/worker-1", "apiserver")])
def test_a_kubelet_has_not_reported_a_pod_that_it_never_saw(fault):
    world = running_cluster("managed")
    inject(world, fault)
    address = pinned_pod(world)
    world.run(24)
    text = why(world, address)
    assert text.startswith(
        "Why is it Pending? [waits] It is assigned to worker-1, but the kubelet there has never reported it."
    )
    assert "keep running" not in text


def test_a_pod_that_was_not_running_does_not_keep_running():
    world = running_cluster("managed")
    address = pinned_pod(world, image="ngnix")
    world.run(20)
    inject(world, ("kill", "kubelet/worker-1"))
    assert "ImagePullBackOff, without a running container." in why(world, address)


@pytest.mark.parametrize("resource", [DEPLOYMENTS, JOBS])
def test_a_workload_leads_to_the_kubelet_that_keeps_its_deleted_pod(resource):
    text = why_changed("managed", "kill-kubelet", resource, "scale-down")
    assert "Only the kubelet on worker-1 can confirm" in text


def test_a_deployment_that_has_its_pods_asks_about_the_deleted_one():
    text = why_changed("managed", "kill-kubelet", DEPLOYMENTS, "scale-down")
    assert text.startswith("Why is a deleted Pod still there?")


def test_a_daemon_set_leads_to_its_pod_on_a_node_that_it_no_longer_counts():
    world = play(case_of("managed", "cut-link", DAEMONS, "create", seconds=70))
    address = "object/daemonsets.apps/default/new"
    text = why(world, address)
    assert text.startswith("Why has one of its Pods not started?")
    assert "the kubelet there has never reported it" in text
    assert of_subject(moment_of(world), address).headline == "A Pod of DaemonSet new has not started."


def test_a_kubelet_with_a_wrong_kubeconfig_starts_no_pod():
    world = running_cluster("kubeadm")
    on_node(world, "worker-1", "sed -i s/6443/6444/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet")
    world.run(1)
    address = pinned_pod(world)
    world.run(24)
    text = why(world, address)
    assert "The kubelet on worker-1 is running, but cannot use the API server" in text
    assert "is starting" not in text


def test_the_strategy_recreate_waits_for_the_kubelet():
    world = running_cluster("managed")
    world.patch(DEPLOYMENTS, "default", "web", {"spec": {"strategy": {"type": "Recreate", "rollingUpdate": None}}})
    inject(world, ("kill", "kubelet/worker-1"))
    Change(DEPLOYMENTS, "new-image").apply(world)
    world.run(20)
    assert "Only the kubelet on worker-1 can confirm" in why(world, WEB)


def test_a_job_does_not_claim_that_its_pod_runs_on_a_stopped_machine():
    world = running_cluster("managed")
    inject(world, ("kill", "node/worker-1"))
    text = why(world, "object/jobs.batch/default/batch")
    assert "nothing is running on that node now" in text
    assert "still running" not in text
