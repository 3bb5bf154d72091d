"""The commands that show an incident on a real cluster."""

from collections.abc import Iterator
from shlex import quote

from core.analysis.incidents.changes import Action
from core.analysis.incidents.disabled_loops import FLAG
from core.analysis.incidents.explanations import Step
from core.analysis.incidents.grouping import Incident
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.calls import lookups, permissions
from core.analysis.why.containers import reported
from core.analysis.why.endpoints import NO_ENDPOINT, written
from core.analysis.why.floods import API, DNS, OVERLOADED
from core.analysis.why.slow_service import FAILING, SLOW
from core.analysis.why.subjects import OBJECT
from core.analysis.why.units import UNITS
from core.lib.kube.controlplane import APISERVER, CONTROLLER_MANAGER, ETCD, KUBE_PROXY, SCHEDULER, kind_of
from core.linux.network.objects import POLICIES

COMMANDS_MAX = 4
POLICY_PREFIX = f"{OBJECT}/{POLICIES}/"
WITH_ROLLOUTS = ("Deployment", "StatefulSet", "DaemonSet")
SYSTEM_PODS = "kubectl get pods -n kube-system"
LEASES = "kubectl get leases -n kube-system"
OF_COMPONENTS = {
    ETCD: ("etcdctl endpoint health --cluster",),
    APISERVER: ("kubectl get --raw '/readyz?verbose'",),
    SCHEDULER: (f"{SYSTEM_PODS} -l component=kube-scheduler", LEASES),
    CONTROLLER_MANAGER: (f"{SYSTEM_PODS} -l component=kube-controller-manager", LEASES),
    KUBE_PROXY: (f"{SYSTEM_PODS} -l k8s-app=kube-proxy -o wide",),
    "cloud-controller-manager": (SYSTEM_PODS, LEASES),
    "cluster-autoscaler": (SYSTEM_PODS, "kubectl describe configmap cluster-autoscaler-status -n kube-system"),
}
OF_FLOODS = {
    API: (
        "kubectl top pods -l component=kube-apiserver -n kube-system",
        "kubectl get --raw /metrics | grep apiserver_request_total",
    ),
    DNS: (
        "kubectl top pods -l k8s-app=kube-dns -n kube-system",
        "kubectl describe pods -l k8s-app=kube-dns -n kube-system",
    ),
}


def commands_for(view: ClusterView, incident: Incident, steps: list[Step]) -> list[str]:
    """Return the commands for the failing component or node, for the last steps of an explanation, and for the cause."""
    first = _of_part(view, incident)
    if first:  # the metrics and logs of a Service's Pods do not show why a part is down
        steps = [(subject, answer) for subject, answer in steps if answer.symptom not in (FAILING, SLOW)]
    commands = [command for step in steps for command in (*_of_step(step), *_of_policies(step), *_of_calls(step))]
    cause = incident.cause
    is_rollout = cause and cause.action == Action.UPDATE and cause.kind in WITH_ROLLOUTS
    if cause and is_rollout and any(path.startswith("spec.template") for path in cause.fields):
        commands.append(f"kubectl rollout history {cause.kind.lower()}/{cause.name}{_namespace(cause.namespace)}")
    others = [command for command in dict.fromkeys(commands) if command not in first]
    return [*first, *others[len(first) - COMMANDS_MAX :]]


def _of_part(view: ClusterView, incident: Incident) -> tuple[str, ...]:
    """Return the commands for the most urgent component or node that fails. They leave room for one more."""
    for problem in incident.problems:
        if problem.fault:
            continue
        if problem.has_disabled_loops:
            return (f"{SYSTEM_PODS} -l component=kube-controller-manager -o yaml | grep -e {FLAG}",)
        kind, _, node = (problem.target or problem.subject).partition("/")
        if kind in ("node", *UNITS):
            return "kubectl get nodes", f"kubectl describe node {node}", *_of_units(view, node)
        if problem.target:
            return OF_COMPONENTS.get(kind_of(kind), ())
    return ()


def _of_units(view: ClusterView, node: str) -> list[str]:
    """You can log in only to a machine that runs."""
    machine = view.parts.get(f"node/{node}")
    if machine is None or not machine.runs:
        return []
    stopped = [unit for kind, unit in UNITS.items() if (part := view.parts.get(f"{kind}/{node}")) and not part.runs]
    return [f"ssh {node} systemctl status {' '.join(stopped)}"] if stopped else []


def _of_policies(step: Step) -> Iterator[str]:
    """A connection that a NetworkPolicy drops appears neither in the logs nor in the metrics of its target."""
    _, answer = step
    for subject in (clause.evidence.subject for clause in answer.clauses):
        if subject.startswith(POLICY_PREFIX):
            namespace, _, name = subject.removeprefix(POLICY_PREFIX).rpartition("/")
            yield f"kubectl describe networkpolicy {quote(name)}{_namespace(namespace)}"
            yield f"kubectl get pods --show-labels{_namespace(namespace)}"


def _of_calls(step: Step) -> Iterator[str]:
    """A failed lookup or a denied request appears in no status, but only in the log of the caller."""
    subject, answer = step
    if answer.symptom in (lookups.UNRESOLVED, permissions.DENIED) and subject.obj and subject.kind != "services":
        flag = _namespace(subject.key.namespace)
        yield f"kubectl logs {subject.obj['kind'].lower()}/{quote(subject.key.name)}{flag}"
        yield f"kubectl get {'rolebindings -o wide' if answer.symptom is permissions.DENIED else 'services'}{flag}"


def _of_step(step: Step) -> Iterator[str]:
    subject, answer = step
    if answer.symptom is OVERLOADED:
        yield from OF_FLOODS.get(subject.address, ())
        return
    if not subject.obj:
        return
    flag, name = _namespace(subject.key.namespace), quote(subject.key.name)
    if answer.symptom in (FAILING, SLOW) and (selector := subject.obj["spec"].get("selector")):
        labels = written(selector).replace(" ", "")
        verbs = () if any(_of_policies(step)) else ("top pods", "logs")
        yield from (f"kubectl {verb} -l {labels}{flag}" for verb in verbs)
        return
    yield f"kubectl describe {subject.obj['kind'].lower()} {name}{flag}"
    if answer.symptom is NO_ENDPOINT:
        yield f"kubectl get pods --show-labels{flag}"
    if subject.kind == "pods" and (exited := next((each for each in reported(subject.obj) if each.last_end), None)):
        yield f"kubectl logs {name} -c {exited.name}{flag}{'' if exited.ended else ' --previous'}"


def _namespace(name: str) -> str:
    return "" if name in ("", "default") else f" -n {name}"
