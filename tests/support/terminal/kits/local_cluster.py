"""A kit that sets node names, host ports and controllers."""

from django.core.management import call_command

from core.models import Cluster
from core.simulator.engine.clock import ManualClock
from tests.support.terminal.kits.transcripts import READY
from tests.support.world import World

CONFIG = """
[aliases.images]
"bitnami/redis" = "redis"
"traefik" = "ingress"
"acme/proxy" = "gateway"
[aliases.controllers]
"acme.io/controller" = ["ingress", "gateway"]
"traefik" = "ingress"
[aliases.nodes]
"k3d-a-server-0" = "worker-1"
"k3d-a-agent-0" = "worker-2"
[aliases.ports]
9090 = 80
9091 = 30080
9092 = 8000
"""
FILES = {
    "kit.toml": CONFIG,
    "class.yaml": """---
{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: acme},
  spec: {controller: acme.io/controller}}""",
    "gateway.yaml": """
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: acme}
spec: {controllerName: acme.io/controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: web}
spec: {gatewayClassName: acme, listeners: [{name: http, port: 80, protocol: HTTP}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: web}
spec: {parentRefs: [{name: web}], rules: [{backendRefs: [{name: web, port: 80}]}]}
""",
    "proxy.yaml": """
apiVersion: v1
kind: Pod
metadata: {name: proxy, labels: {app: proxy}}
spec:
  containers:
  - name: proxy
    image: acme/proxy
    args: [--ping]
    ports: [{containerPort: 8000, hostPort: 8000}, {containerPort: 8443}, {containerPort: 9000}]
    readinessProbe: {httpGet: {path: /ping, port: 9000}}
""",
}
WEB = (f"kubectl run web --image=nginx --port=80 --expose; {READY}", ".*", 0)
PAGE = ".*Welcome to nginx.*"
ROUTE = "kubectl create ingress web '--rule=/*=web:80' --class="


def world_of(cluster, now=0):
    cluster.refresh_from_db()
    world = World.__new__(World)
    world._live_in(cluster, ManualClock(max(now, cluster.clock_base)))
    return world


def created(tmp_path, *options, config=CONFIG):
    (tmp_path / "course").mkdir()
    (tmp_path / "course/kit.toml").write_text(config)
    call_command("cluster", "create", "c", "--members=1", "--profile=instant", "--kit", tmp_path / "course", *options)
    world = world_of(Cluster.objects.get(name="c"))
    world.run(40)
    return world
