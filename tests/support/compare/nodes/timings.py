"""Times a rollout, a drain and a lost node, while a Pod on another node sends a request every second."""

from collections.abc import Callable
from itertools import pairwise

from core.lib.kube.objects import Obj
from tests.support.compare.nodes.case_files import expand, expand_container, resource_of
from tests.support.compare.nodes.clusters import Cluster
from tests.support.compare.nodes.runner import evict, is_ready, new_namespace, workers

Figures = dict[str, int]
TIMEOUT = 600
TOLERANCE = 15  # seconds: a heartbeat's period, and that of the node controller
LABELS = {"app": "web"}
SERVER = {
    "name": "web",
    "script": "echo ok > /tmp/index.html; httpd -p 8080 -h /tmp; trap 'exit 0' TERM; sleep 9999 & wait",
    "readinessProbe": {"tcpSocket": {"port": 8080}, "initialDelaySeconds": 30, "periodSeconds": 2, "timeoutSeconds": 9},
    "lifecycle": {"preStop": {"sleep": {"seconds": 10}}},
}
CLIENT = "while sleep 1; do echo $(date +%s) $(timeout 2 wget -qO- $WEB_SERVICE_HOST 2>&1); done"


class Application:
    """One replica behind a Service. It starts on `node`, the last worker, and its client runs on the first."""

    def __init__(self, cluster: Cluster, namespace: str) -> None:
        self.cluster, self.namespace = cluster, namespace
        nodes = workers(cluster)
        self.node, self.began = nodes[-1], cluster.now()
        term = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": [self.node]}]}
        affinity = {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 100, "preference": term}]}
        spec = {"containers": [expand_container(SERVER)], "affinity": {"nodeAffinity": affinity}}
        template = {"metadata": {"labels": LABELS}, "spec": spec}
        self._create("Service", "web", {"selector": LABELS, "ports": [{"port": 80, "targetPort": 8080}]})
        self._create("Deployment", "web", {"selector": {"matchLabels": LABELS}, "template": template}, "apps/v1")
        self.wait(lambda: any(map(is_ready, self.pods().values())))
        (self.old,) = self.pods()
        self._create("Pod", "client", {"nodeName": nodes[0], "containers": [{"name": "main", "script": CLIENT}]})
        self.wait(lambda: is_ready(self.pods()["client"]) and self._is_served())
        self.earlier_requests, self.began = len(self._requests()), cluster.now()

    def pods(self) -> dict[str, Obj]:
        return {pod["metadata"]["name"]: pod for pod in self.cluster.api("list", "pods", self.namespace)["items"]}

    def wait(self, is_done: Callable[[], bool]) -> int:
        """Return the seconds from the disruption until a condition holds."""
        while not is_done():
            if self.cluster.now() > self.began + TIMEOUT:
                raise TimeoutError(f"the Pods in {self.namespace} did not reach the expected state")
            self.cluster.sleep(1)
        return round(self.cluster.now() - self.began)

    def wait_for_removal(self) -> Figures:
        return {"The old Pod is gone after": self.wait(lambda: self.old not in self.pods())}

    def wait_for_replacement(self) -> Figures:
        def is_replaced() -> bool:
            return any(is_ready(pod) for name, pod in self.pods().items() if name not in (self.old, "client"))

        return {"The new Pod is ready after": self.wait(is_replaced)}

    def failures(self) -> Figures:
        self.wait(self._is_served)
        requests = self._requests()[self.earlier_requests :]
        failed = [(end - start, text) for (start, text), (end, _) in pairwise(requests) if text != "ok"]
        refused = sum(seconds for seconds, text in failed if "refused" in text)
        return {"Requests fail for": sum(seconds for seconds, _ in failed), "Connections are refused for": refused}

    def _is_served(self) -> bool:
        return [text for _, text in self._requests()[-3:]] == ["ok"] * 3

    def _requests(self) -> list[tuple[int, str]]:
        lines = (line.partition(" ") for line in self.cluster.log(self.pods()["client"], "main").splitlines())
        return [(int(time), text) for time, _, text in lines if time.isdecimal()]

    def _create(self, kind: str, name: str, spec: Obj, version: str = "v1") -> None:
        manifest = expand({"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec})
        self.cluster.api("create", resource_of(manifest), self.namespace, body=manifest)


def rollout(app: Application) -> Figures:
    patch = {"spec": {"template": {"metadata": {"annotations": {"version": "2"}}}}}
    app.cluster.api("patch", "deployments.apps", app.namespace, "web", patch)
    return app.wait_for_replacement() | app.wait_for_removal()


def drain(app: Application) -> Figures:
    """Cordon the node and evict the replica, as `kubectl drain --pod-selector` does."""
    app.cluster.api("patch", "nodes", name=app.node, body={"spec": {"unschedulable": True}})
    try:
        evict(app.cluster, app.namespace, app.old)
        return app.wait_for_removal() | app.wait_for_replacement()
    finally:
        app.cluster.api("patch", "nodes", name=app.node, body={"spec": {"unschedulable": None}})


def lost_node(app: Application) -> Figures:
    app.cluster.power_off(app.node)
    return {
        "The node is not ready after": app.wait(lambda: not is_ready(app.cluster.api("get", "nodes", name=app.node))),
        "The old Pod is evicted after": app.wait(lambda: "deletionTimestamp" in app.pods()[app.old]["metadata"]),
    } | app.wait_for_replacement()


DISRUPTIONS = {"rollout": rollout, "drain": drain, "lost-node": lost_node}


def measure(cluster: Cluster, disruption: str) -> Figures:
    with new_namespace(cluster) as namespace:
        app = Application(cluster, namespace)
        return DISRUPTIONS[disruption](app) | app.failures()


def disagreements(real: Figures, simulated: Figures) -> list[str]:
    """Return the figures that are too far apart, or zero on only one side."""
    return [
        name
        for name in real
        if abs(real[name] - simulated[name]) > TOLERANCE or bool(real[name]) != bool(simulated[name])
    ]
