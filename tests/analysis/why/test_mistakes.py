"""The explanation of a faulty manifest names the field, what it asks for, and what the cluster has."""

import re

import pytest
import yaml
from django.core.management import call_command

from core.analysis.why.chains import ask
from core.analysis.why.subjects import named
from core.lib.kube.resources import REGISTRY
from tests.support.analysis.incidents.corrections import agreed_proposal, named_correction
from tests.support.analysis.why.asked import asked
from tests.support.analysis.why.phrases import expected_phrases
from tests.support.simulator.engine.faults import fault
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db

SETTINGS = "configmaps settings data: {db-url: x, default.conf: 'server { listen 80 return 200; }'}"
SECRET = "secrets login stringData: {password: hunter2-x9}"
MOUNT = "volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d}]"
USES_CLAIM = "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]"
CLAIM = "persistentvolumeclaims data spec: {accessModes: [%s], resources: {requests: {storage: 5Gi}}, %s}"
VOLUME = "persistentvolumes %s spec: {accessModes: [ReadWriteOnce], capacity: {storage: %s}, hostPath: {path: /d}, %s}"
SCALER = (
    "horizontalpodautoscalers.autoscaling web spec: "
    "{maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: %s}}"
)
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


def case(container, *parts, pod="", objects=(), kind="deployment"):
    return container, pod, objects, kind, parts


def script(line):
    return f"image: busybox, command: [sh, -c, '{line}']"


