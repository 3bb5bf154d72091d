"""What Helm charts and add-ons commonly render raises no notice, although a similar mistake does."""

import pytest

from core.lib.kube.objects import Obj
from tests.support.analysis.incidents.manifests import claim, fields, manifest, workload
from tests.support.analysis.why.notices import noticed
from tests.support.web.dashboard.scene import scene

pytestmark = pytest.mark.quick

SCRATCH = "volumes: [{name: v, emptyDir: {}}]"
CLAIM = "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]"
OVERRIDE = "envFrom: [{configMapRef: {name: defaults}}], env: [{name: MODE, value: slow}]"
DEFAULTS = manifest("ConfigMap", "defaults", "data: {MODE: fast}")
CLASSES = "{apiGroups: [networking.k8s.io], resources: [ingressclasses], verbs: [get, list]}"
TAINTED = manifest("Node", "worker-1", "spec: {taints: [{key: repair, effect: NoExecute}]}")


def from_chart(obj: Obj) -> Obj:
    return obj | {"metadata": obj["metadata"] | fields("labels: {app.kubernetes.io/managed-by: Helm}")}


def role(kind: str, rule: str) -> Obj:
    return manifest(kind, "app", f"rules: [{rule}]")


def bound(kind: str, rule: str, subject: str = "{kind: ServiceAccount, name: app, namespace: default}") -> list[Obj]:
    binding = manifest(f"{kind}Binding", "app", f"roleRef: {{kind: {kind}, name: app}}, subjects: [{subject}]")
    return [role(kind, rule), binding]


def reading(resource: str) -> Obj:
    return role("ClusterRole", f"{{apiGroups: [''], resources: [{resource}], verbs: [get]}}")


def including(pattern: str) -> list[Obj]:
    files = {"nginx.conf": f"http {{ include {pattern}; }}", "site.conf": "server { listen 8080; }"}
    mounts = (
        "{name: main, mountPath: /etc/nginx/nginx.conf, subPath: nginx.conf}",
        "{name: site, mountPath: /etc/sites/site.conf, subPath: site.conf}",
    )
    volumes = "{name: main, configMap: {name: main}}, {name: site, configMap: {name: site}}"
    return [
        workload("web", f"volumeMounts: [{', '.join(mounts)}]", f"volumes: [{volumes}]"),
        *(manifest("ConfigMap", name) | {"data": files} for name in ("main", "site")),
    ]


def redis_with(source: str) -> Obj:
    container = "image: 'redis:7', volumeMounts: [{name: v, mountPath: /mnt/store}]"
    return workload("cache", container, f"volumes: [{{name: v, {source}}}]")


def mysql_for(user: str) -> Obj:
    variables = f"{{name: MYSQL_ROOT_PASSWORD, value: a}}, {{name: MYSQL_USERNAME, value: {user}}}"
    return workload("db", f"image: 'mysql:8.4', env: [{variables}]")


def with_account(subject: str) -> list[Obj]:
    app = workload(pod="serviceAccountName: monitoring")
    return [app, manifest("ServiceAccount", "monitoring"), *bound("ClusterRole", CLASSES, subject)]


PAIRS = {
    # the ordinary objects, and the mistake that resembles them
    "the kubelet's API": ([reading("nodes/stats")], [reading("nodes/statsu")]),
    "a rule in both roles": (
        [*bound("Role", CLASSES), *bound("ClusterRole", CLASSES)],
        [*bound("Role", CLASSES), *bound("ClusterRole", CLASSES, "{kind: User, name: ann}")],
    ),
    "a group of Kubernetes": (
        with_account("{kind: Group, name: 'system:monitoring'}"),
        with_account("{kind: Group, name: monitoring}"),
    ),
    "a disabled sidecar's volume": ([from_chart(workload(pod=SCRATCH))], [workload(pod=SCRATCH)]),
    "a chart's claim": ([from_chart(workload(pod=SCRATCH))], [from_chart(workload(pod=CLAIM)), claim("data")]),
    "an overridden default": (
        [DEFAULTS, from_chart(workload("web", OVERRIDE))],
        [DEFAULTS, workload("web", OVERRIDE)],
    ),
    "a toleration for any key": (
        [TAINTED, workload(kind="DaemonSet", pod="tolerations: [{operator: Exists, effect: NoSchedule}]")],
        [TAINTED, workload(kind="DaemonSet", pod="tolerations: [{key: repair, operator: Exists, effect: NoSchedule}]")],
    ),
    "a relative include": (including("../sites/*.conf"), including("sites/*.conf")),
    "a directory of the node's system": (
        [redis_with("hostPath: {path: /sys}")],
        [redis_with("hostPath: {path: /srv/redis}")],
    ),
    "a file of the node": (
        [redis_with("hostPath: {path: /srv/license, type: File}")],
        [redis_with("hostPath: {path: /srv/redis, type: DirectoryOrCreate}")],
    ),
    "the user root": ([mysql_for("root")], [mysql_for("shop")]),
    "a volume that ends with its Pod": (
        [redis_with("csi: {driver: secrets-store.csi.k8s.io}")],
        [redis_with("persistentVolumeClaim: {claimName: data}")],
    ),
}


def notices_about(objects: list[Obj]) -> list[str]:
    def placed(obj: Obj) -> Obj:
        is_namespaced = not obj["kind"].startswith(("Cluster", "Node"))
        return obj | {"metadata": obj["metadata"] | {"namespace": "default"}} if is_namespaced else obj

    return noticed(scene(*map(placed, objects)))


@pytest.mark.parametrize(("ordinary", "mistake"), PAIRS.values(), ids=PAIRS)
def test_only_the_mistake_has_a_notice(ordinary: list[Obj], mistake: list[Obj]) -> None:
    assert notices_about(ordinary) == []
    assert len(notices_about(mistake)) == 1
