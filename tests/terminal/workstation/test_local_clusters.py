"""What courses for minikube and kind assume: an address, host names and sudo."""

import pytest

from tests.support.simulator.engine.streams.inline import with_pods
from tests.support.terminal.workstation.learner import learner_at
from tests.support.terminal.workstation.transcript import check

pytestmark = pytest.mark.django_db(transaction=True)

PAGE = "Welcome to nginx"
HOST = "192.168.49.2.nip.io"
HTTPS = f"curl -sS https://a.{HOST}"
TLS_INGRESS = f"""openssl req -x509 -nodes -newkey rsa:2048 -keyout ca.key -out ca.crt -subj /CN=ca
openssl req -CA ca.crt -CAkey ca.key -nodes -keyout a.key -out a.crt -subj /CN=a -addext subjectAltName=DNS:a.{HOST}
kubectl create secret tls a --key a.key --cert a.crt
kubectl create ingress tls --rule={{a,b}}.{HOST}/=public:80,tls=a"""
LIMITS = "apiVersion: v1\nkind: LimitRange\nmetadata: {name: a}\nspec: {limits: [{type: Container, max: {cpu: 2}}]}"
TRANSCRIPT = [
    ("minikube start --cpus=4", "already running.*no effect: --cpus=4", 0),
    ("curl -s $(minikube service public --url)", PAGE, 0),
    ("minikube service public", r"\| public \| 80 +\| http://192.168.49.2:3.*use: curl", 0),
    ("minikube service list", r"kubernetes +\| No node port", 0),
    ("minikube service pubic", "SVC_NOT_FOUND", 113),
    ("minikube servce", 'unknown command "servce"', 1),
    ("minikube mount a:b", "not simulated", 1),
    ("minikube addons enable ingress", "is enabled", 0),
    ("minikube addons disable ingress", "cannot add or remove", 1),
    ("minikube addons enable istio", "not simulated", 1),
    ("minikube status", "worker-1\nstatus: Ready", 0),
    ("minikube kubectl -- get ns default -o name", "^namespace/default", 0),
    ("minikube ssh hostname </dev/null", "^worker-1", 0),
    ("curl -s shop.test", "/etc/hosts", 6),
    ('echo "$(minikube ip) shop.test" | sudo tee -a /etc/hosts; curl -s shop.test', PAGE, 0),
    ("curl -s shop.$(minikube ip).nip.io", PAGE, 0),
    ("curl -s localhost:$(kubectl get service public -o jsonpath={..nodePort})", PAGE, 0),
    ("curl -s localhost:8010", PAGE, 0),
    ("curl -s -H 'Host: shop.test' 127.0.0.1", PAGE, 0),
    ("curl -s localhost:8080", "^$", 7),  # the port of a ClusterIP Service
    ("getent hosts a-198-51-100-1.sslip.io", "^198.51.100.1 ", 0),
    ("kubectl exec box -- nslookup a.198.51.100.1.nip.io", "Address: 198.51.100.1", 0),
    (f"{HTTPS} --cacert ca.crt", PAGE, 0),
    (HTTPS, "unable to get local issuer", 60),
    (f"{HTTPS.replace('//a', '//b')} --cacert ca.crt", "no alternative certificate subject name", 60),
    ("kubens", "^default\nkube-", 0),
    ("kubens -", "no previous namespace", 1),
    ("kubens none || kubens -c", "not found\ndefault\n$", 0),
    ("kubens kube-public && kubectl get pods", "^Context .* in kube-public namespace", 0),
    ("kubens - && kubectl get pod web", "Running", 0),
    ("kubectx other", "no context exists", 1),
    ("kubectl config set-context other; kubectx other; kubectl config current-context", "\nother\n$", 0),
    ("kubectx - && kubectx -c", "@test\n$", 0),
    ("kubectx -d other", "simulates these forms", 1),
    ("kubectl get namespace default -o YAML", "^apiVersion: v1", 0),
    (f"echo '{LIMITS}' | kubectl create -f -; kubectl describe limits a", r"\nContainer +cpu +- +2 +2 +2 +-\n", 0),
    ("curl -sk $(kubectl cluster-info | grep -om1 'https.*')/version", "gitVersion", 0),
    ("kubectl get pods -n kube-system", "kubeadm layout.\nNo resources found", 0),
    *[
        (name, f"^bash: {name}: command not found\ncluster-viz: .* named {name} ", 127)
        for name in ("python3", "file", "htop", "k9s", "terraform")
    ],
    ("sudo htop", "command not found\ncluster-viz: .* named htop ", 1),
    ("env python3", "\ncluster-viz: .* named python3 ", 127),
    ("htop 2>/dev/null || command -v htop || echo absent", "^absent\n$", 0),
    ("htop 2>&1 | tail -1", "^bash: .*htop: command not found\n$", 0),
    ("./htop", "No such file or directory\n$", 127),
    ("kubectl exec web -- sh -c htop 2>&1 | grep -c cluster-viz", "^0\n$", 1),
    ("tmux", "New tab", 127),
    ("ssh --help; man kubectl-get", "Usage: ssh .*kubectl get", 0),
    ("sudo whoami; sudo touch ~/a /usr/local/bin/a && whoami", "^root\nlearner\n$", 0),
]


def test_commands_for_local_clusters():
    world = with_pods()
    with learner_at(world) as shell:
        shell.run("kubectl expose pod web --name=public --type=NodePort --port=80")
        shell.run("kubectl create ingress shop --rule={shop.test,shop.192.168.49.2.nip.io}/=public:80")
        shell.run("kubectl expose pod web --name=balanced --type=LoadBalancer --port=8010 --target-port=80")
        shell.run(TLS_INGRESS)
        world.run(30)
        check(shell, TRANSCRIPT)