CRASH_LOOPS = {
    "liveness": case(
        "livenessProbe: {httpGet: {path: /up, port: 81}, periodSeconds: 3}",
        "liveness probe failed (GET /up on port 81): connection refused",
        "listens on 80",
        "spec.template.spec.containers[0].livenessProbe.httpGet.port in Deployment web",
    ),
    "path": case("livenessProbe: {httpGet: {path: /up, port: 80}, periodSeconds: 3}", "HTTP 404", "httpGet.path"),
    "ends": case("image: busybox", "default command of busybox", "restartPolicy is Always"),
    "ends-later": case(script("sleep 8"), "sleep 8", "restartPolicy is Always"),
    "exits": case(script("sleep 8; exit 1"), "sleep 8; exit 1", "code 1", "[0].command"),
    "user": case("securityContext: {runAsUser: 100}", "user 100", "/var/cache/nginx belongs to user 0", "runAsUser"),
    "read-only": case("securityContext: {readOnlyRootFilesystem: true}", "/var/cache/nginx", "readOnlyRootFilesystem"),
    "typo": case("command: [ngnix]", "ngnix", "[0].command"),
    "postgres": case("image: 'postgres:16'", "POSTGRES_PASSWORD", "[0].env"),
    "mysql": case("image: 'mysql:8'", "MYSQL_ROOT_PASSWORD", "[0].env"),
    "syntax": case(
        MOUNT,
        "default.conf in ConfigMap settings",
        pod="volumes: [{name: v, configMap: {name: settings}}]",
        objects=[SETTINGS],
    ),
    "memory": case(
        "image: polinux/stress, command: [stress, --vm, '1', --vm-bytes, 250M], resources: {limits: {memory: 50Mi}}",
        "50Mi",
        "limits.memory",
    ),
    "hook": case("lifecycle: {postStart: {exec: {command: ['false']}}}", "postStart hook", "lifecycle.postStart"),
    "capabilities": case("securityContext: {capabilities: {drop: [ALL]}}", "capabilities: ALL"),
    "init": case("", "initContainers[0].command", pod=f"initContainers: [{{name: setup, {script('exit 2')}}}]"),
    "leak": case(
        script("echo error in -p$password; exit 1") + ", envFrom: [{secretRef: {name: login}}]",
        "-p•••",
        objects=[SECRET],
    ),
}
CASES = CRASH_LOOPS | {
    "exec": case("readinessProbe: {exec: {command: ['false']}}", "“false”", "exit code 1", "exec.command"),
    "port-name": case("readinessProbe: {httpGet: {port: http}}", "no port with the name http", "httpGet.port"),
    "unit": case("resources: {limits: {memory: 128m}}", "only 128m", "limits.memory"),
    "script": case(
        f"{script('/s/db-url')}, volumeMounts: [{{name: v, mountPath: /s}}]",
        "mode 0644",
        pod="volumes: [{name: v, configMap: {name: settings}}]",
        objects=[SETTINGS],
    ),
    "tag": case("image: 'nginx:1.277'", "nginx:1.277", "[0].image"),
    "non-root": case(
        "", "spec.template.spec.securityContext.runAsNonRoot", pod="securityContext: {runAsNonRoot: true}"
    ),
    "key": case(
        "env: [{name: A, valueFrom: {secretKeyRef: {name: login, key: pass}}}]",
        "Found instead: password",
        "env[0]",
        objects=[SECRET],
    ),
    "name": case(
        MOUNT,
        "Found instead: settings",
        "volumes[0]",
        pod="volumes: [{name: v, configMap: {name: seting}}]",
        objects=[SETTINGS],
    ),
    "elsewhere": case("envFrom: [{secretRef: {name: login}}]", "login in the namespace key", "envFrom[0]"),
    "init-waits": case(
        "", "sleep 9999", "Init container setup", pod=f"initContainers: [{{name: setup, {script('sleep 9999')}}}]"
    ),
    "affinity": case(
        "",
        "kubernetes.io/os=plan9",
        "kubernetes.io/os=linux",
        pod=f"affinity: {{nodeAffinity: {{{REQUIRED}: {{nodeSelectorTerms: "
        "[{matchExpressions: [{key: kubernetes.io/os, operator: In, values: [plan9]}]}]}}}",
    ),
    "pod-affinity": case(
        "",
        "app=db",
        pod=f"affinity: {{podAffinity: {{{REQUIRED}: "
        "[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}",
    ),
    "requests": case("resources: {requests: {cpu: 64}, limits: {memory: 1Ti}}", "requests.cpu", "limits.memory"),
    "account": case("", "ServiceAccount robot does not exist", pod="serviceAccountName: robot"),
    "priority": case("", "spec.priorityClassName", pod="priorityClassName: high"),
    "quota": case("", "each container to set memory", objects=["resourcequotas q spec: {hard: {memory: 1Gi}}"]),
    "quota-full": case(
        "resources: {requests: {memory: 2Gi}}",
        "spec.hard.memory in ResourceQuota q",
        objects=["resourcequotas q spec: {hard: {memory: 1Gi}}"],
    ),
    "range": case(
        "resources: {limits: {cpu: 2}}",
        "LimitRange small",
        "[0].resources",
        objects=["limitranges small spec: {limits: [{type: Container, max: {cpu: 1}}]}"],
    ),
    "restricted": case("", "restricted", "[0].securityContext"),
    "no-claim": case("", "volumes[0]", pod=USES_CLAIM),
    "class": case(
        "",
        "standard",
        "storageClassName",
        pod=USES_CLAIM,
        objects=[CLAIM % ("ReadWriteOnce", "storageClassName: fast")],
    ),
    "size": case(
        "",
        "1Gi",
        "requests.storage",
        pod=USES_CLAIM,
        objects=[CLAIM % ("ReadWriteOnce", "storageClassName: a"), VOLUME % ("small", "1Gi", "storageClassName: a")],
    ),
    "mode": case(
        "",
        "ReadWriteOnce",
        "spec.accessModes",
        pod=USES_CLAIM,
        objects=[
            "storageclasses.storage.k8s.io b provisioner: kubernetes.io/no-provisioner, "
            "volumeBindingMode: WaitForFirstConsumer",
            CLAIM % ("ReadWriteMany", "storageClassName: b"),
            VOLUME % ("single", "5Gi", "storageClassName: b"),
        ],
    ),
    "target": case("", "Found instead: web", "scaleTargetRef", objects=[SCALER % "wbe"], kind="hpa"),
    "metric": case(
        "",
        "has no cpu request, so the autoscaler cannot calculate",
        "requests.cpu in Deployment web",
        objects=[SCALER % "web"],
        kind="hpa",
    ),
    "deadline": case(script("sleep 999"), "activeDeadlineSeconds", "60", pod="restartPolicy: Never", kind="job"),
    "job": case(script("exit 4"), "exit 4", pod="restartPolicy: OnFailure", kind="job"),
}


def mapping(text):
    return yaml.safe_load(f"{{{text}}}")


def world_with(cases):
    world = World()
    for namespace in cases:
        labels = {"pod-security.kubernetes.io/enforce": namespace} if namespace in ("baseline", "restricted") else {}
        world.create("namespaces", {"metadata": {"name": namespace, "labels": labels}})
    for namespace, (_, _, objects, _, _) in cases.items():
        for resource, name, body in (each.split(" ", 2) for each in objects):
            metadata = {"name": name} | ({"namespace": namespace} if REGISTRY[resource].namespaced else {})
            world.create(resource, {"metadata": metadata} | mapping(body))
    world.run(2)
    for namespace, (container, pod, _, kind, _) in cases.items():
        containers = [{"name": "app", "image": "nginx:1.27"} | mapping(container)]
        template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": containers} | mapping(pod)}
        resource, spec = "deployments.apps", {"selector": {"matchLabels": {"app": "web"}}}
        if kind == "job":
            resource, spec = "jobs.batch", {"activeDeadlineSeconds": 60, "backoffLimit": 1}
        world.create(
            resource, {"metadata": {"name": "web", "namespace": namespace}, "spec": spec | {"template": template}}
        )
    world.run(100)
    return world


