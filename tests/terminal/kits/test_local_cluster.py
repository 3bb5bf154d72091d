"""A kit gives a cluster the node names, host ports and controllers of a course."""

import pytest

from tests.support.soak import in_soak
from tests.support.terminal.kits.course import with_kit
from tests.support.terminal.kits.local_cluster import FILES, PAGE, ROUTE, WEB, created
from tests.support.terminal.kits.transcripts import READY, assert_transcript
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

GATEWAY = "kubectl apply -f /usr/share/addons/gateway-api.yaml; sleep 2; kubectl apply -f /kit/gateway.yaml; sleep 2"
NODE_PORT = ("kubectl create service nodeport proxy --tcp=80:8000 --node-port=30080; sleep 3", ".*", 0)


@pytest.mark.parametrize("layout", ["managed", in_soak("kubeadm")])
def test_workers_have_the_names_of_the_course(tmp_path, layout):
    with learner_at(created(tmp_path, "--layout", layout)) as shell:
        assert_transcript(
            shell,
            ("kubectl get nodes", ".*k3d-a-agent-0 +Ready.*k3d-a-server-0 +Ready.*worker-3 +Ready.*", 0),
            ("kubectl label node k3d-a-agent-0 a=b", "node/k3d-a-agent-0 labeled\n", 0),
            ("minikube ssh hostname", "k3d-a-server-0\n", 0),
            WEB,
            ("docker exec k3d-a-agent-0 curl -s $(kubectl get svc web -o jsonpath={..clusterIP})", PAGE, 0),
        )


def test_minikube_ssh_prefers_the_node_of_that_name(tmp_path):
    with learner_at(created(tmp_path, config='[aliases.nodes]\nminikube = "worker-2"')) as shell:
        assert_transcript(shell, ("minikube ssh hostname", ".*minikube\n", 0))


def test_commands_of_a_local_cluster_say_what_they_ignore():
    with learner_at(World(workers=1)) as shell:
        assert_transcript(
            shell,
            ("k3d cluster create -p 9090:80@loadbalancer", ".*no effect: -p 9090:80@loadbalancer.*kit.toml.*", 0),
            ("kind create cluster --config a.yaml", ".*no effect: --config a.yaml.*", 0),
            ("kind delete cluster", "kind: .*already running.*", 127),
            ("docker exec worker-1 sh -c 'hostname; exit 3'", "worker-1\n", 3),
            ("echo a | docker exec -i worker-1 cat", "a\n", 0),
            ("docker stop worker-1", ".*worker-1 is a node.*", 1),
            ("docker exec worker-9 ls", ".*No such container: worker-9\n", 1),
        )


def test_docker_points_to_the_dashboard_for_a_node():
    verbs = ("pause", "unpause", "restart", "start", "kill -s STOP", "rm -f", "logs", "inspect", "stats")
    with learner_at(World(workers=1)) as shell:
        assert_transcript(
            shell,
            *((f"docker {verb} worker-1", ".*worker-1 is a node.*dashboard.*", 1) for verb in verbs),
            ("podman container pause worker-1", ".*worker-1 is a node.*", 1),
            ("docker network disconnect kind worker-1", ".*worker-1 is a node.*", 1),
            ("docker cp a worker-1:/a", ".*worker-1 is a node.*", 1),
            ("docker pause web", "(?!.*is a node).*docker pause is not simulated.*", 1),
            ("docker ps >/dev/null", ".*kubectl get nodes.*", 0),
            ("docker ps -q", "", 0),
        )


def test_ingress_of_another_controller():
    with learner_at(with_kit(World(workers=1), FILES)) as shell:
        assert_transcript(
            shell,
            WEB,
            (f"sed s,acme/proxy,traefik:v3.1, /kit/proxy.yaml | kubectl apply -f -; {READY}", "Warn.*simulated.*", 0),
            NODE_PORT,
            (f"kubectl apply -f /kit/class.yaml; {ROUTE}acme", ".*Warning: .*simulated.*acme.io/controller.*", 0),
            *((f"curl -sS localhost:{port}", PAGE, 0) for port in (9090, 9091, 9092)),
            ("kubectl exec web -- curl -sSk https://$(kubectl get po proxy -o jsonpath={..podIP}):8443", PAGE, 0),
            ("sleep 1; kubectl get ingress", ".*198.51.100.1.*", 0),
            (f"kubectl delete ingress web; {ROUTE}traefik; curl -s localhost:9090", ".*Warning" + PAGE, 0),
            (f"kubectl delete ingress web; {ROUTE}other; curl -s localhost:9090", ".*404.*", 0),
            ("kubectl delete pod proxy; curl -sS localhost:9092", ".*cluster-viz: .*port 8000.*", 7),
        )


def test_gateway_of_another_controller():
    world = with_kit(World(workers=1), FILES | {"kit.toml": ""})
    with learner_at(world) as shell:
        assert_transcript(shell, WEB, (GATEWAY, ".*Warning: cluster-viz: .*acme.io/controller is not simulated.*", 0))
        with_kit(world, FILES)
        assert_transcript(
            shell,
            ("kubectl wait --for=condition=Programmed gateway/web", ".*condition met\n", 0),
            (f"kubectl apply -f /kit/proxy.yaml; {READY}", ".*", 0),
            NODE_PORT,
            *((f"curl -sS localhost:{port}", PAGE, 0) for port in (9090, 9091, 9092)),
            ("kubectl delete gateway web; curl -s localhost:9091", ".*404.*simulated.*", 0),
        )
