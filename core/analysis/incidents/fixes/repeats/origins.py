"""Finds the ends of a typed call on a copy, where a fix may have replaced their Pods, or `--rm` has deleted one."""

from collections.abc import Iterable
from contextlib import suppress

from core.analysis.incidents.deadlines import created
from core.analysis.incidents.fixes.repeats.model import Repeat
from core.kubernetes.kubelet.node import internal_ip
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Key, Obj, clone, controller_of, is_deleting, key_of, labels_of
from core.lib.kube.pods import containers_of, is_ready, phase_of, workload_of
from core.lib.kube.requests import Request
from core.linux.kernel.task import Task
from core.simulator.jobs.runner import Runner

START_SECONDS = 20  # for which a call waits for its substitute Pod
SUBSTITUTE = "typed-call"
KEPT_POD_FIELDS = (
    *("serviceAccountName", "automountServiceAccountToken", "securityContext", "imagePullSecrets"),
    *("dnsPolicy", "dnsConfig", "hostAliases", "hostNetwork", "nodeName", "tolerations"),
)
KEPT_CONTAINER_FIELDS = ("name", "image", "env", "envFrom", "resources", "securityContext")


def successor_of(copy: Runner, pod: Obj) -> Obj | None:
    """Return a Pod if it still runs, and otherwise the best running Pod of its workload."""
    pods = [each for each in copy.all("pods", key_of(pod).namespace) if workload_of(each) == workload_of(pod)]
    return best_of(each for each in pods if key_of(each) == key_of(pod)) or best_of(pods)


def best_of(pods: Iterable[Obj]) -> Obj | None:
    """Return the newest running Pod, preferably a ready one."""
    running = (pod for pod in pods if phase_of(pod) == "Running" and not is_deleting(pod))
    return max(running, key=lambda pod: (is_ready(pod), created(pod)), default=None)


def client_task(copy: Runner, repeat: Repeat, container: str) -> Task | None:
    """Return the container or the node in which to repeat a call, or None while there is none."""
    tasks, caller = copy.host.tasks, repeat.caller
    if caller is None:
        disk = tasks.disks.get(repeat.call.node)
        return tasks.node_task(disk, internal_ip(repeat.call.node), copy.now()) if disk else None
    pod = successor_of(copy, caller)
    if task := pod and _task_of(copy, key_of(pod), container):
        return task
    owner = controller_of(caller)
    is_replaced = owner is not None and owner["kind"] != "Job"
    return None if is_replaced else _substitute_task(copy, caller, container)


def current_version(copy: Runner, pod: Obj) -> Obj:
    """Return the Pod that a copy has in the place of this one, even a finished one, or else this one."""
    same = (each for each in copy.all("pods", key_of(pod).namespace) if key_of(each) == key_of(pod))
    return successor_of(copy, pod) or next(same, pod)


def _task_of(copy: Runner, key: Key, container: str) -> Task | None:
    """All containers of a Pod share its network, so any running one will do."""
    tasks = copy.host.tasks
    containers = (each for disk in tasks.disks.values() for each in disk.containers.of_pod(str(key)))
    running = (tasks.running(each, copy.now()) for each in sorted(containers, key=lambda each: each.name != container))
    return next(filter(None, running), None)


def _substitute_task(copy: Runner, caller: Obj, container: str) -> Task | None:
    """Start a Pod that only sleeps, and that DNS, policies and RBAC treat like the caller."""
    key = Key(key_of(caller).namespace, f"{key_of(caller).name[:50].rstrip('.-')}-{SUBSTITUTE}")
    if not any(key_of(each) == key for each in copy.all("pods", key.namespace)):
        with suppress(ApiError):
            manifest = _substitute(current_version(copy, caller), key, container)
            copy.execute(Request("create", "pods", key.namespace, body=manifest))
            for _ in range(START_SECONDS):
                copy.run(1)
                if any(key_of(each) == key and is_ready(each) for each in copy.all("pods", key.namespace)):
                    break
    return _task_of(copy, key, container)


def _substitute(caller: Obj, key: Key, container: str) -> Obj:
    original = min(containers_of(caller["spec"]), key=lambda each: each["name"] != container)
    sleeper = {name: original[name] for name in KEPT_CONTAINER_FIELDS if name in original}
    spec = {name: caller["spec"][name] for name in KEPT_POD_FIELDS if name in caller["spec"]}
    return clone(
        {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": key.name, "namespace": key.namespace, "labels": dict(labels_of(caller))},
            "spec": spec | {"containers": [sleeper | {"command": ["sleep", "86400"]}]},
        }
    )
