"""Mistakes, each with the titles of its right fix. A step is a kubectl command, a manifest, or seconds to wait."""

import json
import shlex

from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.world import World, played_once

NGINX = "--image=nginx:1.27"
CONFIG = 'server { listen 80; return 200 ok; } # it\'s $(id) `id` \\n "é" %s'
BAD_IMAGE = "set image deploy/web nginx=nginx:1.277"
WEB, RESTORED_CONFIG = "Change Deployment web", ["Change ConfigMap site", "Restart Deployment web"]


def play(world: World, *steps) -> World:
    for step in steps:
        if isinstance(step, int):
            world.run(step)
            continue
        line = "apply -f -" if isinstance(step, dict) else step
        result = run_kubectl(world, shlex.split(line), stdin=json.dumps(step).encode())
        assert result.status == 0, result.output
        world.run(1)
    return world


def manifest(version: str, kind: str, name: str, **fields):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}


def workload(kind: str, name: str, volumes=(), **container):
    spec = {"containers": [{"name": "nginx", "image": "nginx:1.27", **container}], "volumes": list(volumes)}
    template = {"metadata": {"labels": {"app": name}}, "spec": spec}
    return manifest("apps/v1", kind, name, spec={"selector": {"matchLabels": {"app": name}}, "template": template})


def config(text: str):
    return manifest("v1", "ConfigMap", "site", data={"default.conf": text})


def client(name: str, call: str) -> str:
    return f"run {name} --image=busybox -- sh -c 'while sleep 5; do wget -q -O /dev/null {call}; done'"


def policy(direction: str, **rules):
    return manifest(
        "networking.k8s.io/v1", "NetworkPolicy", "deny", spec={"podSelector": {}, "policyTypes": [direction], **rules}
    )


def claim(storage_class: str):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    return manifest("v1", "PersistentVolumeClaim", "data", spec=spec | {"storageClassName": storage_class})


@played_once
def base() -> World:
    mount = {"name": "site", "mountPath": "/etc/nginx/conf.d"}
    web = workload("Deployment", "web", [{"name": "site", "configMap": {"name": "site"}}], volumeMounts=[mount])
    steps = config(CONFIG), web, "expose deploy web --port=80", client("visitor", "-T 2 http://web/")
    return play(World("demo", members=1, workers=2), *steps, 90)


WRONG_PORT = [config(CONFIG.replace("80", "8080")), 120, "rollout restart deploy/web"]
LATENT = [config(CONFIG.replace(";", "", 1)), 600, "set image deploy/web nginx=nginx:1.28"]
TWO_FAULTS = [
    """patch svc web -p '{"spec":{"selector":{"v":"2"}}}'""",
    "label svc web a=b",
    "scale deploy web --replicas=0",
]
DATABASE = workload(
    "Deployment",
    "db",
    [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}],
    volumeMounts=[{"name": "data", "mountPath": "/data"}],
)
STUCK = [workload("StatefulSet", "db"), 90, "set image sts/db nginx=nginx:1.277", 20]
WITH_CLAIMS = workload("StatefulSet", "db", volumeMounts=[{"name": "data", "mountPath": "/data"}])
WITH_CLAIMS["spec"]["volumeClaimTemplates"] = [claim("standrd")]
BINDING = "create rolebinding read --serviceaccount=default:default --clusterrole="

CASES = {
    "image": ([BAD_IMAGE, "set env deploy/web COLOR=blue"], [WEB]),
    "port": (["""patch svc web -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'"""], ["Change Service web"]),
    "latent": (LATENT, RESTORED_CONFIG),
    "delayed": (WRONG_PORT, RESTORED_CONFIG),
    "corrected": ([*WRONG_PORT, 30, config(CONFIG)], ["Restart Deployment web"]),
    "recreated": (["delete deploy web", "create deploy web --image=nginx:1.277"], [WEB]),
    "two-faults": (TWO_FAULTS, [WEB, "Change Service web"]),
    "deleted-workload": (["delete deploy web"], ["Create Deployment web"]),
    "deleted-service": (["delete svc web"], ["Create Service web"]),
    "deleted-config": (["delete cm site", 60, "delete pod -l app=web"], ["Create ConfigMap site", "Delete Pod web-*"]),
    "policy": ([client("patient", "http://web/"), 60, policy("Ingress")], ["Delete NetworkPolicy deny"]),
    "peer": (
        [policy("Ingress", ingress=[{"from": [{"podSelector": {"matchLabels": {"run": "vistor"}}}]}])],
        ["Change NetworkPolicy deny"],
    ),
    "egress": ([policy("Egress")], ["Delete NetworkPolicy deny"]),
    "quota": (
        ["create quota q --hard=memory=1Gi", "delete pod -l app=web"],
        ["Delete ResourceQuota q", "Restart Deployment web"],
    ),
    "statefulset": (STUCK, ["Change StatefulSet db", "Delete Pod db-0"]),
    "statefulset-corrected": ([*STUCK, "rollout undo sts/db"], ["Delete Pod db-0"]),
    "selector": (
        ["delete deploy web", workload("Deployment", "other") | {"metadata": {"name": "web"}}],
        ["Recreate Deployment web"],
    ),
    "role": (
        [
            *(
                f"{BINDING}view",
                "run a --image=bitnami/kubectl --command -- sh -c 'while sleep 5; do kubectl get pods; done'",
            ),
            *(90, "delete rolebinding read", f"{BINDING}none"),
        ],
        ["Recreate RoleBinding read"],
    ),
    "new-pod": ([client("a", "-T 2 http://wbe/")], ["Recreate Pod a"]),
    "new-job": (["create job a --image=busybx -- true"], ["Recreate Job a"]),
    "new-claim": ([claim("standrd"), DATABASE], ["Recreate PersistentVolumeClaim data"]),
    "new-template": ([WITH_CLAIMS], ["Recreate StatefulSet db", "Delete PersistentVolumeClaim data-db-0"]),
    "new-probe": (
        [workload("Deployment", "a", image="ngnix:1.27", readinessProbe={"httpGet": {"port": 81}})],
        ["Change Deployment a"],
    ),
}
