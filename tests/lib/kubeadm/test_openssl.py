"""`openssl` on a node. The expected text is what OpenSSL 3.5 prints for the same files."""

import pytest

from core.kubernetes.runtime.node_files import NodeFiles
from core.lib.kubeadm import certificates, files, paths
from core.lib.kubeadm.config import ClusterConfig, Machine
from tests.support.linux.programs.node.shell import on_node
from tests.support.world import START, World

pytestmark = pytest.mark.quick

MACHINE = Machine("control-plane-1", "172.19.0.11")
FILES = files.control_plane_files(ClusterConfig(1, START), MACHINE, [MACHINE])
TRANSCRIPT = {
    "x509 -in apiserver.crt -noout -subject -issuer -dates": (
        "subject=CN=kube-apiserver\nissuer=CN=kubernetes\n"
        "notBefore=Dec 31 23:55:00 2025 GMT\nnotAfter=Jan  1 00:00:00 2027 GMT\n",
        0,
    ),
    "x509 -noout -ext subjectAltName < etcd/server.crt": (
        "X509v3 Subject Alternative Name: \n    DNS:control-plane-1, DNS:localhost, "
        "IP Address:172.19.0.11, IP Address:127.0.0.1, IP Address:0:0:0:0:0:0:0:1\n",
        0,
    ),
    "x509 -in ca.crt -noout -text | grep -A1 'Key Usage'": (
        "            X509v3 Key Usage: critical\n                Digital Signature, Key Encipherment, Certificate Sign\n",
        0,
    ),
    "x509 -in apiserver.crt -checkend 40000000": ("Certificate will expire\n", 1),
    "x509 -in absent": (
        "Could not open file or uri for loading certificate from absent: No such file or directory\n",
        1,
    ),
    "verify -CAfile ca.crt apiserver.crt": ("apiserver.crt: OK\n", 0),
    "verify -CAfile ca.crt etcd/peer.crt": (
        "CN=control-plane-1\nerror 20 at 0 depth lookup: unable to get local issuer certificate\n"
        "error etcd/peer.crt: verification failed\n",
        2,
    ),
    "verify -no_check_time -CAfile front-proxy-ca.crt front-proxy-client.crt": ("front-proxy-client.crt: OK\n", 0),
    "verify -CAfile front-proxy-ca.crt front-proxy-client.crt": (
        "CN=front-proxy-client\nerror 10 at 0 depth lookup: certificate has expired\n"
        "error front-proxy-client.crt: verification failed\n",
        2,
    ),
}


@pytest.mark.django_db(transaction=True)
def test_openssl_prints_what_the_real_one_does():
    world = World(members=1, workers=1)
    expired = certificates.renewed_files(certificates.LEAVES["front-proxy-client"], FILES.get, START - 100, 10)
    pki = {path.replace(paths.PKI, "/root"): text for path, text in (FILES | expired).items() if paths.PKI in path}
    NodeFiles(world.host.volumes, "worker-1", world.host.tasks).write(pki, world.now)
    assert {line: tuple(on_node(world, "worker-1", f"openssl {line}")) for line in TRANSCRIPT} == TRANSCRIPT
