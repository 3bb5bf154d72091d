"""The text of control plane components' panels about their static Pods, in the `kubeadm` layout."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.controlplane import STATIC_PODS, address_of, kind_of, node_of
from core.lib.language import tr
from core.simulator.faults.static_pods import moved_manifest


def static_pod_notes(view: ClusterView, *targets: str) -> tuple[str, ...]:
    """Return where components of one kind run, and what their buttons do. Return nothing in the `managed` layout."""
    if not view.cluster.is_kubeadm or (kind := kind_of(targets[0])) not in STATIC_PODS:
        return ()
    places = ", ".join(tr("{component} on {node}", component=target, node=node_of(target)) for target in targets)
    return (
        tr(
            "The kubelet runs this component as a static Pod: {places}. The kubelet would restart a killed process, so "
            "“Kill” also moves the manifest to {path}. “Restart” moves it back.",
            places=places,
            path=moved_manifest(kind),
        ),
    )


def host_of(view: ClusterView, member: str) -> str:
    """Return the host in the URLs of an etcd member: its node's address, or its name in the `managed` layout."""
    return address_of(node_of(member)) if view.cluster.is_kubeadm else member
