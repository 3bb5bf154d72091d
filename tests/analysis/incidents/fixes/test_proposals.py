"""Each case is a manifest that is faulty from the start, in a namespace of its own. Its first object is the subject."""

import pytest

from core.analysis.why.similarity import is_near
from core.analysis.why.subjects import address_of
from core.lib.kube.objects import Key, Obj
from core.terminal.kubectl.manifest.resources import row_of
from tests.support.analysis.incidents.corrections import agreed_proposal, summary
from tests.support.analysis.incidents.manifests import claim, client, create, manifest, policy, service, workload
from tests.support.soak import sweep
from tests.support.traffic.clusters import view_of
from tests.support.world import World

NONE = ""
WEB, REDIS = (workload(), service()), "image: 'redis:7'"


def reads(*keys: str, name: str = "settings") -> Obj:
    entries = (f"{{name: V{key}, valueFrom: {{configMapKeyRef: {{name: {name}, key: {key}}}}}}}" for key in keys)
    return workload(container=f"env: [{', '.join(entries)}]")


def settings(*keys: str) -> Obj:
    return manifest("ConfigMap", "settings") | {"data": dict.fromkeys(keys, "x")}


def mounts(volume: str, **options: str) -> Obj:
    return workload("web", "volumeMounts: [{name: v, mountPath: /v}]", f"volumes: [{{name: v, {volume}}}]", **options)


def secret(written: str, *names: str, **options: str) -> tuple[Obj, ...]:
    return mounts(f"secret: {{secretName: {written}}}", **options), *(manifest("Secret", name) for name in names)


def image(name: str) -> Obj:
    return workload(container=f"image: '{name}'")


def ingress(name: str, port: int, spec: str = "") -> Obj:
    backend = f"defaultBackend: {{service: {{name: {name}, port: {{number: {port}}}}}}}"
    return manifest("Ingress", "web", f"spec: {{{backend}, {spec}}}")


def volume(name: str, size: str) -> Obj:
    spec = (
        f"accessModes: [ReadWriteOnce], capacity: {{storage: {size}}}, hostPath: {{path: /v}}, storageClassName: {name}"
    )
    return manifest("PersistentVolume", name, f"spec: {{{spec}}}")


def lists_pods(account: str, role: str, verb: str = "list") -> tuple[Obj, ...]:
    container = "image: bitnami/kubectl, command: [sh, -c, 'while sleep 9; do kubectl get pods; done']"
    binding = f"subjects: [{{kind: ServiceAccount, name: {account}}}], roleRef: {{kind: Role, name: {role}}}"
    return (
        workload("web", container, "serviceAccountName: lister"),
        manifest("ServiceAccount", "lister"),
        manifest("Role", "reader", f"rules: [{{apiGroups: [''], resources: [pods], verbs: [{verb}]}}]"),
        manifest("RoleBinding", "reader", binding),
    )


def nginx(locations: str, probe: str = "/") -> tuple[Obj, ...]:
    container = "volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d}]"
    container += f", readinessProbe: {{httpGet: {{path: {probe}, port: 80}}}}"
    config = settings() | {"data": {"a.conf": f"server {{ listen 80; {locations} }}"}}
    return workload("proxy", container, "volumes: [{name: v, configMap: {name: settings}}]"), config


