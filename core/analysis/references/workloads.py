"""What a remedy must know of a workload: its related objects, and whether two of its Pods can run at once. Pure."""

import re
from dataclasses import dataclass
from typing import Any

from core.analysis.references.stores import CLIENT, EMBEDDED_DATABASE, STATELESS_VOLUMES, Store, settings_of, store_of
from core.kubernetes.controllers.workloads.replicas import scaled
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import template_of
from core.lib.kube.selectors import matches
from core.lib.kube.services import selects_labels
from core.terminal.kubectl.cli.kustomize.items import maps_at

KINDS = ("Deployment", "StatefulSet", "DaemonSet")
LONG_RUNNING = (*KINDS, "ReplicaSet", "ReplicationController", "Pod")
SHARED_ACCESS = {"ReadWriteMany", "ReadOnlyMany"}

# The simulation does not notice that two such servers hold different data, so a trial cannot rule them out.
DATA_STORE_NAME = re.compile(
    "activemq|aerospike|alertmanager|artemis|cassandra|clickhouse|cockroach|consul|couchbase|database|dragonfly|dynamo"
    "|elasticsearch|emqx|etcd|ghost|gitea|grafana|hazelcast|jaeger|jenkins|kafka|loki|meilisearch|memcache|milvus|minio"
    "|mongo|mosquitto|neo4j|nextcloud|opensearch|oracle|percona|pgvector|postg|prometheus|pulsar|qdrant|rabbit|redis"
    r"|redpanda|scylla|solr|sql|valkey|vault|weaviate|wordpress|zipkin|zookeeper|db\d*\b|\b(?:nats|registry)\b"
)
DATA_STORE_PORTS = {1433, 1521, 1883, 2181, 2379, 3306, 4222, 5432, 5672, 6379, 9042, 9092, 9200, 11211, 27017}
REPLICATION = re.compile(r"repl|slave|sentinel|cluster(?!\.local|-?ip)|wsrep|patroni|storage\W", re.I)
AUXILIARY = re.compile("metrics|exporter|reload")
SINGLETON = re.compile(r"\b(?:beat|controller|cron|operator|scheduler)\b")
DATA_DIRECTORY = re.compile(r"/(?:data|db|uploads)(?:/|$)|^/var/lib/(?!nginx)")


