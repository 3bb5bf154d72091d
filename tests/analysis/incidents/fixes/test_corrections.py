"""Each case is a beginner's mistake in a namespace of its own, with the edits that end it. Its first object is the subject.

A case without an edit looks similar, but has another plausible edit, or may be intended.
"""

import pytest

from core.analysis.incidents.detection import detect
from core.analysis.incidents.explanations import explain
from core.lib.kube.objects import Obj
from tests.support.analysis.incidents.corrections import agreed_proposal, apply, started, summary
from tests.support.analysis.incidents.manifests import claim, client, manifest, service, workload
from tests.support.soak import sweep
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db(transaction=True)

NONE = ""
WEB, REDIS = (workload(), service()), "image: 'redis:7'"
QUICK = "terminationGracePeriodSeconds: 1"


def busybox(container: str, pod: str = "") -> Obj:
    return workload("web", f"image: busybox, {container}", f"{QUICK}, {pod}")


def data(kind: str, name: str, **values: str) -> Obj:
    return manifest(kind, name) | {"stringData" if kind == "Secret" else "data": values}


def mounts(volume: str, path: str = "/v", container: str = "") -> Obj:
    return workload(
        "web", f"volumeMounts: [{{name: v, mountPath: {path}}}], {container}", f"volumes: [{{name: v, {volume}}}]"
    )


def from_secret(variable: str, name: str, key: str) -> str:
    return f"{{name: {variable}, valueFrom: {{secretKeyRef: {{name: {name}, key: {key}}}}}}}"


def reads(variable: str, name: str, key: str, owner: str = "web") -> Obj:
    return workload(owner, f"env: [{from_secret(variable, name, key)}]")


def ingress(*names: str) -> Obj:
    backends = (f"backend: {{service: {{name: {name}, port: {{number: 80}}}}}}" for name in names)
    paths = ", ".join(f"{{path: /{index or ''}, pathType: Prefix, {each}}}" for index, each in enumerate(backends))
    return manifest("Ingress", "web", f"spec: {{rules: [{{host: {names[0]}.example, http: {{paths: [{paths}]}}}}]}}")


def scaler(kind: str, name: str) -> Obj:
    target = f"scaleTargetRef: {{apiVersion: apps/v1, kind: {kind}, name: {name}}}"
    return manifest("HorizontalPodAutoscaler", "a", f"spec: {{maxReplicas: 2, {target}}}")


def volume(name: str, spec: str = "") -> Obj:
    text = f"accessModes: [ReadWriteOnce], capacity: {{storage: 2Gi}}, hostPath: {{path: /v}}, {spec}"
    return manifest("PersistentVolume", name, f"spec: {{{text}}}")


def policy(spec: str, app: str = "web") -> Obj:
    return manifest("NetworkPolicy", app, f"spec: {{podSelector: {{matchLabels: {{app: {app}}}}}, {spec}}}")


def lists(resource: str, rule: str, pod: str = "serviceAccountName: lister") -> tuple[Obj, ...]:
    container = f"image: bitnami/kubectl, command: [sh, -c, 'while sleep 4; do kubectl get {resource}; done']"
    binding = "subjects: [{kind: ServiceAccount, name: lister}], roleRef: {kind: Role, name: reader}"
    return (
        workload("web", container, f"{QUICK}, {pod}"),
        manifest("ServiceAccount", "lister"),
        manifest("Role", "reader", f"rules: [{{verbs: [list], {rule}}}]"),
        manifest("RoleBinding", "reader", binding),
    )


def caller(variables: str, pod: str = "") -> Obj:
    loop = "while sleep 3; do nc -z -w 1 $TARGET 6379; done"
    return workload("client", f"image: busybox, command: [sh, -c, '{loop}'], env: [{variables}]", f"{QUICK}, {pod}")


def requires(system: str) -> str:
    terms = f"[{{matchExpressions: [{{key: kubernetes.io/os, operator: In, values: [{system}]}}]}}]"
    return f"affinity: {{nodeAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: {{nodeSelectorTerms: {terms}}}}}}}"


def job(server: str) -> Obj:
    containers = f"[{{name: dump, image: busybox, command: [sleep, '2']}}, {{name: other, {server}}}]"
    return manifest("Job", "dump", f"spec: {{template: {{spec: {{restartPolicy: Never, containers: {containers}}}}}}}")