DATA = mounts("persistentVolumeClaim: {claimName: data}")
NAMES = {
    "other-key": (NONE, reads("db_url"), settings("db_user")),
    "key-typo": ("Deployment key=DB_URL", reads("db_url"), settings("DB_URL", "db_user")),
    "two-near-keys": (NONE, reads("db_url"), settings("DB_URL", "db-url")),
    "key-in-use": (NONE, reads("user", "user_id"), settings("user_id")),
    "each-use": ("Deployment name=settings name=settings", reads("a", "b", name="setings"), settings("a", "b")),
    "item": (
        "Deployment key=index",
        mounts("configMap: {name: settings, items: [{key: idnex, path: a}]}"),
        settings("index"),
    ),
    "other-secret": (NONE, *secret("web-token", "api-token")),
    "other-version": (NONE, *secret("app-v1", "app-v2")),
    "suffix": ("Deployment secretName=login-secret", *secret("login", "login-secret")),
    "also-elsewhere": (NONE, *secret("api-token", "api-tokens")),
    "shifted-volume": (
        "StatefulSet secretName=token",
        *secret("tokn", "token", kind="StatefulSet", spec=f"volumeClaimTemplates: [{claim('d')}]"),
    ),
    "root-ca": (NONE, mounts("configMap: {name: kube-root-ca}")),
    "default-account": (NONE, workload(pod="serviceAccountName: default-sa")),
    "account": (
        "Deployment serviceAccount=robot serviceAccountName=robot",
        workload(pod="serviceAccountName: robt"),
        manifest("ServiceAccount", "robot"),
    ),
    "node-label": (NONE, workload(pod="nodeSelector: {disk: ssd}")),
    "other-node": (NONE, workload(pod="nodeSelector: {kubernetes.io/hostname: worker-9}")),
    "node-typo": ("Deployment kubernetes.io/os=linux", workload(pod="nodeSelector: {kubernetes.io/os: linx}")),
    "claim": (
        "Deployment claimName=data-pvc",
        mounts("persistentVolumeClaim: {claimName: dta-pvc}"),
        claim("data-pvc"),
    ),
    "default-class": ("PersistentVolumeClaim storageClassName=standard", DATA, claim("data", "storageClassName: gold")),
    "scale-target": (
        "HorizontalPodAutoscaler name=web",
        manifest(
            "HorizontalPodAutoscaler",
            "a",
            "spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web-app}}",
        ),
        workload(),
    ),
    "certificate": (
        "Ingress secretName=web-tls",
        ingress("web", 80, "tls: [{secretName: web-tsl}]"),
        manifest("Secret", "web-tls"),
    ),
    "unrelated": (NONE, workload("other"), image("ngnix")),
}
VOLUMES = {
    "small-volume": (NONE, DATA, claim("data", "storageClassName: small"), volume("small", "1Gi")),
    "unused-volume": (NONE, DATA, claim("data", "storageClassName: gold")),
    "volume-class": (
        "PersistentVolumeClaim storageClassName=manual",
        DATA,
        claim("data", "storageClassName: manul"),
        volume("manual", "2Gi"),
    ),
}
CLASSES = {
    "unused-class": (
        NONE,
        claim("data", "storageClassName: gold"),
        manifest("StorageClass", "mine", "provisioner: a.example/b"),
    )
}
CONTAINERS = {
    "repository": ("Deployment image=nginx:1.27", service(), image("ngnix:1.27")),
    "tag": ("Deployment image=nginx:latest", image("nginx:latst")),
    "variant": ("Deployment image=nginx:1.27-alpine", image("nginx:1.27-alpin")),
    "tag-suffix": ("Deployment image=nginx:1.27", image("nginx:1.27-oops")),
    "version": (NONE, image("nginx:1.277")),
    "own-image": (NONE, image("nginx-custom")),
    "bare-pod": ("Pod image=redis", manifest("Pod", "a", "spec: {containers: [{name: a, image: rediss}]}")),
    "requests": (
        "Deployment cpu=500m; Deployment memory=256Mi",
        workload(container="resources: {requests: {cpu: '500', memory: 256Gi}}"),
    ),
    "full-nodes": (NONE, workload(container="resources: {requests: {cpu: '3'}}", spec="replicas: 4")),
    "probe": (
        "Deployment port=80; Deployment path=/",
        workload(container="readinessProbe: {httpGet: {path: /up, port: 81}}"),
    ),
    "liveness": ("Deployment port=80", workload(container="livenessProbe: {tcpSocket: {port: 81}, periodSeconds: 1}")),
    "near-path": ("Deployment path=/healthz", *nginx("location = /healthz { return 200; }", "/health")),
    "other-path": (NONE, *nginx("location = /healthz { return 200; }", "/ready")),
    "exec-probe": (NONE, workload(container="readinessProbe: {exec: {command: ['false']}}")),
}
SERVICES = {
    "healthy": (NONE, ingress("web", 80), *WEB),
    "label": ("Service app=web", service(selector="app: wbe"), workload(), workload("other")),
    "unserved": ("Service app=web", service("shop"), workload(), workload("cache", REDIS)),
    "two-unserved": (NONE, service("shop"), workload(), workload("other")),
    "own-caller": (NONE, service(), *nginx("location /a { proxy_pass http://web; }")),
    "two-services": (NONE, service("shop"), service("blog"), workload()),
    "served": (NONE, service("app-v1"), workload("app-v2"), service("app-v2")),
    "scaled-down": (NONE, service(), workload(spec="replicas: 0"), workload("other")),
    "listener": ("Service targetPort=80", service(ports="{port: 8080}"), workload()),
    "second-port": (NONE, service(ports="{name: a, port: 80}, {name: b, port: 443}"), workload()),
    "port-or-selector": (NONE, service(ports="{port: 6379}"), workload(), workload("cache", REDIS)),
    "port-name": (
        "Deployment containerPort=80",
        service(ports="{port: 80, targetPort: http}"),
        workload(container="ports: [{name: http, containerPort: 81}]"),
    ),
    "backend": ("Ingress name=web; Ingress number=80", ingress("web-svc", 81), *WEB),
    "other-backend": (NONE, ingress("store", 8080), *WEB),
    "two-ports": (NONE, ingress("web", 81), service(ports="{name: a, port: 80}, {name: b, port: 82}")),
    "ingress-class": ("Ingress ingressClassName=nginx", ingress("web", 80, "ingressClassName: ngnix"), *WEB),
}
CALLS = {
    "missing-service": (NONE, client("orders"), *WEB),
    "system-service": (NONE, client("kubernetes")),
    "own-service": (NONE, client("clients"), service("client")),
    "host": ("Deployment 2=http://web/", client("wbe"), *WEB),
    "upstream": ("ConfigMap a.conf=http://web;", *nginx("location / { proxy_pass http://wbe; }"), service()),
    "home": (NONE, service("blog"), workload("blog")),
    "namespace": ("Deployment 2=http://blog.home/", client("blog")),
    "many-namespaces": (NONE, client("web")),
    "peer": ("NetworkPolicy app=client", service(), workload(), client("web"), policy("role: front")),
    "near-peer": ("NetworkPolicy app=client", *WEB, client("web"), client("web", "guest"), policy("app: clinet")),
    "two-callers": (NONE, *WEB, client("web"), client("web", "guest"), policy("role: front")),
    "intended": (NONE, client("web"), *WEB, workload("front"), policy("app: front")),
    "deny-all": (NONE, client("web"), *WEB, policy("")),
    "subject": ("RoleBinding name=lister namespace=subject", *lists_pods("listr", "reader")),
    "role": ("RoleBinding name=reader", *lists_pods("lister", "raeder")),
    "verb": ("Role 1=list", *lists_pods("lister", "reader", "get")),
}
GROUPS = {
    "names": NAMES,
    "volumes": VOLUMES,
    "classes": CLASSES,
    "containers": CONTAINERS,
    "services": SERVICES,
    "calls": CALLS,
}


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("group", sweep(GROUPS, checked=["names", "volumes", "classes"]))
def test_only_the_one_plausible_edit_is_proposed(group: str) -> None:
    world, cases, subjects = World(members=1), GROUPS[group], {}
    for namespace, (_, *objects) in cases.items():
        create(world, manifest("Namespace", namespace))
        world.run()
        for obj in reversed(objects):
            create(world, obj, namespace)
        subjects[namespace] = address_of(row_of(objects[0]).name, Key(namespace, objects[0]["metadata"]["name"]))
    found = {namespace: [] for namespace in cases}
    while subjects:
        world.run(15)
        view = view_of(world)
        for namespace, edit in {each: agreed_proposal(view, [subjects[each]]) for each in subjects}.items():
            found[namespace].append(summary(edit.before, edit.after) if edit else NONE)
            if edit and len(found[namespace]) <= cases[namespace][0].count("; "):
                world.api("update", *edit[:3], edit.after)
            else:
                del subjects[namespace]
    assert {each: "; ".join(found[each]) for each in cases} == {each: cases[each][0] for each in cases}


@pytest.mark.parametrize(
    "pair", ["web wbe", "my-app myapp", "backend backemd", "web web-svc", "app-config app-configmap"]
)
def test_a_typo_or_a_suffix_is_near(pair: str) -> None:
    first, second = pair.split()
    assert (is_near(first, second), is_near(second, first)) == (True, True)


@pytest.mark.parametrize(
    "pair",
    [
        *("app-v1 app-v2", "app app-v2", "db1 db11", "1.27 12.7", "web-token api-token", "app api", "app-a app-b"),
        *("db-ro db-rw", "zoneA zoneB", "ssd hdd", "web web-db", "web web-canary", "web webhook", "web web"),
    ],
)
def test_a_sibling_is_not_near(pair: str) -> None:
    first, second = pair.split()
    assert (is_near(first, second), is_near(second, first)) == (False, False)
