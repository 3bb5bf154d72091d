"""The API server's audit log, encryption and admission files, set up through the terminal."""

import json
import re

import pytest

from core.lib.kube.controlplane import API_ENDPOINT, address_of
from core.models import AuditBatch
from core.simulator.faults import act
from tests.support.lib.kubeadm.apiserver import ETCDCTL, LOG, PKI, configure
from tests.support.lib.kubeadm.procedures import FIRST, install, refused, run
from tests.support.machine import ROOT
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

MANUAL = (ROOT / "docs/control-plane.md").read_text()
POLICY, ENCRYPTION = re.findall(r"```yaml\n(.*?)```", MANUAL, re.DOTALL)
LOGS = "crictl logs $(crictl ps -aq --name kube-apiserver | head -1)"


@pytest.fixture
def world():
    return World(layout="kubeadm", members=1, workers=1)


def audited(world):
    return [json.loads(line) for line in run(world, FIRST, f"cat {LOG}").splitlines()]


def test_the_audit_log_has_the_requests_that_the_policy_selects(world):
    policy = (
        POLICY + "  - {level: RequestResponse, verbs: [create], namespaces: [default], resources: [{group: apps}]}\n"
    )
    configure(world, {"audit-policy-file": policy}, {"audit-log-path": LOG})
    run(world, "", "kubectl create secret generic s --from-literal=a=hunter2 && kubectl create configmap c")
    refused(world, "", "kubectl get secret s --as bob")
    created, denied = audited(world)
    assert created["objectRef"] == {"resource": "secrets", "namespace": "default", "name": "s", "apiVersion": "v1"}
    assert (created["verb"], created["responseStatus"]["code"], "requestObject" in created) == ("create", 201, False)
    assert (denied["user"], denied["impersonatedUser"]["username"]) == (created["user"], "bob")
    assert denied["annotations"]["authorization.k8s.io/decision"] == "forbid"

    run(world, "", "kubectl label ns default pod-security.kubernetes.io/audit=restricted")
    run(world, "", "kubectl create deployment web --image=nginx:1.27 && sleep 15")
    deployment, replica_set = audited(world)[2:]
    assert deployment["responseObject"]["metadata"]["uid"]
    assert "would violate" in deployment["annotations"]["pod-security.kubernetes.io/audit-violations"]
    assert replica_set["user"]["username"].endswith("deployment-controller")
    assert not AuditBatch.objects.exists()


def test_an_exec_is_logged_as_a_switch_of_protocols(world):
    run(world, "", "kubectl run web --image=nginx:1.27")
    configure(world, {"audit-policy-file": POLICY.replace("secrets", "pods/exec")}, {"audit-log-path": LOG})
    run(world, "", "kubectl exec web -- true")
    assert [event["responseStatus"]["code"] for event in audited(world)] == [101]


def test_a_full_audit_log_keeps_whole_new_lines(world, monkeypatch):
    monkeypatch.setattr("core.simulator.engine.nodes.audit_log.LOG_MAX", 20_000)
    configure(world, {"audit-policy-file": POLICY + "  - level: RequestResponse\n"}, {"audit-log-path": LOG})
    run(world, "", "sleep 60; kubectl get secrets")
    assert int(run(world, FIRST, f"wc -c < {LOG}")) <= 20_000
    assert "secrets" in [event["objectRef"]["resource"] for event in audited(world)]


def test_a_secret_is_encrypted_when_it_is_written_and_needs_its_key(world):
    def stored(name):
        return run(world, FIRST, f"{ETCDCTL} get /registry/secrets/default/{name} 2>/dev/null")

    good = ENCRYPTION.replace("KEY", "A" * 32)
    run(world, "", "kubectl create secret generic old --from-literal=password=x")
    configure(world, {"encryption-provider-config": good.replace("- identity: {}", "")})
    run(world, "", "kubectl create secret generic new --from-literal=password=x")
    assert "\nk8s:enc:aescbc:v1:key1:" in stored("new")
    assert ("password" in stored("new"), "password" in stored("old")) == (False, True)
    assert "aescbc" not in run(world, "", "kubectl get secret new -o yaml")
    assert '"/registry/secrets/default/old": no matching prefix found' in refused(world, "", "kubectl get secrets")

    configure(world, {"encryption-provider-config": good})
    run(world, "", "kubectl get secrets -A -o json | kubectl replace -f -")
    assert "password" not in stored("old")
    configure(world, {})
    assert "identity transformer tried to read encrypted data" in refused(world, "", "kubectl delete secret old")