SCALABLE = workload(container="resources: {requests: {cpu: 10m}}")
CACHE = workload("store", REDIS), service("sessions", "app: store", "{port: 6379}")
NGINX_CONF = "events {} http { server { listen 80; } }"
COMMANDS = {
    "one-string": ("Deployment 0=sleep 1=3600", busybox("command: ['sleep 3600']")),
    "shell-line": ("Deployment 0=sh 1=-c 2=sleep", busybox("command: ['echo a && sleep 3600']")),
    "shell-and-option": ("Deployment 0=sh 1=-c", busybox("command: ['sh -c'], args: ['sleep 3600']")),
    "no-option": ("Deployment 1=-c", busybox("command: [sh], args: ['sleep 3600']")),
    "split-script": ("Deployment 2=sleep", busybox("command: [sh, -c, sleep, '3600']")),
    "no-bash": ("Deployment 0=sh", busybox("command: [/bin/bash, -c, 'sleep 3600']")),
    "options": ("Deployment 0=--port 1=6380", workload(container=f"{REDIS}, command: [--port, '6380']")),
    "probe-string": (
        "Deployment 0=cat 1=/etc/hosts",
        workload(container="readinessProbe: {exec: {command: ['cat /etc/hosts']}}"),
    ),
    "other-program": (NONE, busybox("command: [python, app.py]")),
    "own-exit": (NONE, busybox("command: [sh, -c, 'exit 1']")),
    "mode": (
        "Deployment defaultMode=493",
        mounts("configMap: {name: scripts}", container="command: [/v/run]"),
        data("ConfigMap", "scripts", run="#!/bin/sh\nsleep 3600\n"),
    ),
    "sidecar": ("Job image=redis:7 imagePullPolicy=IfNotPresent name=other restartPolicy=Always", job(REDIS)),
    "slow-worker": (NONE, job("image: busybox, command: [sleep, '999']")),
}
CONTAINERS = {
    "sub-path": (
        "Deployment subPath=main.conf",
        mounts("configMap: {name: site}", "/etc/nginx/nginx.conf"),
        data("ConfigMap", "site", **{"main.conf": NGINX_CONF}),
    ),
    "scratch": (
        "Deployment mountPath=/tmp name=tmp name=tmp",
        busybox("command: [sh, -c, 'touch /tmp/a && sleep 999'], securityContext: {readOnlyRootFilesystem: true}"),
    ),
    "lasting-data": (
        NONE,
        busybox("command: [sh, -c, 'touch /etc/a && sleep 999'], securityContext: {readOnlyRootFilesystem: true}"),
    ),
    "variable": (
        "Deployment name=POSTGRES_PASSWORD",
        workload(container="image: 'postgres:16', env: [{name: POSTGRESQL_PASS, value: a}]"),
    ),
    "no-password": (NONE, workload(container="image: 'postgres:16', env: [{name: POSTGRES_USER, value: a}]")),
    "memory": (
        "Deployment memory=128Mi memory=64Mi",
        workload(container="resources: {requests: {memory: 64m}, limits: {memory: 128m}}"),
    ),
    "never": (
        "Deployment imagePullPolicy=IfNotPresent",
        workload(container="image: 'httpd:2.4', imagePullPolicy: Never"),
    ),
    "own-image": (NONE, workload(container="image: 'me/shop:1', imagePullPolicy: Never")),
    "scheme": ("Deployment scheme=HTTP", workload(container="readinessProbe: {httpGet: {port: 80, scheme: HTTPS}}")),
    "non-root": (NONE, workload(pod="securityContext: {runAsNonRoot: true}")),
    "group": (
        "Deployment fsGroup=1234",
        busybox(
            "command: [sh, -c, 'touch /v/a && sleep 999'], volumeMounts: [{name: v, mountPath: /v}]",
            "securityContext: {runAsUser: 1234}, volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]",
        ),
        claim("data"),
    ),
    "scheduler": ("Deployment -schedulerName", workload(pod="schedulerName: default")),
    "own-scheduler": (NONE, workload(pod="schedulerName: batch")),
    "label-key": ("Deployment kubernetes.io/hostname=worker-1", workload(pod="nodeSelector: {node: worker-1}")),
    "node-label": ("Deployment 0=linux", workload(pod=requires("linx"))),
    "other-label": (NONE, workload(pod=requires("windows"))),
    "node-typo": ("Deployment nodeName=worker-1", workload(pod="nodeName: worker1")),
    "priority": (
        "Deployment priorityClassName=high",
        workload(pod="priorityClassName: hihg"),
        manifest("PriorityClass", "high", "value: 1"),
    ),
}
NAMES = {
    "has-keys": ("Deployment name=login", reads("A", "db-auth", "token"), data("Secret", "login", token="a")),
    "lacks-keys": (NONE, reads("A", "shop-auth", "token"), data("Secret", "login", user="a")),
    "taken": (
        NONE,
        reads("A", "blog-auth", "token"),
        data("Secret", "login", token="a"),
        reads("A", "login", "token", "other"),
    ),
    "shared": (
        "Deployment name=mysql-secret",
        reads("A", "mysql-pass", "token"),
        data("Secret", "mysql-secret", token="a"),
        reads("A", "mysql-secret", "token", "other"),
    ),
    "sibling": (NONE, reads("A", "auth-prod", "token"), data("Secret", "auth-dev", token="a")),
    "stem": ("Deployment name=site-conf", mounts("configMap: {name: site-config}"), data("ConfigMap", "site-conf")),
    "longer-key": (
        "Deployment key=mysql-password",
        reads("A", "db", "password"),
        data("Secret", "db", **{"mysql-password": "a"}),
    ),
    "variable-key": (
        "Deployment key=API_TOKEN",
        reads("API_TOKEN", "db", "value"),
        data("Secret", "db", API_TOKEN="a"),
    ),
    "root-key": (NONE, reads("A", "db", "password"), data("Secret", "db", **{"root-password": "a"})),
    "other-host": (NONE, reads("A", "db", "db_host"), data("Secret", "db", redis_host="a")),
    "only-claim": ("Deployment claimName=pages", mounts("persistentVolumeClaim: {claimName: html}"), claim("pages")),
    "two-claims": (NONE, mounts("persistentVolumeClaim: {claimName: files}"), claim("pages"), claim("logs")),
    "many-nodes": (
        "PersistentVolumeClaim 0=ReadWriteOnce",
        mounts("persistentVolumeClaim: {claimName: data}"),
        claim("data", "accessModes: [ReadWriteMany]"),
    ),
    "only-workload": ("HorizontalPodAutoscaler name=web", scaler("Deployment", "shop"), SCALABLE),
    "two-workloads": (NONE, scaler("Deployment", "blog"), SCALABLE, workload("other")),
    "other-kind": ("HorizontalPodAutoscaler kind=Deployment", scaler("StatefulSet", "web"), SCALABLE),
}
VOLUMES = {
    "volume-as-claim": (
        "Deployment claimName=pages",
        mounts("persistentVolumeClaim: {claimName: disk}"),
        claim("pages", "storageClassName: a"),
        claim("logs"),
        volume("disk", "storageClassName: a"),
    ),
    "only-volume": (
        "PersistentVolumeClaim storageClassName=manual",
        mounts("persistentVolumeClaim: {claimName: data}"),
        claim("data", "storageClassName: local"),
        volume("spare", "storageClassName: manual"),
    ),
}
SERVICES = {
    "only-backend": ("Ingress name=web", ingress("store"), *WEB),
    "taken-backend": (NONE, ingress("api", "web"), *WEB),
    "own-workload": (NONE, ingress("shop"), *WEB, workload("shop")),
    "forgotten": (NONE, ingress("web-api"), *WEB, workload("web-api")),
    "database": (NONE, ingress("blog"), *CACHE),
    "key": ("Service app=web", service("front", "name: web"), workload(), workload("other")),
    "namesake": ("Service app=web; Service targetPort=80", service("web-svc", "app: shop", "{port: 8080}"), workload()),
    "no-selector": ("Service app=web", manifest("Service", "web", "spec: {ports: [{port: 80}]}"), workload()),
    "no-ports": (NONE, manifest("Service", "peers", "spec: {clusterIP: None, selector: {app: db}}"), workload()),
    "protocol": ("Service protocol=TCP", service(ports="{port: 80, protocol: UDP}"), workload()),
    "loopback": (
        "Deployment 1=0.0.0.0",
        service(ports="{port: 6379}"),
        workload(container=f"{REDIS}, args: [--bind, 127.0.0.1]"),
    ),
}
HOSTS = {
    "workload-name": ("Deployment value=sessions", caller("{name: TARGET, value: store}"), *CACHE),
    "only-server": (
        "Deployment value=sessions",
        caller("{name: REDIS_HOST, value: memo}, {name: TARGET, value: $(REDIS_HOST)}"),
        *CACHE,
    ),
    "no-service": (NONE, caller("{name: TARGET, value: sessions-new}"), *CACHE, workload("sessions-new", REDIS)),
    "unknown-server": (NONE, caller("{name: TARGET, value: orders}"), *CACHE),
    "domain": (
        "Deployment value=sessions.domain.svc.cluster.local",
        caller("{name: TARGET, value: sessions.svc.cluster.local}"),
        *CACHE,
    ),
    "expansion": (
        "Deployment value=$(HOST)",
        caller("{name: HOST, value: sessions}, {name: TARGET, value: $HOST}"),
        *CACHE,
    ),
    "dns-policy": (
        "Deployment dnsPolicy=ClusterFirst",
        caller("{name: TARGET, value: sessions}", "dnsPolicy: Default"),
        *CACHE,
    ),
    "alias": (
        "Service externalName=sessions.alias.svc.cluster.local",
        caller("{name: TARGET, value: remote}"),
        manifest("Service", "remote", "spec: {type: ExternalName, externalName: sessions.alias}"),
        *CACHE,
    ),
}
TO_WEB = "policyTypes: [Egress], egress: [{to: [{podSelector: {matchLabels: {app: web}}}]}"
POLICIES = {
    "service-port": (
        "NetworkPolicy port=80",
        client("web:9000"),
        workload(),
        service(ports="{port: 9000, targetPort: 80}"),
        policy("ingress: [{ports: [{port: 9000}]}]"),
    ),
    "closed-port": (
        "Service targetPort=80",
        service(ports="{port: 80, targetPort: 800}"),
        client("web"),
        workload(),
        policy("ingress: [{ports: [{port: 80}]}]"),
    ),
    "other-port": (NONE, client("web"), *WEB, policy("ingress: [{ports: [{port: 9090}]}]")),
    "dns": (
        "NetworkPolicy port=53 protocol=UDP port=53 protocol=TCP kubernetes.io/metadata.name=kube-system k8s-app=kube-dns",
        client("web"),
        *WEB,
        policy(f"{TO_WEB}]", "client"),
    ),
    "dns-over-tcp": (
        "NetworkPolicy port=53 protocol=UDP",
        client("web"),
        *WEB,
        policy(f"{TO_WEB}, {{ports: [{{port: 53}}]}}]", "client"),
    ),
    "no-egress": (NONE, client("web"), *WEB, policy("policyTypes: [Egress]", "client")),
    "by-name": (
        "NetworkPolicy kubernetes.io/metadata.name=by-name",
        client("web"),
        *WEB,
        policy("ingress: [{from: [{namespaceSelector: {matchLabels: {name: by-name}}}]}]"),
    ),
    "selects-none": ("NetworkPolicy app=web", client("web"), *WEB, policy(""), policy("ingress: [{}]", "wbe")),
}
PERMISSIONS = {
    "api-group": ("Role 0=apps", *lists("deployments", "apiGroups: [''], resources: [deployments]")),
    "singular": ("Role 0=pods", *lists("pods", "apiGroups: [''], resources: [pod]")),
    "other-resource": (NONE, *lists("secrets", "apiGroups: [''], resources: [pods]")),
    "account": (
        "Deployment serviceAccountName=lister",
        *lists("pods", "apiGroups: [''], resources: [pods]", ""),
    ),
}
GROUPS = {
    "commands": COMMANDS,
    "containers": CONTAINERS,
    "names": NAMES,
    "volumes": VOLUMES,
    "services": SERVICES,
    "hosts": HOSTS,
    "policies": POLICIES,
    "permissions": PERMISSIONS,
}


@pytest.mark.parametrize("group", sweep(GROUPS, checked=["volumes", "services", "permissions"]))
def test_the_only_plausible_edits_end_each_mistake(group: str) -> None:
    cases = GROUPS[group]
    world, subjects = started(cases)
    found = {name: [] for name in cases}
    for _ in range(3):
        world.run(50)
        view = view_of(world)
        for name, edit in {name: agreed_proposal(view, [subjects[name]]) for name in cases}.items():
            if edit and summary(edit.before, edit.after) not in found[name]:
                found[name].append(summary(edit.before, edit.after))
                apply(world, view, edit, subjects[name])
    assert {name: edits for name in cases if (edits := "; ".join(found[name])) != cases[name][0]} == {}
    view = view_of(world)
    failing = {name for name in cases if (chain := explain(view, subjects[name])) and chain.is_wrong}
    failing |= {name for name in cases for problem in detect(view) if f"/{name}/" in problem.subject}
    assert failing == {name for name in cases if not found[name]}
