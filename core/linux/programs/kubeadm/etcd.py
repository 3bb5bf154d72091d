"""Adds and removes this node's etcd member. It runs `etcdctl` with the node's certificates."""

from dataclasses import dataclass
from typing import NamedTuple, Self

from core.lib.kube.objects import annotations_of
from core.lib.kubeadm import manifests, paths
from core.lib.kubeadm.config import Machine
from core.linux.kernel.calls import System
from core.linux.programs.kubeadm import node
from core.linux.programs.kubeadm.api import Api, control_plane_pods
from core.linux.programs.kubeadm.node import KubeadmError

CREDENTIALS = (
    f"--cacert={paths.PKI}/etcd/ca.crt",
    f"--cert={paths.PKI}/etcd/healthcheck-client.crt",
    f"--key={paths.PKI}/etcd/healthcheck-client.key",
)


class Member(NamedTuple):
    """A line of `etcdctl member list`."""

    id: str
    status: str
    name: str
    peer_url: str
    client_url: str
    is_learner: str


@dataclass(frozen=True, slots=True)
class Etcd:
    """A client for the etcd members at `endpoints`."""

    system: System
    endpoints: list[str]

    @classmethod
    def find(cls, api: Api) -> Self:
        """Return a client for the members on the other nodes, whose addresses are in their mirror Pods."""
        own = node.machine(api.system).name
        pods = [pod for pod in control_plane_pods(api, manifests.ETCD) if pod["spec"].get("nodeName") != own]
        return cls(api.system, [url for pod in pods if (url := annotations_of(pod).get(manifests.ETCD_URLS))])

    def run(self, *arguments: str) -> str:
        """Return the output of an etcdctl command."""
        endpoints = f"--endpoints={','.join(self.endpoints)}"
        status, output = node.capture(self.system, "/usr/bin/etcdctl", endpoints, *CREDENTIALS, *arguments)
        if status:
            raise KubeadmError(output.rpartition("\n")[2].removeprefix("Error: "))
        return output

    def members(self) -> list[Member]:
        """Return the members, including learners and those that have not started."""
        rows = (line.split(", ") for line in self.run("member", "list").split("\n"))
        return [Member(*row) for row in rows if len(row) == len(Member._fields)]

    def member_on(self, machine: Machine) -> Member | None:
        """Return the member that has a machine's peer URL."""
        return next((member for member in self.members() if member.peer_url == machine.peer_url), None)

    def check_health(self) -> None:
        """Raise KubeadmError unless every member that has started answers."""
        for member in self.members():
            try:
                if member.client_url:
                    Etcd(self.system, [member.client_url]).run("endpoint", "status")
            except KubeadmError as error:
                raise KubeadmError(f"etcd cluster is not healthy: {member.client_url}: {error}") from None
