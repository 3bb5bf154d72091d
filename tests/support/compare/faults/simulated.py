"""A simulated kubeadm cluster that is reduced to the processes of the real side, and observed through its terminal."""

import shlex

from core.kubernetes.etcd import group_status
from core.lib.kube.controlplane import STATIC_PODS, target_on
from core.lib.kube.webhooks import VALIDATING_WEBHOOKS
from core.simulator import faults
from tests.support.compare.faults.outcomes import (
    FSYNC_SECONDS,
    OBSERVE_AFTER,
    READ,
    WRITE,
    Observation,
    Result,
    hanging_webhook,
)
from tests.support.kubernetes.apiserver.webhooks.cluster import AGNHOST, hook, serve
from tests.support.linux.programs.node.etcd import CREDENTIALS, MANIFEST, succeed
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World, played_once

NODE = "control-plane-1"
KINDS = ("apiserver", "controller-manager", "scheduler")
LIFETIME = 40  # seconds for which a certificate is valid


def act(world: World, verb: str, target: str, *more: str) -> None:
    faults.act(world.cluster, verb, target, *more, now=world.clock.now)
    world.run()


@played_once
def with_one_api_server() -> World:
    world = World(layout="kubeadm", members=3, workers=1)
    for target in (f"{kind}-{number}" for kind in KINDS for number in (2, 3)):
        act(world, "kill", target)
    world.create("configmaps", {"metadata": {"namespace": "default", "name": "marker"}})
    if group_status(world.cluster.pk)["leader"] != "etcd-1":
        with world.host.server.group.transaction() as transaction:
            assert transaction.transfer_leadership("etcd-1")
    world.run(20)
    return world


class SimulatedControlPlane:
    """Has the steps of `RealControlPlane`."""

    def __init__(self, expires: str = "") -> None:
        self.world = with_one_api_server()
        if expires:
            self.expire(expires)

    def kill(self, name: str) -> None:
        act(self.world, "kill", name)

    def restart(self, name: str) -> None:
        succeed(self.world, f"crictl stop $(crictl ps -q --name {name})")
        self.world.run(1)

    def freeze(self, name: str) -> None:
        act(self.world, "pause", name)

    def slow_disk(self, name: str) -> None:
        act(self.world, "slow", name, f"{FSYNC_SECONDS}s")

    def fill(self) -> None:
        act(self.world, "fill", "etcd")

    def expire(self, certificate: str) -> None:
        config = (
            f"apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncertificateValidityPeriod: {LIFETIME}s"
        )
        succeed(self.world, f"echo '{config}' > /tmp/config; kubeadm certs renew {certificate} --config /tmp/config")
        if certificate.endswith(".conf"):
            self.restart(certificate.removesuffix(".conf"))
        self.world.run(LIFETIME)

    def hang_webhook(self, policy: str) -> None:
        self.world.create("namespaces", {"metadata": {"name": "hooks"}})
        serve(self.world, "agnhost", AGNHOST)
        deny_all = {"metadata": {"namespace": "hooks", "name": "deny"}, "spec": {"podSelector": {}}}
        self.world.create("networkpolicies.networking.k8s.io", deny_all)
        self.world.create(VALIDATING_WEBHOOKS, hanging_webhook(policy, hook("/")["clientConfig"]))

    def save_snapshot(self) -> None:
        succeed(self.world, "etcdctl snapshot save /opt/backup.db")

    def delete_marker(self) -> None:
        self.world.api("delete", "configmaps", "default", "marker")

    def stop_all(self) -> None:
        for name in (*KINDS, "etcd-2", "etcd-1"):
            self.kill(name)
        succeed(self.world, f"mv {MANIFEST} /root; sleep 2")

    def restore(self, source: str) -> None:
        file = {"snapshot": "/opt/backup.db", "database": "/var/lib/etcd/member/snap/db --skip-hash-check"}[source]
        succeed(self.world, f"etcdutl snapshot restore {file} --data-dir /var/lib/restored")
        succeed(self.world, "sed -i 's#path: /var/lib/etcd#path: /var/lib/restored#' /root/etcd.yaml")

    def force_new_cluster(self) -> None:
        succeed(self.world, r"sed -i 's/^\( *\)- etcd$/&\n\1- --force-new-cluster/' /root/etcd.yaml")

    def start_first_node(self) -> None:
        succeed(self.world, f"mv /root/etcd.yaml {MANIFEST}")
        for name in KINDS:
            act(self.world, "restart", name)
        self.world.run(5)

    def observe(self) -> Observation:
        host = self.world.host
        servers = {target_on(kind, NODE): host.control_plane.server(NODE, kind) for kind in STATIC_PODS}
        exits: dict[str, float] = {}
        for elapsed in range(1, OBSERVE_AFTER + 1):
            self.world.run(1)
            ended = (name for name, each in servers.items() if each and each.container not in host.tasks.kernel.tasks)
            exits = dict.fromkeys(ended, float(elapsed)) | exits
        write, read = (self.run(f"kubectl {line}") for line in (WRITE, READ))
        livez, readyz = (self.on_node(f"curl -sk -m 5 https://127.0.0.1:6443/{path}") for path in ("livez", "readyz"))
        return Observation(write, read, livez, readyz, self.on_node(f"{CREDENTIALS}; etcdctl endpoint health"), exits)

    def on_node(self, line: str) -> Result:
        return self.run(f"ssh {NODE} {shlex.quote(line)}")

    def run(self, line: str) -> Result:
        began = self.world.now
        output, status = on_workstation(self.world, line)
        return Result(output, status, self.world.now - began)
