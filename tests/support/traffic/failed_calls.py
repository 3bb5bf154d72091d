"""A cluster in which each client fails in another way."""

from core.lib.kube.ingresses import CONTROLLER_ADDRESS, INGRESSES
from core.lib.kube.users import USERS
from tests.support.builders import make_pod, make_service
from tests.support.linux.network.ingresses import ingress
from tests.support.traffic.clusters import add_client, isolate, kubectl
from tests.support.world import World, played_once

SECRET_HOST, CONFIGURED_HOST = "hunter2-host", "configured-host"
TOKEN = "$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)"
API_CALL = f'curl -sk -H "Authorization: Bearer {TOKEN}" https://kubernetes/apis/apps/v1/deployments'


def add_script(world: World, name: str, script: str, image: str = "busybox:1.36") -> None:
    pod = make_pod(name).image(image).label("app", name)
    pod.container["command"] = ["sh", "-c", script]
    pod.container["envFrom"] = [{"secretRef": {"name": "hosts"}}, {"configMapRef": {"name": "hosts"}}]
    world.create("pods", pod.obj())


@played_once
def failing_clients() -> World:
    world = World("demo", members=1, workers=2)
    kubectl(world, f"create secret generic hosts --from-literal=SECRET={SECRET_HOST}")
    kubectl(world, f"create configmap hosts --from-literal=CONFIGURED={CONFIGURED_HOST}")
    kubectl(world, "create deployment web --image=nginx:1.27 --replicas=3")
    kubectl(world, "expose deployment web --name=closed --port=80 --target-port=8080")
    world.create("pods", make_pod("db").image("nginx:1.27").label("app", "db").obj())
    for name in ("web", "db"):
        world.create("services", make_service(name).selects(app=name).port(80).obj())
    isolate(world, {"app": "db"})
    egress = {"podSelector": {"matchLabels": {"app": "isolated"}}, "policyTypes": ["Egress"]}
    policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "spec": egress}
    world.create(
        "networkpolicies.networking.k8s.io", policy | {"metadata": {"name": "no-egress", "namespace": "default"}}
    )
    world.run(8)
    site = ingress(("shop.example", "/", "Exact", "web"), ("shop.example", "/old", "Exact", "closed"), name="site")
    site["metadata"]["annotations"] = {USERS: "20 /; 5 /api; 2 /old"}
    world.create(INGRESSES, site)
    hosts = {"good": "web.default", "typo": "wbe", "refused": "closed", "dropped": "db", "isolated": "web"}
    for name, host in (hosts | {"public": "example.com", "unrouted": f"{CONTROLLER_ADDRESS}/x?key=1"}).items():
        add_client(world, name, f"http://{host}")
    add_script(world, "thrice", "for i in 1 2 3; do wget -q http://gone; sleep 1; done; sleep 999")
    add_script(world, "secret", "while sleep 2; do wget -q http://$SECRET; wget -q http://$CONFIGURED; done")
    add_script(world, "kubectl", "while sleep 3; do kubectl get pods; done", "bitnami/kubectl:1.31")
    add_script(world, "curl", f"while sleep 3; do {API_CALL}; done", "curlimages/curl:8.10.1")
    for _ in range(33):
        world.run(1)
    return world