def proposed_corrections(view, cases):
    """Return the cases whose explanation names a correction that the search proposes."""
    subjects = {name: [named(f"{kind}/{name}/web")] for name, (*_, kind, _) in cases.items()}
    corrected = {name for name in cases if named_correction(view, subjects[name])}
    return {name for name in corrected if agreed_proposal(view, subjects[name])}


@pytest.mark.soak
def test_each_mistake_is_explained_with_its_field_and_advice():
    view = view_of(world_with(CASES))
    subjects = {name: named(f"{kind}/{name}/web") for name, (*_, kind, _) in CASES.items()}
    texts = {name: str(ask(view, subject)) for name, subject in subjects.items()}
    assert [name for name, text in texts.items() if "hunter2" in text] == []
    for name, subject in subjects.items():
        text, _ = asked(view, subject)
        assert [part for part in CASES[name][-1] if part not in text] == [], text
        assert any(each.mismatch and each.mismatch.advice for each in ask(view, subject).clauses), text
    assert proposed_corrections(view, CASES) == {"read-only", "unit", "script", "path", "ends", "metric", "typo"}


def volume_case(name, claim, volume, *parts, objects=()):
    own = VOLUME % (name, "5Gi", f"storageClassName: {name}, {volume}")
    return case("", *parts, pod=USES_CLAIM, objects=[own, *objects, CLAIM % ("ReadWriteOnce", claim)])


POLICY = (
    "validatingadmissionpolicies.admissionregistration.k8s.io team spec: {validations: [{expression: "
    "\"request.namespace != 'policy'\"}], matchConstraints: "
    "{resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}}",
    "validatingadmissionpolicybindings.admissionregistration.k8s.io b spec: {policyName: team, validationActions: [Deny]}",
)
METRIC = (
    "metrics: [{type: ContainerResource, containerResource: "
    "{name: cpu, container: main, target: {type: Utilization, averageUtilization: 50}}}], maxReplicas"
)
DEFAULTS = "limitranges small spec: {limits: [{type: Container, default: {cpu: 500m}}]}"
NEAR_MISSES = {
    "secret": case(
        "envFrom: [{configMapRef: {name: login}}]", "A Secret has this name. Use secretRef", objects=[SECRET]
    ),
    "map": case(
        MOUNT,
        "A ConfigMap has this name",
        pod="volumes: [{name: v, secret: {secretName: settings}}]",
        objects=[SETTINGS],
    ),
    "volume": case("", "cannot name a PersistentVolume", pod=USES_CLAIM, objects=[VOLUME % ("data", "1Gi", "")]),
    "kind": case(
        "", "set the kind to Deployment", objects=[SCALER.replace("Deployment", "StatefulSet") % "web"], kind="hpa"
    ),
    "container": case(
        "", "The metric names a container that", objects=[SCALER.replace("maxReplicas", METRIC) % "web"], kind="hpa"
    ),
    "block": volume_case(
        "block", "storageClassName: block, volumeMode: Block", "", "volumeMode Block, but", "has Filesystem"
    ),
    "labels": volume_case(
        "labels", "storageClassName: labels, selector: {matchLabels: {a: b}}", "", "selector a=b, but"
    ),
    "taken": volume_case(
        "taken",
        "storageClassName: taken",
        "",
        "A volume binds to only one claim",
        objects=[CLAIM.replace("data", "a") % ("ReadWriteOnce", "storageClassName: taken")],
    ),
    "defaults": case(
        "resources: {requests: {cpu: 1}}", "default.cpu=500m", "Set both the request and the limit", objects=[DEFAULTS]
    ),
    "quota": case(
        "",
        "limits.cpu=500m",
        "spec.hard.limits.cpu in",
        objects=[DEFAULTS, "resourcequotas q spec: {hard: {limits.cpu: 100m}}"],
    ),
    "baseline": case("", "enforces this Pod Security level. See spec.template.spec.hostPID", pod="hostPID: true"),
    "class": case(
        "",
        "Found instead: high",
        pod="priorityClassName: hihg",
        objects=["priorityclasses.scheduling.k8s.io high value: 1"],
    ),
    "policy": case("", "in ValidatingAdmissionPolicy team", "Change the template as the error says", objects=POLICY),
    "probe": case("image: rabbitmq, readinessProbe: {exec: {command: ['rabbitmq-diagnostics -q ping']}}", "not found"),
}


def test_the_object_that_almost_fits_is_shown_with_what_decides():
    view, lacking = view_of(world_with(NEAR_MISSES)), {}
    for name, (*_, kind, parts) in NEAR_MISSES.items():
        subject = named(f"{kind}/{name}/web")
        text, _ = asked(view, subject)
        if not all(part in str(ask(view, subject)) for part in parts):
            lacking[name] = text
    assert not lacking, "\n".join(map(str, lacking.items()))
    assert proposed_corrections(view, NEAR_MISSES) == {"secret", "map", "kind", "probe"}


