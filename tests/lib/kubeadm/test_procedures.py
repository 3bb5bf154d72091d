"""kubeadm's procedures, carried out through the terminal alone."""

import pytest

from tests.support.lib.kubeadm.procedures import FIRST, expect_pod_on, install, refused, run
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

SHORT_LIVED = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncertificateValidityPeriod: 5s\n"
VERSIONS = "kubectl get nodes -o jsonpath='{.items[*].status.nodeInfo.kubeletVersion}'"


def test_repair_an_expired_certificate():
    world = World(layout="kubeadm", members=1, workers=1)
    run(world, FIRST, "cat > short.yaml; kubeadm certs renew apiserver --config short.yaml; sleep 10", SHORT_LIVED)
    assert "x509: certificate has expired" in refused(world, "", "kubectl get nodes")
    assert "x509: certificate has expired" in refused(world, FIRST, "kubeadm token list")
    table = run(world, FIRST, "kubeadm certs check-expiration").split("\n")
    assert [line.split()[0] for line in table if "<invalid>" in line] == ["apiserver"]

    assert "certificate for serving the Kubernetes API renewed" in run(world, FIRST, "kubeadm certs renew all; sleep 2")
    expect_pod_on(world, "worker-1")


def test_replace_the_lost_certificate_of_a_kubelet():
    world = World(layout="kubeadm", members=1, workers=1)
    run(world, "worker-1", "rm /var/lib/kubelet/pki/kubelet-client*; systemctl restart kubelet")
    command = "kubeadm kubeconfig user --org system:nodes --client-name system:node:worker-1"
    assert "ca.key: no such file" in refused(world, "worker-1", command)
    assert "more than 64 characters" in refused(world, FIRST, command + "x" * 64)
    assert "invalid duration" in refused(world, FIRST, f"{command} --validity-period soon")
    assert "does not recreate" in run(world, FIRST, f"{command} > new.conf")
    run(world, "worker-1", "cat > /etc/kubernetes/kubelet.conf", run(world, FIRST, "cat new.conf"))
    expect_pod_on(world, "worker-1")


def test_upgrade_a_cluster_node_by_node():
    world = World(layout="kubeadm", members=2, workers=1)
    assert "(38 > 37)" in refused(world, FIRST, "kubeadm upgrade apply -y v1.38.2")
    assert "only the reported version" in install(world, FIRST, "kubeadm", "1.38.2")
    assert "kubeadm upgrade apply v1.38.2" in run(world, FIRST, "kubeadm upgrade plan")
    assert "won't proceed" in refused(world, FIRST, "echo n | kubeadm upgrade apply v1.38.2")
    output = run(world, FIRST, "kubeadm upgrade apply v1.38.2", "y\n")
    assert "SUCCESS" in output
    assert "instances [control-plane-2] have not been upgraded" in output
    assert "Server Version: v1.38.2\ncluster-viz: an upgrade changes only" in run(world, "", "kubectl version")

    for node in ("control-plane-2", "worker-1"):
        install(world, node, "kubeadm", "1.38.2")
        run(world, node, "kubeadm upgrade node")
    images = run(
        world, "", "kubectl get pods -n kube-system -o jsonpath='{.items[*].spec.containers[*].image}'"
    ).split()
    assert {image.rpartition(":")[2] for image in images if "/kube-" in image} == {"v1.38.2"}

    for node in (FIRST, "control-plane-2", "worker-1"):
        install(world, node, "kubelet", "1.38.2")
    assert run(world, "", VERSIONS) == "v1.37.0 v1.37.0 v1.37.0"
    for node in (FIRST, "control-plane-2", "worker-1"):
        run(world, node, "systemctl daemon-reload && systemctl restart kubelet && sleep 1")
    assert run(world, "", VERSIONS) == "v1.38.2 v1.38.2 v1.38.2"
    expect_pod_on(world, "worker-1")


def test_apt_offers_only_the_configured_minor_version_and_respects_holds():
    world = World(layout="kubeadm", members=1, workers=1)
    assert "'1.38.0-1.1' for 'kubeadm' was not found" in refused(world, FIRST, "apt-get install kubeadm=1.38.0-1.1")
    assert "Held packages were changed" in refused(world, FIRST, "apt-get install -y kubeadm")
    assert "the package emacs is not simulated" in refused(world, FIRST, "apt install kubeadm emacs")
    install(world, FIRST, "kubeadm", "1.39.0")
    assert "control plane version >= 1.38.0" in refused(world, FIRST, "kubeadm upgrade apply -y v1.39.0")


