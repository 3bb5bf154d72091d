"""The built-in Kustomize builds what the real one builds."""

import shutil
import socket
from collections.abc import Iterator
from typing import Any

import pytest

from core.models import Cluster
from tests.support.terminal.kubectl.process import HOME
from tests.support.terminal.kubectl.programs import run

FILES = {
    "base/kustomization.yaml": """
        resources: [web.yaml, more/objects.yaml]
        commonLabels: {app: web}
        configMapGenerator:
        - {name: settings, literals: [MODE=dev, 'TITLE="a <b> & ä"'], envs: [app.env], files: [page=more/index.html]}
        secretGenerator:
        - {name: password, literals: [password=secret]}
    """,
    "base/app.env": "# comment\r\nLEVEL=info\r\n",
    "base/more/index.html": "<h1>Hello</h1>\n",
    "base/web.yaml": """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          template:
            spec:
              serviceAccountName: web
              initContainers: [{name: init, image: "registry:5000/busybox:1.36"}]
              containers:
              - name: web
                image: nginx:1.27
                envFrom: [{configMapRef: {name: settings}}]
                env: [{name: A, valueFrom: {secretKeyRef: {name: password, key: password}}}]
              volumes: [{name: a, configMap: {name: settings}}, {name: b, secret: {secretName: elsewhere}}]
        ---
        {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}
    """,
    "base/more/objects.yaml": """
        {apiVersion: v1, kind: ServiceAccount, metadata: {name: web}}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: web}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader}
        subjects: [{kind: ServiceAccount, name: web}, {kind: User, name: jane}]
        ---
        {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: reader}}
        ---
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: web}
        spec: {rules: [{http: {paths: [{path: /, backend: {service: {name: web}}}]}}]}
        ---
        apiVersion: batch/v1
        kind: CronJob
        metadata: {name: report}
        spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: a, image: nginx}]}}}}}
        ---
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: web}
        spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
        ---
        {apiVersion: v1, kind: Pod, metadata: {name: unwanted}}
    """,
    "debug/kustomization.yaml": """
        apiVersion: kustomize.config.k8s.io/v1alpha1
        kind: Component
        patches:
        - target: {kind: Service|Ingress, name: w.*, labelSelector: app=web}
          patch: '[{"op": "add", "path": "/metadata/labels/debug", "value": "on"}]'
    """,
    "prod/kustomization.yaml": """
        resources: [../base]
        components: [../debug]
        namespace: shop
        namePrefix: prod-
        labels: [{pairs: {stage: prod}, includeTemplates: true}]
        commonAnnotations: {owner: ops}
        replicas: [{name: web, count: 3}]
        images: [{name: nginx, newTag: "1.28"}, {name: "registry:5000/busybox", newName: busybox}]
        generatorOptions: {labels: {generated: "yes"}}
        configMapGenerator:
        - {name: settings, behavior: merge, literals: [MODE=prod]}
        - {name: fixed, options: {disableNameSuffixHash: true}}
        patchesStrategicMerge:
        - |
          {apiVersion: v1, kind: Pod, metadata: {name: unwanted}, $patch: delete}
        patches: [{path: memory.yaml}]
        patchesJson6902:
        - {target: {version: v1, kind: Service, name: web}, patch: "- {op: replace, path: /spec/ports/0/port, value: 8080}"}
    """,
    "prod/memory.yaml": """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec: {template: {spec: {containers: [{name: web, resources: {limits: {memory: 64Mi}}}]}}}
    """,
    "a/kustomization.yaml": "{resources: [../base], nameSuffix: -a}",
    "b/kustomization.yaml": "{resources: [../base], nameSuffix: -b}",
    "both/kustomization.yaml": "{resources: [../a, ../b], namePrefix: x-}",
}


def home(**more: str) -> dict[str, bytes]:
    files = FILES | {f"{name}/kustomization.yaml": text for name, text in more.items()}
    return {f"{HOME}/{name}": text.replace("\n        ", "\n").rstrip(" ").encode() for name, text in files.items()}


@pytest.fixture
def real_kubectl(settings: Any) -> Iterator[None]:
    """Some builds of kubectl ask the server for its version first, so the API's port is one that this test holds."""
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        settings.KUBECTL, settings.API_PORT = shutil.which("kubectl"), unused.getsockname()[1]
        assert settings.KUBECTL
        yield


async def test_both_implementations_agree(cluster: Cluster, real_kubectl: None) -> None:
    for directory, count in (("prod", 11), ("both", 22)):
        built = {}
        for program in ("kubectl", "builtin"):
            process, status = await run(cluster, f"{program} kustomize {directory}", home())
            assert status == 0, process.stderr
            built[program] = process.stdout.decode().split("---\n")
        assert len(built["kubectl"]) == count
        assert built["builtin"] == built["kubectl"]
    process, status = await run(cluster, "kubectl apply -k c", home(c="resources: [../base, ../base]"))
    assert status == 1
    assert f"{HOME}/base" in process.stderr.decode()
    assert b"cluster-viz-kubectl" not in process.stderr


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("resources: ../base", "the field resources must have the type array"),
        ("resources: [../base/web.yaml]", f"file '{HOME}/base/web.yaml' is not in or below '{HOME}/c'"),
        ("resources: [../base/more]", "unable to find one of 'kustomization.yaml'"),
        ("resources: [../base, ../base]", "already registered id: Deployment.v1.apps/web.[noNs]"),
        ("resources: [../debug]", "expected kind 'Kustomization'"),
        ("resources: [", "c/kustomization.yaml: "),
        ("replacements: [{}]", "the built-in kubectl does not support the field replacements"),
        ("replicas: [{name: web, count: 1}]", "resource with name web does not match"),
        ("patches: [{patch: '{kind: Pod, metadata: {name: a}}'}]", "failed to find unique target"),
        ("{resources: [../base], patches: [{patch: '[]', target: {name: (a+)+}}]}", "supports only | and .*"),
        ("{resources: [../base], configMapGenerator: [{name: settings}]}", "behavior must be merge or replace"),
    ],
)
async def test_errors_say_what_is_wrong(text: str, message: str) -> None:
    process, status = await run(Cluster(name="lab"), "builtin kustomize c", home(c=text))
    assert (status, process.stdout) == (1, b"")
    assert message in process.stderr.decode()