@pytest.mark.soak
def test_a_crash_loop_has_one_explanation_in_every_phase():
    world, seen = world_with(CRASH_LOOPS), {name: set() for name in CRASH_LOOPS}
    for _ in range(16):
        world.run(6)
        view = view_of(world)
        for name, explanations in seen.items():
            chain = ask(view, named(f"deployment/{name}/web"))
            steps = [f"{each.verdict} {each.text}" for each in chain.clauses] if chain else []
            explanations.add(re.sub(r"exited .*? ago|killed .*? ago|\d+", "", " ".join(steps)))
    assert {name: each for name, each in seen.items() if len(each) > 1} == {}


def test_a_stopped_scheduler_is_explained_without_repetition(capsys):
    world = World()
    fault(world, "kill scheduler")
    spec = {"containers": [{"name": "app", "image": "nginx"}]}
    world.create("pods", {"metadata": {"name": "web", "namespace": "default"}, "spec": spec})
    call_command("why", world.cluster.name)
    output = capsys.readouterr().out
    assert "What is left undone:\n    Pod web has no node." in output
    assert (output.count("was killed"), output.count("restart it")) == (1, 1)


def test_the_wording_of_rarer_mistakes():
    settings = {"pod": "volumes: [{name: v, configMap: {name: settings}}]", "objects": [SETTINGS]}
    elsewhere = "{required: {nodeSelectorTerms: [{matchExpressions: [{key: rack, operator: Exists}]}]}}"
    volumes = {"reserved": "claimRef: {namespace: default, name: old, uid: a}", "far": f"nodeAffinity: {elsewhere}"}
    cases = {
        "target": case("", objects=[SCALER.replace("Deployment", "Deploy") % "wbe"], kind="hpa"),
        "writes": case(f"{script('touch /etc/nginx/conf.d/a')}, {MOUNT}", **settings),
        "reads": case(f"{script('cat /config/db-url')}, {MOUNT}", **settings),
        "file": case("volumeMounts: [{name: v, mountPath: /etc/nginx/nginx.conf}]", **settings),
        "scheme": case("readinessProbe: {httpGet: {port: 80, scheme: HTTPS}}"),
    }
    for name in ("one", "two"):
        cases[name] = case(
            "ports: [{containerPort: 80, hostPort: 80}]", pod="nodeSelector: {kubernetes.io/hostname: worker-1}"
        )
    for name, field in volumes.items():
        objects = [
            VOLUME % (name, "5Gi", f"storageClassName: {name}, {field}"),
            CLAIM % ("ReadWriteOnce", f"storageClassName: {name}"),
        ]
        cases[name] = case(MOUNT, pod=USES_CLAIM, objects=objects)
    view = view_of(world_with(cases))
    chains = [ask(view, named(f"{kind}/{name}/web")) for name, (*_, kind, _) in cases.items()]
    assert chains.count(None) == 1  # one Pod gets the host port


__all__ = ["expected_phrases"]  # a fixture
PHRASES = {
    "test_each_mistake_is_explained_with_its_field_and_advice": [
        "Run fewer or smaller Pods, or raise the quota.",
        "The LimitRange small sets max.cpu=1",
        "Change the listed settings, or decide whether the namespace should enforce",
        "Set this request in each container.",
        "but the PersistentVolume small has",
        "Make the file executable, for example with the volume's defaultMode, or",
        "Run a command that stays in the foreground, or use a",
        "Raise the memory limit, and check its unit: Mi is mebibytes,",
        "in the container's environment.",
        "a process that keeps running",
        "Add the capabilities that the program needs, or use an image",
        "is not set",
        "Mount an emptyDir volume at each directory to which the program",
        "The container drops these capabilities:",
        "The container runs as user",
        "Correct the file, and then restart the Pods.",
        "Its memory limit is only",
        "It did not finish within its deadline of",
        "Check the command. To keep the failed Pods and their logs,",
        "Add the label to a node, or require a label that",
        "Add the key, or refer to one that exists.",
        "Correct the rule, or start those Pods.",
        "Correct the probe's command, or provide what it checks.",
    ],
    "test_the_wording_of_rarer_mistakes": [
        "Correct the apiVersion and kind of the scale target.",
        "is still reserved for the claim",
        "If this claim may use the volume's data, remove the volume's",
        "is in a read-only volume",
        "Write to another path, or mount a writable volume. ConfigMaps and",
        "Recreate the volume with a node affinity that matches a node",
        "HTTP response to HTTPS client",
        "Set the probe's scheme to HTTP.",
        "To replace only this file, set the mount's subPath to default.conf",
        "Remove hostPort and use a Service, or run at most one",
    ],
}
