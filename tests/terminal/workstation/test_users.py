"""Adding a user, tokens, kubeconfigs and kubectl proxy, as the Kubernetes documentation describes them."""

import time

import pytest

from core.kubernetes.apiserver.access import command_tokens
from core.kubernetes.apiserver.http.identity import Identities
from core.kubernetes.apiserver.http.incoming import Incoming
from core.lib.kube.errors import Unauthorized
from core.models import Cluster
from core.terminal.kubectl.cli import sandbox
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.credentials import OWN_TOKEN
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.simulator.engine.streams.inline import with_pods
from tests.support.terminal.kubectl.programs import Recorder
from tests.support.terminal.workstation.learner import learner_at
from tests.support.terminal.workstation.transcript import check
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

REQUEST = "openssl genrsa -out dev.key 3072; openssl req -new -key dev.key -out dev.csr -subj /CN=dev/O=team"
APPROVE = """kubectl apply -f - <<EOF && kubectl certificate approve dev
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: dev}
spec: {request: $(base64 -w0 dev.csr), signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}
EOF"""
CERTIFICATE = "--client-key=dev.key --client-certificate=dev.crt"
USERS = [
    ("kubectl get csr dev -o jsonpath={.status.certificate} | base64 -d > dev.crt", "^$", 0),
    (f"kubectl config set-credentials dev {CERTIFICATE} --embed-certs", 'User "dev" set', 0),
    ("kubectl config set-context dev --cluster=kubernetes --user=dev", "created", 0),
    ("kubectl --context dev get pods", 'User "dev" cannot list', 1),
    ("kubectl create role r --verb=list --resource=pods; kubectl create rolebinding r --role=r --user=dev", "", 0),
    ("kubectl --user dev get pods", "web", 0),
    ("kubectl --context dev exec box -- true", 'User "dev" cannot', 1),
    ("grep -c client-key-data ~/.kube/config", "^1", 0),
    ("openssl req -x509 -nodes -newkey rsa:2048 -keyout k -out c -subj /CN=a/O=system:masters", "predictable", 0),
    ("kubectl get pods --client-key=k --client-certificate=c", "must be logged in", 1),
    ("kubectl get pods --client-key=k --client-certificate=dev.crt", "does not match", 1),
    ("kubectl create secret tls a --key=k --cert=dev.crt", "does not match", 1),
    ("kubectl create secret tls a --key=k --cert=c", "created", 0),
    ("T=$(kubectl create token default --duration=2h); kubectl --token $T auth whoami", "default:default", 0),
    ("kubectl create token absent", 'failed to create token: serviceaccounts "absent" not found', 1),
    ("kubectl --token wrong get pods", "must be logged in", 1),
    ("kubectl config set-context typo --cluster=kubernetes --user=dve; k --context typo get po", "no credentials", 1),
    ("S=$(kubectl config view --minify -o jsonpath={..server}); kubectl -s ${S}0 get po", "64430 was refused", 1),
    ("kubectl config view --raw --minify -o jsonpath={..certificate-authority-data} | base64 -d > ca", "", 0),
    ('curl -s --cacert ca -H "Authorization: Bearer $T" $S/api', "APIVersions", 0),
    ("curl -s --cacert ca --cert dev.crt --key dev.key $S/api/v1/nodes", "User ..dev.. cannot list", 0),
    ("curl -sk --cert c --key k $S/api/v1/nodes", "Unauthorized", 0),
    ("curl -sSk --cert dev.crt --key k $S/api", "unable to set private key", 58),
    ("export KUBECONFIG=~/new; k config set-cluster c --server=$S; k config set-credentials u --token=$T", "", 0),
    ("k config set-context x --cluster=c --user=u; k config use-context x; k get po", "unknown authority", 1),
    ("k config set-cluster c --certificate-authority=ca; cd /; k get po", "default:default.* cannot list", 1),
    ("k config view --flatten; cat ~/new", "certificate-authority-data: LS0.*certificate-authority: ca", 0),
    ("KUBECONFIG=~/new:~/.kube/config; k config use-context dev; k auth whoami", "dev.*team", 0),
    ("k config unset users.dev; grep -c client-key ~/new ~/.kube/config", "new:0.*config:0", 1),
]
PODS = "localhost:8001/api/v1/namespaces/default/pods"
PROXY = [
    ("curl -s localhost:8001/version", "gitVersion", 0),
    (f"curl -s {PODS}/web:80/proxy/", "Welcome to nginx", 0),
    (f"curl -s {PODS}/web/exec", "^Forbidden", 0),
    (f"curl -s -X DELETE {PODS}/box", "deletionTimestamp", 0),
    (f"curl -s {PODS.replace('8001', '8002')}", "default:default.* cannot list", 0),
    ("curl -s localhost:8001/clusters/other/api/v1/pods", "404", 0),
    ("echo nonsense | nc -N localhost 8001", "400", 0),
    ("kubectl proxy", "address already in use", 1),
]