@dataclass(frozen=True, slots=True)
class Workload:
    """`obj` is one of the application's `objects`. They are valid, but may lack defaults and have null fields."""

    obj: Obj
    objects: list[Obj]

    @property
    def name(self) -> str:
        """Its `metadata.name`."""
        return str(self.obj["metadata"]["name"])

    @property
    def spec(self) -> Any:
        """Its own spec."""
        return self.obj["spec"]

    @property
    def pod_spec(self) -> Any:
        """The spec of its Pod template."""
        return template_of(self.obj)["spec"]

    @property
    def is_deployment(self) -> bool:
        """Whether its Pods are replaced without waiting for the old ones to be gone."""
        return bool(self.obj["kind"] == "Deployment")

    @property
    def replicas(self) -> int:
        """The number of Pods that it keeps at least."""
        autoscaler = self.autoscaler()
        count = autoscaler["spec"].get("minReplicas") if autoscaler else self.spec.get("replicas")
        return 1 if count is None else int(count)

    @property
    def is_single(self) -> bool:
        """Whether it may run only one Pod."""
        return self.replicas <= 1 and self.obj["kind"] != "DaemonSet"

    @property
    def is_owned(self) -> bool:
        """Whether another object manages it."""
        return bool(self.obj["metadata"].get("ownerReferences"))

    @property
    def is_recreated(self) -> bool:
        """Whether a rollout first stops all its Pods."""
        return bool((self.spec.get("strategy") or {}).get("type") == "Recreate")

    @property
    def max_unavailable(self) -> int:
        """The number of Pods that a Deployment's rollout stops before a new one is ready."""
        rolling = (self.spec.get("strategy") or {}).get("rollingUpdate") or {}
        limit = "100%" if self.is_recreated else rolling.get("maxUnavailable")
        count = scaled("25%" if limit is None else limit, self.replicas, up=False)
        return count or int(rolling.get("maxSurge") in (0, "0%"))

    @property
    def store(self) -> Store | None:
        """The data store that it runs."""
        return store_of(self.obj, self.neighbors("ConfigMap", "data"))

    @property
    def is_stateful(self) -> bool:
        """Whether more than a name, a port or a path shows that it keeps data."""
        return bool(self.obj["kind"] == "StatefulSet" or self.store or self.exclusive_volumes())

    @property
    def is_unreplicated(self) -> bool:
        """Whether it is a Deployment of several database servers, and no setting connects them."""
        if not (self.is_deployment and self.replicas > 1 and self.store and self.store.has_primary):
            return False
        configmaps, volumes = self.neighbors("ConfigMap", "data"), self.pod_spec.get("volumes") or ()
        settings = (text for each in self.pod_spec["containers"] for text in settings_of(each, configmaps, volumes))
        return not any(map(REPLICATION.search, settings))

    @property
    def spare(self) -> int:
        """The number of Pods that it can lose without stopping."""
        return (self.replicas - 1) // (2 if self.store and self.store.needs_majority else 1)

    def evictions(self) -> int:
        """Return how many Pods its first budget allows to be evicted at once."""
        if not self.budgets():
            return self.replicas
        spec = self.budgets()[0]["spec"]
        total = sum(each.replicas for each in self.under_same_budget())
        if spec.get("maxUnavailable") is not None:
            return scaled(spec["maxUnavailable"], total, up=True)
        return total - scaled(spec.get("minAvailable") or 0, total, up=True)

    def under_same_budget(self) -> list[Workload]:
        """Return the workloads that one of its budgets selects, including itself."""
        own = self.budgets()
        selected = (each for each in workloads_of(self.objects).values() if each.obj is self.obj or not each.is_owned)
        return [each for each in selected if any(budget in own for budget in each.budgets())]

    def neighbors(self, kind: str, field: str = "spec") -> list[Obj]:
        """Return the objects of `kind` in its namespace that have `field`."""
        namespace = namespace_of(self.obj)
        return [
            obj for obj in self.objects if obj["kind"] == kind and namespace_of(obj) == namespace and obj.get(field)
        ]

    def autoscaler(self) -> Obj | None:
        """Return the HorizontalPodAutoscaler that overrides its `replicas`."""
        for autoscaler in self.neighbors("HorizontalPodAutoscaler"):
            target = autoscaler["spec"].get("scaleTargetRef") or {}
            if (target.get("kind"), target.get("name")) == (self.obj["kind"], self.name):
                return autoscaler
        return None

    def has_other_autoscaler(self) -> bool:
        """Return whether KEDA or the cluster-proportional autoscaler sets its replicas."""
        targets = (each for obj in self.neighbors("ScaledObject") for each in maps_at(obj, "spec.scaleTargetRef"))
        flag = f"'--target=deployment/{self.name}'"
        return (
            any(each.get("name") == self.name for each in targets) or flag in str(self.neighbors("Deployment")).lower()
        )

    def budgets(self) -> list[Obj]:
        """Return the PodDisruptionBudgets that select its Pods."""
        labels = labels_of(template_of(self.obj))
        return [obj for obj in self.neighbors("PodDisruptionBudget") if matches(obj["spec"].get("selector"), labels)]

    def services(self) -> list[Obj]:
        """Return the Services that select its Pods."""
        return [obj for obj in self.neighbors("Service") if selects_labels(obj, labels_of(template_of(self.obj)))]

    def servers(self) -> list[tuple[Obj, int | str]]:
        """Return each container to which a Service forwards TCP, with the first such port."""
        containers = self.pod_spec["containers"]
        found = []
        for container in containers:
            declared = {port.get(key) for port in container.get("ports") or () for key in ("containerPort", "name")}
            ports = [port for port in self._target_ports() if port in declared]
            if len(containers) == 1:
                ports += [port for port in self._target_ports() if isinstance(port, int)]
            if ports and (container is containers[0] or not is_auxiliary(container)):
                found.append((container, ports[0]))
        return found

    def is_stateless(self) -> bool:
        """Return whether nothing suggests that a second Pod would split, lock or corrupt its data.

        A controller, or a workload that serves at most metrics, may have to run only once.
        """
        names = [port.get("name") or "" for each in self.services() for port in each["spec"].get("ports") or ()]
        is_singleton = self.is_single and (self.is_recreated or SINGLETON.search(self.name))
        return any("metrics" not in name for name in names) and not is_singleton and not self.has_data()

    def has_data(self) -> bool:
        """Return whether anything suggests that each Pod keeps data of its own."""
        configmaps = self.neighbors("ConfigMap", "data")
        settings = (text for each in self.pod_spec["containers"] for text in settings_of(each, configmaps))
        if self.is_stateful or any(map(EMBEDDED_DATABASE.search, settings)):
            return True
        if CLIENT.search(self.name) or self.autoscaler():
            return False
        return bool(
            DATA_STORE_NAME.search(self.name)
            or DATA_STORE_PORTS.intersection(self._target_ports())
            or any(map(self._stores_data, self.pod_spec["containers"]))
        )

    def exclusive_volumes(self) -> list[Obj]:
        """Return the volumes with data that Pods on two nodes cannot share."""
        claims = self.neighbors("PersistentVolumeClaim")
        shared = {claim["metadata"]["name"] for claim in claims if SHARED_ACCESS & set(claim["spec"]["accessModes"])}
        persistent = [volume for volume in self.pod_spec.get("volumes") or () if volume.keys() - STATELESS_VOLUMES]
        return [each for each in persistent if (each.get("persistentVolumeClaim") or {}).get("claimName") not in shared]

    def _stores_data(self, container: Obj) -> bool:
        repository = re.sub(r"^[^/]*[.:][^/]*/|[:@][^/]*$", "", container["image"])
        local = {volume["name"] for volume in self.pod_spec.get("volumes") or () if "emptyDir" in volume}
        paths = [mount["mountPath"] for mount in container.get("volumeMounts") or () if mount["name"] in local]
        return bool(DATA_STORE_NAME.search(repository)) or any(map(DATA_DIRECTORY.search, paths))

    def _target_ports(self) -> list[int | str]:
        ports = (port for service in self.services() for port in service["spec"].get("ports") or ())
        return [port.get("targetPort") or port["port"] for port in ports if port.get("protocol") in (None, "TCP")]


def is_auxiliary(sidecar: Obj) -> bool:
    """Return whether a sidecar only exports metrics or reloads configuration, so that no request needs it."""
    ports = [port.get("name") or "" for port in sidecar.get("ports") or ()]
    return bool(AUXILIARY.search(sidecar["name"]) or (ports and all(map(AUXILIARY.search, ports))))


def namespace_of(obj: Obj) -> str:
    """Return the namespace in which a namespaced object is created."""
    return obj["metadata"].get("namespace") or "default"


def workloads_of(objects: list[Obj]) -> dict[str, Workload]:
    """Return the workloads by `Kind/namespace/name`."""
    found = (obj for obj in objects if obj["kind"] in LONG_RUNNING and obj["apiVersion"] in ("v1", "apps/v1"))
    return {
        f"{obj['kind']}/{namespace_of(obj)}/{key_of(obj).name}": Workload(obj, objects)
        for obj in found
        if obj.get("spec")
    }
