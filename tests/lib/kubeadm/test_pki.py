"""The files that kubeadm generates, and the checks on its certificates."""

import pytest

from core.kubernetes.apiserver.access.clientcertificates import cluster_of
from core.lib.kubeadm import certificates, files, kubeconfig, paths, pki, skew, versions
from core.lib.kubeadm.config import ClusterConfig, Machine

pytestmark = pytest.mark.quick

NOW = 1_767_225_600.0  # 2026-01-01
MACHINE = Machine("control-plane-1", "172.19.0.11")
FILES = files.control_plane_files(ClusterConfig(1, NOW), MACHINE, [MACHINE])
SERVING, CA = FILES[f"{paths.PKI}/apiserver.crt"], FILES[paths.CA]


def test_the_seed_decides_every_byte():
    certificates.shared_files.cache_clear()
    assert files.control_plane_files(ClusterConfig(1, NOW), MACHINE, [MACHINE]) == FILES
    assert files.worker_files(ClusterConfig(2, NOW), MACHINE)[paths.CA] != CA


def test_a_worker_has_no_key_but_its_kubelets():
    worker = files.worker_files(ClusterConfig(1, NOW), Machine("worker-1", "172.18.0.2"))
    assert [path for path, text in worker.items() if "PRIVATE KEY" in text] == [
        f"{paths.KUBELET_DIR}/pki/kubelet.key",
        paths.KUBELET_CLIENT,
    ]


def test_no_certificate_is_one_that_the_real_api_port_accepts():
    """Besides its own authority, the real port requires an extension that names the cluster."""
    admin = kubeconfig.load(f"{paths.KUBERNETES}/super-admin.conf", FILES.get)
    assert pki.verify(admin.certificate, CA, NOW, "client").profile.organizations == ("system:masters",)
    assert cluster_of(admin.certificate) is None


@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        ((SERVING, CA, NOW + pki.YEAR + 1), "current time 2027-01-01T00:00:01Z is after 2027-01-01T00:00:00Z"),
        ((SERVING, CA, NOW - 301), "is before 2025-12-31T23:55:00Z"),
        ((SERVING, FILES[f"{paths.PKI}/etcd/ca.crt"], NOW), "signed by unknown authority"),
        ((SERVING, CA, NOW, "client"), "incompatible key usage"),
        ((SERVING, CA, NOW, "server", "127.0.0.1"), "valid for 10.96.0.1, 172.19.0.11, 172.19.0.10, not 127.0.0.1"),
        (("text", CA, NOW), "failed to find any PEM data"),
        ((SERVING[:200] + SERVING[300:], CA, NOW), "malformed certificate"),
    ],
    ids=["expired", "early", "authority", "usage", "host", "text", "damaged"],
)
def test_verification_fails_with_the_message_of_go(arguments, error):
    with pytest.raises(pki.PkiError, match=error):
        pki.verify(*arguments)


@pytest.mark.parametrize("name", ["apiserver", "scheduler.conf"])
def test_renewal_keeps_the_subject_and_replaces_the_key(name):
    leaf = certificates.LEAVES[name]
    renewed = FILES | certificates.renewed_files(leaf, FILES.get, NOW + 100, 60)
    old, new = (certificates.read_certificate(leaf, each.get) for each in (FILES, renewed))
    assert (new.profile, new.not_after) == (old.profile, NOW + 160)
    assert pki.public_key_hash(new) != pki.public_key_hash(old)


@pytest.mark.parametrize(
    ("text", "error"),
    [
        (None, "no such file"),
        ("a: [", "error loading config file"),
        ("a: &a [*a]", "error loading config file"),
        ("clusters: 7\nusers: [1]", "no configuration has been provided"),
        (FILES[paths.ADMIN_CONF].replace("current-context: k", "current-context: x"), "context was not found"),
        (FILES[paths.ADMIN_CONF].replace("data: LS0", "data: !S0"), "error loading config file"),
        (FILES[paths.KUBELET_CONF], "unable to read client-cert /var/lib/kubelet/pki"),
    ],
    ids=["missing", "syntax", "alias", "types", "context", "base64", "file"],
)
def test_a_broken_kubeconfig_is_an_error(text, error):
    with pytest.raises(kubeconfig.KubeconfigError, match=error):
        kubeconfig.load("/conf", {"/conf": text}.get)


@pytest.mark.parametrize(
    ("target", "cluster", "kubeadm", "kubelet", "fatal", "skippable"),
    [
        ("1.38.1", "1.37.0", "1.38.1", "1.37.0", "", ""),
        ("1.40.0", "1.39.0", "1.40.2", "1.37.0", "", ""),
        ("1.39.0", "1.37.0", "1.39.0", "1.37.0", "only 1 minor version at a time", ""),
        ("1.38.0", "1.37.0", "1.37.2", "1.37.0", "(38 > 37)", ""),
        ("1.37.0", "1.37.0", "1.38.0", "1.37.0", "minimum supported version", "can only be used"),
        ("1.38.2", "1.37.0", "1.38.1", "1.37.0", "", "Upgrade kubeadm first"),
        ("1.41.0", "1.40.0", "1.41.0", "1.37.0", "", "too old that have these versions [v1.37.0]"),
    ],
)
def test_version_skew(target, cluster, kubeadm, kubelet, fatal, skippable):
    found = skew.check_upgrade(*map(versions.parse, (target, cluster, kubeadm)), [versions.parse(kubelet)])
    for expected, problems in zip((fatal, skippable), found, strict=True):
        assert [expected in problem for problem in problems] == [True] * bool(expected)


def test_the_certificate_for_kubelets_is_no_administrators():
    assert pki.parse(FILES[f"{paths.PKI}/apiserver-kubelet-client.crt"]).profile.organizations == ()
