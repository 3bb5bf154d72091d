"""kubectl in a container acts as the Pod's ServiceAccount."""

import shlex

import pytest

from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

GRANT = "kubectl create rolebinding edit --clusterrole=edit --serviceaccount=default:default"
DENY = (
    "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, "
    "spec: {podSelector: {}, policyTypes: [Egress]}}"
)


@pytest.fixture
def world():
    world = World(members=1, workers=1)
    on_workstation(world, "kubectl run tool --image=bitnami/kubectl --command -- sleep infinity")
    world.run(30)
    return world


def in_pod(world, line):
    return on_workstation(world, f"kubectl exec tool -- sh -c {shlex.quote(line)}")[0]


def test_rbac_and_the_network_decide(world):
    assert '"system:serviceaccount:default:default" cannot list' in in_pod(world, "kubectl get pods")
    on_workstation(
        world, f"{GRANT}; kubectl run once --image=bitnami/kubectl:1.33 --restart=Never -- get po/tool -oname"
    )
    for line, part in (
        ("kubectl create deploy web --image=nginx && kubectl rollout status deploy/web", "successfully rolled out"),
        ("kubectl logs once", "pod/tool\n"),
        ("kubectl create cm a --from-file=/etc/hostname --dry-run=client -oyaml | kubectl apply -f -", "a created"),
        ("kubectl get cm a -o json | jq -r .data.hostname", "tool\n"),
        ("kubectl delete pod -l app=web; echo status $?", "status 0"),
        ("timeout 5 kubectl get pods -w; kubectl get nodes", "cannot list"),
        ("kubectl get pods --token=simulated-terminal-login", "system:anonymous"),
        ("kubectl get pods --as=admin", "cannot impersonate"),
        ("kubectl exec tool -- true", "not simulated in a Pod"),
        ("KUBERNETES_SERVICE_HOST= kubectl get pods", "localhost:8080 was refused"),
        ("kubectl proxy & sleep 1; curl -s localhost:8001/api/v1/namespaces/default/pods; kill $!", "PodList"),
        (f"echo '{DENY}' | kubectl apply -f -; sleep 5; kubectl get pods", "i/o timeout"),
    ):
        assert part in in_pod(world, line), line
    assert world.host.api.kubectl_commands == {}


def test_a_lost_command_that_only_reads_starts_again(world):
    script = "kubectl wait pod/tool --for=jsonpath={.metadata.labels.a} --timeout=1h & kubectl delete pod tool; wait"
    on_workstation(
        world, f"{GRANT}; kubectl run lost --image=bitnami/kubectl --restart=Never --command -- sh -c '{script}'"
    )
    world.run(10)
    world.host.api.kubectl_commands.clear()
    on_workstation(world, "kubectl label pod tool a=b")
    world.run(5)
    log = on_workstation(world, "kubectl logs lost")[0]
    assert ("condition met" in log, "connection lost" in log, log.count("deleted")) == (True, True, 1), log
