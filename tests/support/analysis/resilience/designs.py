"""Sound designs, and a way to change one of their fields."""

import yaml

from core.analysis.resilience.analysis import analyze
from core.analysis.resilience.manifests import read_files
from core.analysis.resilience.results import Impact, Options
from core.lib.kube.objects import clone
from core.lib.kube.wellknown import HOSTNAME, ZONE
from core.terminal.kubectl.cli.kustomize.items import maps_at

POD = "spec.template.spec"
CONTAINER = f"{POD}.containers[0]"
DISK = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
APART = "requiredDuringSchedulingIgnoredDuringExecution"


def named(api_version, kind, name, **spec):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec}


def server(name, image="registry.example.com/acme/app:1", port=8080, kind="Deployment", **fields):
    """Return a workload with every safeguard, its Service and its budget."""
    selector = {"matchLabels": {"app": name}}
    container = {
        "name": "main",
        "image": image,
        "ports": [{"containerPort": port}],
        "readinessProbe": {"tcpSocket": {"port": port}, "initialDelaySeconds": 40, "periodSeconds": 2},
        "lifecycle": {"preStop": {"sleep": {"seconds": 5}}},
    }
    rule = {"maxSkew": 1, "whenUnsatisfiable": "ScheduleAnyway", "labelSelector": selector}
    spreading = [rule | {"topologyKey": key} for key in (ZONE, HOSTNAME)]
    pod = {"containers": [container | fields], "topologySpreadConstraints": spreading}
    template = {"metadata": {"labels": {"app": name}}, "spec": pod}
    return [
        named("apps/v1", kind, name, replicas=3, selector=selector, template=template),
        named("v1", "Service", name, selector={"app": name}, ports=[{"port": port}]),
        named("policy/v1", "PodDisruptionBudget", name, selector=selector, maxUnavailable=1),
    ]


def store(name, image, port, path, **fields):
    objects = server(name, image, port, "StatefulSet", volumeMounts=[{"name": "data", "mountPath": path}], **fields)
    objects[0]["spec"].update(serviceName=name, volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": DISK}])
    objects[1]["spec"]["clusterIP"] = "None"
    return objects


def changed(objects, kind, values):
    """Return a copy in which the first object of `kind` has these values by path. None deletes a field or the object."""
    objects = list(map(clone, objects))
    obj = next(each for each in objects if each["kind"] == kind)
    for path, value in (values or {}).items():
        parents, _, name = path.replace("[0]", "").rpartition(".")
        parent = next(maps_at(obj, parents))
        parent[name] = value
        if value is None:
            del parent[name]
    return [each for each in objects if values or each is not obj]


def _one_in_each_zone():
    term = {"topologyKey": ZONE, "labelSelector": {"matchLabels": {"app": "web"}}}
    values = {
        f"{POD}.topologySpreadConstraints": None,
        f"{POD}.affinity": {"podAntiAffinity": {APART: [term]}},
        "spec.strategy": {"rollingUpdate": {"maxUnavailable": 1}},
    }
    return changed(server("web"), "Deployment", values)


def _autoscaled():
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    spec = {"scaleTargetRef": target, "minReplicas": 2, "maxReplicas": 5}
    objects = changed(server("web"), "Deployment", {"spec.replicas": None})
    return [*objects, named("autoscaling/v2", "HorizontalPodAutoscaler", "web", **spec)]


def _with_database():
    password = {"name": "POSTGRES_PASSWORD", "value": "open-sesame"}
    database = store("db", "postgres:16", 5432, "/var/lib/postgresql", env=[password])
    del database[1]["spec"]["clusterIP"]
    return server("web", env=[{"name": "DATABASE_URL", "value": "postgres://db:5432/app"}]) + database


DESIGNS = {
    "stateless": server("web"),
    "zonal": _one_in_each_zone(),
    "autoscaled": _autoscaled(),
    "database": _with_database(),
    "quorum": store("zk", "zookeeper:3.9", 2181, "/data"),
}


def text_of(objects):
    return yaml.dump_all(map(clone, objects), sort_keys=False)


def report_of(objects, *faults, advice=False, **options):
    *_, report = analyze(
        read_files({"app.yaml": text_of(objects).encode()}), Options(faults=faults, advice=advice, **options)
    )
    assert report.start_incident is None
    return report


def avoidable(report):
    return [each for each in report.findings if each.impact != Impact.UNAVOIDABLE]