def admission(name, configuration):
    plugins = [{"name": name, "configuration": configuration}]
    document = {"apiVersion": "apiserver.config.k8s.io/v1", "kind": "AdmissionConfiguration", "plugins": plugins}
    return {"admission-control-config-file": json.dumps(document)}


def test_an_image_policy_without_a_backend_follows_default_allow(world):
    enabled = {"enable-admission-plugins": "ImagePolicyWebhook"}
    configure(world, {}, enabled)
    assert "no config specified" in run(world, FIRST, LOGS)
    run(world, FIRST, f"sed 's|server: .*|server: https://localhost:1234|' /etc/kubernetes/admin.conf > {PKI}/k")
    policy = {"kubeConfigFile": f"{PKI}/k"}
    configure(world, admission("ImagePolicyWebhook", {"imagePolicy": policy}), enabled)
    assert 'forbidden: Post "https://localhost:1234' in refused(world, "", "kubectl run a --image=nginx:1.27")
    configure(world, admission("ImagePolicyWebhook", {"imagePolicy": policy | {"defaultAllow": True}}), enabled)
    run(world, "", "kubectl run a --image=nginx:1.27")


def test_pod_security_has_defaults_and_exemptions(world):
    settings = {"apiVersion": "pod-security.admission.config.k8s.io/v1", "kind": "PodSecurityConfiguration"}
    settings |= {"defaults": {"enforce": "restricted"}, "exemptions": {"namespaces": ["kube-system"]}}
    configure(world, admission("PodSecurity", settings))
    assert 'violates PodSecurity "restricted' in refused(world, "", "kubectl run a --image=nginx:1.27")
    run(world, "", "kubectl run a --image=nginx:1.27 -n kube-system")
    run(world, "", "kubectl label ns default pod-security.kubernetes.io/enforce=baseline")
    run(world, "", "kubectl run a --image=nginx:1.27")


@pytest.mark.soak
def test_extra_names_and_flags_outlast_an_upgrade(world):
    configure(world, {}, {"service-node-port-range": "8000-8100"}, certSANs=["api.example.com"])
    phase, show = "kubeadm init phase certs apiserver", f"openssl x509 -noout -text -in {PKI}/apiserver.crt"
    assert "not api.example.com" in refused(world, FIRST, f"{phase} --config c.yaml")
    assert "altname is not" in refused(world, FIRST, f"{phase} --apiserver-cert-extra-sans=a_b")
    flags = "--apiserver-cert-extra-sans=a.test,b.test --apiserver-cert-extra-sans 192.0.2.9"
    text = run(world, FIRST, f"rm {PKI}/apiserver.*; {phase} {flags} && {show}")
    assert "DNS:a.test, DNS:b.test" in text
    assert "IP Address:192.0.2.9" in text
    call = f"sleep 1; curl -sS --cacert {PKI}/ca.crt --resolve api.example.com:6443:127.0.0.1 https://api.example.com:6443/livez"
    assert "subject name" in refused(world, FIRST, call)
    run(world, FIRST, f"rm {PKI}/apiserver.*; {phase} --config c.yaml")
    run(world, FIRST, "kubeadm init phase upload-config kubeadm --config c.yaml")

    install(world, FIRST, "kubeadm", "1.38.2")
    run(world, FIRST, "kubeadm upgrade apply -y v1.38.2")
    assert run(world, FIRST, call) == "ok"
    assert run(world, "worker-1", f"curl -sS --cacert {PKI}/ca.crt https://{API_ENDPOINT}/livez") == "ok"
    expose = "kubectl create service nodeport web --tcp=80 --node-port"
    assert "valid ports is 8000-8100" in refused(world, "", f"{expose} 30080")
    run(world, "", f"{expose} 8080")


def test_a_node_reaches_its_peers_before_its_status_has_an_address(world):
    run(world, "worker-1", "systemctl stop kubelet")
    node = json.dumps({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "worker-1"}})
    for target in ("cloud-controller-manager", "controller-manager"):
        act(world.cluster, "kill", target, now=world.clock.now)
    world.run(5)
    run(world, "", "kubectl delete node worker-1 && kubectl create -f -", node)
    address = address_of(FIRST)
    assert run(world, "worker-1", f"curl -sSk https://{address}:6443/livez") == "ok"


def test_api_servers_with_different_files_get_a_notice():
    world = World(layout="kubeadm", members=3, workers=1)

    def warned():
        world.run(15)
        return {each["involvedObject"]["name"] for each in world.all("events") if "different flags" in each["message"]}

    assert not warned()
    configure(world, {}, {"service-node-port-range": "20000-32767"})
    assert len(warned()) == 3