def test_a_user_from_a_signing_request_and_a_token(monkeypatch):
    world = with_pods()
    monkeypatch.setattr(world.clock, "_wall", time.time)  # a signed certificate is valid in wall time
    with learner_at(world) as shell:
        shell.run(REQUEST)
        shell.run(APPROVE)
        world.run(5)
        check(shell, USERS)


def test_a_user_that_the_authority_of_the_nodes_has_signed():
    world = World(members=1, workers=0, layout="kubeadm")
    world.run(10)
    sign = "openssl x509 -req -in dev.csr -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key -out dev.crt"
    whoami = "auth whoami -o jsonpath={..username},"
    result = on_workstation(
        world,
        f"ssh control-plane-1 '{REQUEST}; {sign} 2>/dev/null; kubectl {CERTIFICATE} {whoami}'\n"
        "scp -q control-plane-1:{dev.key,dev.crt,/etc/kubernetes/scheduler.conf} .\n"
        f"kubectl {CERTIFICATE} {whoami}; kubectl --kubeconfig scheduler.conf {whoami}",
    )
    assert result == ("dev,dev,system:kube-scheduler,", 0)


def test_the_proxy_serves_one_cluster_as_its_user():
    World("other", workers=0)
    with learner_at(with_pods()) as shell:
        shell.new_tab().run("kubectl proxy", until="Starting to serve on 127.0.0.1:8001")
        shell.new_tab().run("kubectl proxy -p 8002 --token $(kubectl create token default)", until="8002")
        check(shell, PROXY)
        assert shell.run(f"curl -sS '{PODS}?watch=1'", until="ADDED").status is None


def test_the_real_port_accepts_a_token_only_for_the_cluster_that_issued_it():
    original, copy = World("original", workers=0), World("copy", workers=0)
    token = on_workstation(original, "kubectl create token default")[0]
    Cluster.objects.filter(name="copy").update(signing_key=Cluster.objects.get(name="original").signing_key)

    def user_of(world, token):
        incoming = Incoming("GET", b"/api", b"", [(b"authorization", f"Bearer {token}".encode())])
        return Identities(time.time).user_of(
            Client.of(world.cluster).entry._replace(server=world.host.server), incoming
        )

    assert user_of(original, token) == copy.host.server.authenticate({"Authorization": f"Bearer {token}"}, 0)
    for rejected in (token, OWN_TOKEN):
        with pytest.raises(Unauthorized):
            user_of(copy, rejected)


@pytest.mark.parametrize("key", ["rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-256", "ed25519"])
def test_the_real_port_rejects_a_key_from_the_simulated_openssl(key):
    world = World(workers=0)
    pem, _ = on_workstation(world, f"openssl req -x509 -nodes -newkey {key} -keyout k -subj /CN=a 2> /dev/null")
    incoming = Incoming("GET", b"/api", b"", [], certificate=pem)
    with pytest.raises(Unauthorized, match="simulated openssl"):
        Identities(time.time).user_of(Client.of(world.cluster).entry, incoming)


def test_a_real_kubectl_gets_a_token_for_the_selected_user_and_none_of_the_flags(tmp_path, monkeypatch):
    recorder = Recorder(tmp_path / "kubectl")
    tokens, close = [], sandbox.Sandbox.close

    def read_token_and_close(self):
        tokens.extend(map(command_tokens.find, command_tokens.digests()))
        close(self)

    monkeypatch.setattr(sandbox.Sandbox, "close", read_token_and_close)
    with learner_at(World(workers=0), kubectl=str(recorder.program)) as shell:
        shell.run("kubectl get pods --insecure-skip-tls-verify --token $(builtin kubectl create token default)")
        assert shell.run("kubectl get pods --token wrong").status == 1
    assert [call.args for call in recorder.calls()] == [["get", "pods"]]
    (token,) = tokens
    assert (token.username, "system:masters" in token.groups) == ("system:serviceaccount:default:default", False)
