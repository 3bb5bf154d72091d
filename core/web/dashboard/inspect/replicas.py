"""Processes of the control plane of which there may be several: which one leads, and what can be done to each."""

from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView, Part
from core.kubernetes.client.leaderelection import LEASE_SECONDS, NAMESPACE
from core.lib.kube.holders import leader_of
from core.lib.kube.resources import LEASES
from core.lib.language import tr, trc
from core.simulator.faults import ELECTING
from core.web.dashboard.inspect.panel import Act, lifecycle
from core.web.dashboard.inspect.static_pods import static_pod_notes
from core.web.dashboard.templatetags.formatting import ago


@dataclass(frozen=True, slots=True)
class Replicas:
    """All of one kind. `leader` is whose name the Lease has, `renewed` how many seconds ago it renewed the Lease."""

    processes: tuple[Part, ...]
    leader: str = ""
    renewed: float | None = None
    static_pods: tuple[str, ...] = ()  # notes, in the kubeadm layout

    @property
    def figures(self) -> tuple[tuple[str, str], ...]:
        """Who leads, if that is a question."""
        if len(self.processes) < 2:
            return ()
        return (tr("leader"), self.leader or trc("no leader", "none")), (tr("Lease renewed"), ago(self.renewed))

    @property
    def notes(self) -> tuple[str, ...]:
        """What to expect of two."""
        if len(self.processes) < 2 or self.processes[0].kind not in ELECTING:
            return self.static_pods
        *others, last = (process.target for process in self.processes)
        return (
            tr(
                "{one} and {other} use leader election, so only the leader is active. If the leader does not renew "
                "its Lease for {seconds} s, the standby takes over.",
                one=", ".join(others),
                other=last,
                seconds=LEASE_SECONDS,
            ),
            *self.static_pods,
        )

    @property
    def acts(self) -> tuple[Act, ...]:
        """A lone one can get a standby; of two, each button names its own."""
        if len(self.processes) == 1:
            (only,) = self.processes
            can_replicate = only.kind in ELECTING and not self.static_pods
            standby = (Act("replicate", only.target, label=tr("Start a standby")),) if can_replicate else ()
            return *lifecycle(only.target, only.state), *standby
        return tuple(
            Act(act.verb, act.target, label=act.order)
            for process in self.processes
            for act in lifecycle(process.target, process.state)
        )


ALONE = Replicas(())


def replicas(view: ClusterView, kind: str) -> Replicas:
    """The processes of a kind, in the order in which they were started."""
    lease = view.objects.get(LEASES, NAMESPACE, f"kube-{kind}")
    renewed = view.age((lease or {}).get("spec", {}).get("renewTime"))
    processes = tuple(part for part in view.parts.values() if part.kind == kind)
    notes = static_pod_notes(view, *(process.target for process in processes)) if processes else ()
    return Replicas(processes, leader_of(kind, lease), renewed, notes)
