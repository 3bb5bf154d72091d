"""The CA that Pods get also verifies the API server at the address of its node."""

from tests.support.linux.programs.node.shell import on_node, on_workstation
from tests.support.world import World


def test_curl_verifies_the_api_server_with_a_ca_that_went_through_a_terminal(db):
    world = World(members=1, workers=1, layout="kubeadm")
    authority = on_workstation(world, r"kubectl get cm kube-root-ca.crt -o 'jsonpath={.data.ca\.crt}'")[0]
    on_node(world, "control-plane-1", "cat > ca.crt", authority.replace("\n", "\r\n"))
    for arguments, expected in {
        "ca.crt https://$(hostname -i):6443": "gitVersion",
        "ca.crt https://10.96.0.1": "gitVersion",
        "ca.crt https://127.0.0.1:6443": "(60)",
        "/etc/kubernetes/pki/etcd/ca.crt https://$(hostname -i):6443": "(60)",
    }.items():
        assert expected in on_node(world, "control-plane-1", f"curl -sS --cacert {arguments}/version")[0]