def test_apt_lists_the_installed_and_the_available_versions():
    world = World(layout="kubeadm", members=1, workers=1)
    install(world, FIRST, "kubeadm", "1.38.1")
    policy = run(world, FIRST, "apt-cache policy kubeadm")
    assert "  Installed: 1.38.1-1.1\n  Candidate: 1.38.2-1.1\n" in policy
    assert " *** 1.38.1-1.1 500" in policy
    assert " *** 1.37.0-1.1 100" in run(world, FIRST, "apt-cache policy kubelet")
    offered = run(world, FIRST, "apt-cache madison kubeadm | awk '{print $3}'")
    assert run(world, FIRST, "apt list -a kubeadm | awk '/amd64/ {print $2}'") == offered
    run(world, FIRST, "apt install -y --only-upgrade --allow-change-held-packages kubeadm kubectl")
    assert run(world, FIRST, "apt list --upgradable").splitlines()[1:] == [
        "kubelet/unknown 1.38.2-1.1 amd64 [upgradable from: 1.37.0-1.1]"
    ]
    assert "1.37.0-1.1 amd64 [installed,upgradable to: 1.38.2-1.1]" in run(
        world, FIRST, "apt list --installed 'kubel*'"
    )


def test_reset_and_join_a_worker():
    world = World(layout="kubeadm", members=1, workers=1)
    join = run(world, FIRST, "kubeadm token create --print-join-command").strip()
    assert "[ERROR FileAvailable--etc-kubernetes-kubelet.conf]" in refused(world, "worker-1", join)
    assert "forbidden" in refused(world, "worker-1", "kubeadm token create --kubeconfig /etc/kubernetes/kubelet.conf")

    run(world, "worker-1", "kubeadm reset", "y\n")
    assert run(world, "worker-1", "crictl ps -aq; ls /etc/kubernetes/pki") == ""
    assert 'status "Ready" already exists' in refused(world, "worker-1", join)
    run(world, "", "kubectl delete node worker-1")
    token = join.split()[4]
    assert "are pinned" in refused(world, "worker-1", join[:-64] + "0" * 64)
    guessed = join.replace(token, f"{token[:7]}{'0' * 16}")
    assert "failed to verify JWS signature" in refused(world, "worker-1", f"timeout 35 {guessed}")

    assert "This node has joined the cluster" in run(world, "worker-1", join)
    expect_pod_on(world, "worker-1")
    assert token not in run(world, FIRST, f"kubeadm token delete {token[:6]} && kubeadm token list")


@pytest.mark.soak
def test_reset_and_join_a_control_plane_node():
    world = World(layout="kubeadm", members=3, workers=0)
    node = "control-plane-3"
    run(world, node, "kubeadm reset --force; sleep 3")  # its member may have been the leader
    run(world, "", f"kubectl delete node {node}")
    assert world.cluster.members.count() == 2

    join = run(world, FIRST, "kubeadm token create --print-join-command").strip() + " --control-plane"
    assert "/etc/kubernetes/pki/ca.key: no such file" in refused(world, node, join)
    key = run(world, FIRST, "kubeadm init phase upload-certs --upload-certs").split()[-1]
    assert "message authentication failed" in refused(world, node, f"{join} --certificate-key {'0' * 64}")
    assert "a new control plane instance was created" in run(world, node, f"{join} --certificate-key {key}")

    run(world, "", "kubectl wait pods -n kube-system -l tier=control-plane --for=condition=Ready --timeout=120s")
    assert run(world, "", f"kubectl get node {node} --no-headers").split()[1:3] == ["Ready", "control-plane"]
    run(world, FIRST, "mv /etc/kubernetes/manifests/*.yaml /root; sleep 15")
    run(world, "", "kubectl create configmap written-by-the-other-two")


def test_a_managed_cluster_has_no_kubeadm():
    assert "only on the nodes of a cluster that has the kubeadm layout" in refused(
        World(), "worker-1", "kubeadm reset -f"
    )
