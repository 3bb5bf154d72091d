"""A cluster with a Deployment, a webhook server and a Pod for streams, and the clients that use them."""

from functools import partial

from bench.manifests import deployment
from bench.streams import PODS
from core.lib.kube.objects import Obj
from tests.support.kills import clients
from tests.support.kills.clients import CONFIG_MAPS, DEPLOYMENTS, FILE, PATIENCE, REPLICA_SETS, REVIEWED
from tests.support.kills.observations import Observations
from tests.support.kubernetes.apiserver.webhooks.cluster import AGNHOST, hook
from tests.support.machine import Machine, eventually
from tests.support.simulator.engine.streams.inline import pod

WATCHED = (CONFIG_MAPS, PODS, DEPLOYMENTS, REPLICA_SETS)
ACTIVE = (clients.Writer, clients.WebhookWriter, clients.Rollouts, clients.Exec, clients.LogFollower)


class Workload:
    """With `reviews_pods`, the ReplicaSet controller's writes also wait for the webhook."""

    def __init__(self, machine: Machine, name: str, *, reviews_pods: bool) -> None:
        self.cluster = machine.cluster(name)
        self.seen = Observations()
        self.clients = [kind(machine.cluster(name), self.seen) for kind in ACTIVE]
        self.clients += [clients.Watcher(machine.cluster(name), self.seen, path) for path in WATCHED]
        self._start_pods()
        self._register_webhook()
        app = deployment(3, "app")
        app["spec"]["revisionHistoryLimit"] = 1
        app["spec"]["template"]["metadata"]["labels"] = {"app": "app"} | (REVIEWED if reviews_pods else {})
        self._create(DEPLOYMENTS, app)

    def check(self) -> None:
        """Compare what the clients were told with what the cluster has now."""
        self.seen.check_present({path: self._list(path) for path in WATCHED})
        self.seen.check_history(lambda path, at: self._list(path, resourceVersion=at, resourceVersionMatch="Exact"))
        for client in self.clients:
            eventually(partial(client.attempt, client.check), PATIENCE)

    def _start_pods(self) -> None:
        eventually(lambda: self._list("/api/v1/namespaces/default/serviceaccounts"), PATIENCE)
        self._create(PODS, pod("box", "busybox:1.36", "sh", "-c", f"touch {FILE}; tail -f {FILE}"))
        self._create(PODS, pod("agnhost", **AGNHOST))
        spec = {"selector": {"app": "agnhost"}, "ports": [{"port": 443, "targetPort": 8443}]}
        self._create("/api/v1/namespaces/default/services", {"metadata": {"name": "agnhost"}, "spec": spec})
        eventually(lambda: len(self.cluster.ready_pods()) == 2, PATIENCE)

    def _register_webhook(self) -> None:
        webhook = hook("/add-label", objectSelector={"matchLabels": REVIEWED})
        webhook["rules"][0] |= {"operations": ["CREATE"], "resources": ["configmaps", "pods"]}
        webhook["clientConfig"]["service"]["namespace"] = "default"
        configuration = {"metadata": {"name": "label"}, "webhooks": [webhook]}
        self._create("/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations", configuration)

    def _create(self, path: str, obj: Obj) -> None:
        response = self.cluster.post(path, obj)
        assert response.ok, response.text

    def _list(self, path: str, **query: object) -> list[Obj]:
        found = self.cluster.get(path, **query)
        assert "items" in found, f"cannot list {path} with {query}: {found}"
        return found["items"]
