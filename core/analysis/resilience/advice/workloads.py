"""What a remedy must know of a workload: its related objects, and whether several of its Pods can run at once. Pure."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from core.lib.kube.objects import Obj
from core.lib.kube.selectors import matches, set_selector

KINDS = ("Deployment", "StatefulSet", "DaemonSet")
STATELESS_VOLUMES = {"name", "configMap", "downwardAPI", "emptyDir", "image", "projected", "secret"}
SHARED_ACCESS = {"ReadWriteMany", "ReadOnlyMany"}

# The simulation does not notice that two such servers hold different data, so a trial cannot rule them out.
DATA_STORE_NAME = re.compile(
    "activemq|aerospike|alertmanager|artemis|cassandra|clickhouse|cockroach|consul|couchbase|database|dragonfly|dynamo"
    "|elasticsearch|emqx|etcd|ghost|gitea|grafana|hazelcast|jaeger|jenkins|kafka|loki|meilisearch|memcache|milvus|minio"
    "|mongo|mosquitto|neo4j|nextcloud|opensearch|oracle|percona|pgvector|postg|prometheus|pulsar|qdrant|rabbit|redis"
    r"|redpanda|scylla|solr|sql|valkey|vault|weaviate|wordpress|zipkin|zookeeper|db\d*\b|\b(?:nats|registry)\b"
)
DATA_STORE_PORTS = {1433, 1521, 1883, 2181, 2379, 3306, 4222, 5432, 5672, 6379, 9042, 9092, 9200, 11211, 27017}
EMBEDDED_DATABASE = re.compile(
    r"sqlite|jdbc:(?:h2|hsqldb):(?:file|mem)|(?:db|database)\w{0,9}=h2$|=\.?/[\w./-]+\.db$", re.I
)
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
        return self.spec["template"]["spec"]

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

    def neighbors(self, kind: str) -> list[Obj]:
        """Return the objects of `kind` in its namespace."""
        namespace = namespace_of(self.obj)
        return [
            obj for obj in self.objects if obj["kind"] == kind and namespace_of(obj) == namespace and obj.get("spec")
        ]

    def autoscaler(self) -> Obj | None:
        """Return the HorizontalPodAutoscaler that overrides its `replicas`."""
        for autoscaler in self.neighbors("HorizontalPodAutoscaler"):
            target = autoscaler["spec"].get("scaleTargetRef") or {}
            if (target.get("kind"), target.get("name")) == (self.obj["kind"], self.name):
                return autoscaler
        return None

    def budgets(self) -> list[Obj]:
        """Return the PodDisruptionBudgets that select its Pods."""
        return [
            obj for obj in self.neighbors("PodDisruptionBudget") if matches(obj["spec"].get("selector"), self._labels())
        ]

    def services(self) -> list[Obj]:
        """Return the Services that select its Pods."""
        selecting = (obj for obj in self.neighbors("Service") if obj["spec"].get("selector"))
        return [obj for obj in selecting if set_selector(obj["spec"]["selector"])(self._labels())]

    def servers(self) -> list[tuple[Obj, int | str]]:
        """Return each container to which a Service forwards TCP, with the first such port."""
        containers = self.pod_spec["containers"]
        found = []
        for container in containers:
            declared = {port.get(key) for port in container.get("ports") or () for key in ("containerPort", "name")}
            ports = [port for port in self._target_ports() if port in declared]
            if len(containers) == 1:
                ports += [port for port in self._target_ports() if isinstance(port, int)]
            if ports:
                found.append((container, ports[0]))
        return found

    def is_stateless(self) -> bool:
        """Return whether nothing suggests that a second Pod would split, lock or corrupt its data.

        A workload without a Service can be a scheduler or a consumer that must run only once.
        """
        return bool(self.services()) and not (
            self.obj["kind"] == "StatefulSet"
            or self.has_exclusive_volume()
            or DATA_STORE_NAME.search(self.name)
            or DATA_STORE_PORTS.intersection(self._target_ports())
            or any(map(self._stores_data, self.pod_spec["containers"]))
        )

    def has_exclusive_volume(self) -> bool:
        """Return whether a volume has data that Pods on two nodes cannot share."""
        claims = self.neighbors("PersistentVolumeClaim")
        shared = {claim["metadata"]["name"] for claim in claims if SHARED_ACCESS & set(claim["spec"]["accessModes"])}
        persistent = [volume for volume in self.pod_spec.get("volumes") or () if volume.keys() - STATELESS_VOLUMES]
        return any((volume.get("persistentVolumeClaim") or {}).get("claimName") not in shared for volume in persistent)

    def _stores_data(self, container: Obj) -> bool:
        if any(map(EMBEDDED_DATABASE.search, self._settings(container))):
            return True
        repository = re.sub(r"^[^/]*[.:][^/]*/|[:@][^/]*$", "", container["image"])
        local = {volume["name"] for volume in self.pod_spec.get("volumes") or () if "emptyDir" in volume}
        paths = [mount["mountPath"] for mount in container.get("volumeMounts") or () if mount["name"] in local]
        return bool(DATA_STORE_NAME.search(repository)) or any(map(DATA_DIRECTORY.search, paths))

    def _settings(self, container: Obj) -> Iterator[str]:
        """Yield the arguments, and `NAME=value` for the variables and the ConfigMaps that they come from."""
        variables = container.get("env") or ()
        yield from map(str, container.get("args") or ())
        yield from (f"{each['name']}={each.get('value')}" for each in variables)
        references = [(each.get("valueFrom") or {}).get("configMapKeyRef") for each in variables]
        references += [each.get("configMapRef") for each in container.get("envFrom") or ()]
        keys = {(namespace_of(self.obj), each.get("name")) for each in references if each}
        for obj in self.objects:
            if obj["kind"] == "ConfigMap" and (namespace_of(obj), obj["metadata"].get("name")) in keys:
                yield from (f"{name}={value}" for name, value in (obj.get("data") or {}).items())

    def _target_ports(self) -> list[int | str]:
        ports = (port for service in self.services() for port in service["spec"].get("ports") or ())
        return [port.get("targetPort") or port["port"] for port in ports if port.get("protocol") in (None, "TCP")]

    def _labels(self) -> Any:
        return (self.spec["template"].get("metadata") or {}).get("labels") or {}


def namespace_of(obj: Obj) -> str:
    """Return the namespace in which a namespaced object is created."""
    return obj["metadata"].get("namespace") or "default"


def workloads_of(objects: list[Obj]) -> list[Workload]:
    """Return the workloads that run Pods. An owner would undo a change, so owned ones are left out."""
    found = (Workload(obj, objects) for obj in objects if obj["kind"] in KINDS and obj["apiVersion"] == "apps/v1")
    return [each for each in found if each.replicas and not each.obj["metadata"].get("ownerReferences")]
