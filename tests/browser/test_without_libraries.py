"""A cluster moves from an installation to a process with the browser's libraries, and back."""

import os
import subprocess
import sys

import pytest

from core.simulator.engine.history.forks import pack
from core.teaching.exercise_format.loading.registry import CATALOGUE, DRILLS
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.machine import ROOT
from tests.support.without_libraries import imported
from tests.support.world import World

pytestmark = pytest.mark.django_db

SAVE_TOKEN = "kubectl create configmap {} --from-literal t=$(kubectl create token default)"
USE_TOKEN = "kubectl auth whoami --token $(kubectl get configmap {} -o jsonpath={{.data.t}})"
USE_CERTIFICATE = "ssh control-plane-1 kubectl --kubeconfig /etc/kubernetes/admin.conf auth whoami"
IN_BROWSER = {
    USE_TOKEN.format("first"): "system:serviceaccount:default:default",
    USE_CERTIFICATE: "kubeadm:cluster-admins",
    SAVE_TOKEN.format("second"): "configmap/second created",
    "ssh control-plane-1 kubeadm certs renew admin.conf": "renewed",
    "ssh control-plane-1 kubeadm init phase upload-certs --upload-certs": "Using certificate key",
    "echo wxyz | grep -oE 'wx|wxyz'": "wxyz",
    """jq -nc '"a1" | capture("(?<n>[[:digit:]])")'""": '{"n":"1"}',
    "printf '[%.0s' $(seq 300) | jq length": "depth limit exceeded",
    r"echo ab | grep -P 'a\Kb'": r"outside the installed product, the regular expression (?:a\Kb) is not simulated",
    "openssl genrsa": "outside the installed product, the program openssl is not simulated",
    "kubectl get csr a -o yaml | sed 's/name: a/name: b/' | kubectl create -f -": "/b created",
    "openssl req -new -newkey rsa:2048 -nodes -keyout c.key -out c.csr -subj /CN=c": "supplies the result of your command",
}
REQUEST = """echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: a}, spec: {
request: $(openssl genrsa -out k && openssl req -new -key k -subj /CN=a | base64 -w0),
signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}}" | sed '1i ---' | kubectl create -f -"""
PROVE = """import sys
sys.modules["cryptography"] = None
from core.browser import platform
platform.use_substitutes()
from core.browser import server, proofs, saves
from django.db import connection
from core.models.schema import update_schema
update_schema()
saves.EMPTY_DATABASE.write_bytes(connection.connection.serialize())
print(proofs.first_problem(sys.argv[1]))"""


def test_credentials_work_in_both_directions_and_gaps_are_visible(tmp_path):
    world, file = World(members=1, workers=1, layout="kubeadm"), tmp_path / "cluster.cvz"
    output, status = on_workstation(world, f"{SAVE_TOKEN.format('first')} && {REQUEST}")
    assert status == 0, output
    world.cluster.refresh_from_db()
    file.write_bytes(pack(world.cluster))

    command = [sys.executable, "-m", "tests.support.without_libraries", file, "; echo @@@; ".join(IN_BROWSER)]
    environment = os.environ | {"CLUSTER_VIZ_DATA": str(tmp_path)}
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=300, check=False)
    assert done.returncode == 0, done.stderr
    logged = {line.partition("outside the installed product, the ")[2][:7] for line in done.stderr.splitlines()}
    assert logged == {"program", "regular"}, done.stderr  # a check learns of a gap from the log
    for output, expected in zip(done.stdout.split("@@@"), IN_BROWSER.values(), strict=True):
        assert expected in output, done.stdout

    output, _ = on_workstation(imported(file), f"{USE_TOKEN.format('second')}; {USE_CERTIFICATE}")
    assert "system:serviceaccount:default:default" in output
    assert "kubeadm:cluster-admins" in output


@pytest.mark.parametrize("name", ["apps-ingress", "apps-gateways", "admin-rbac"])
@pytest.mark.soak
def test_a_lab_that_creates_a_certificate_is_offered(name, tmp_path):
    assert prove_without_libraries(CATALOGUE / name, tmp_path) == ("", "")


@pytest.mark.soak
def test_a_proof_returns_a_gap_as_its_reason_and_does_not_log_it(tmp_path):
    reason = "outside the installed product, the program openssl is not simulated"
    assert prove_without_libraries(DRILLS / "114-serve-a-site-over-https", tmp_path) == (reason, "")


def prove_without_libraries(folder, data):
    """Return the reason why the exercise is not offered, and the log."""
    command = [sys.executable, "-c", PROVE, folder]
    environment = os.environ | {"CLUSTER_VIZ_DATA": str(data / "data"), "PLAY_BUILD": str(data)}
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=300, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout.strip(), done.stderr
