"""The symptom points at one field, but the mistake is elsewhere, or only a typed command shows it."""

from contextlib import closing

import pytest

from core.analysis.incidents.fixes.client import find_fix_inline
from core.analysis.incidents.grouping import Origin, incidents
from core.analysis.incidents.story import story_of
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.analysis.incidents.fix_cases import claim, manifest, play, policy, workload
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.phrases import expected_phrases
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.soak import in_soak
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)
WEB, EXPOSE = workload("Deployment", "web"), "expose deploy web --port=80"
OPTIONAL = {"name": "MAIL_HOST", "valueFrom": {"configMapKeyRef": {"name": "mail", "key": "host", "optional": True}}}
NEEDS_HOST = "echo MAIL_HOST is missing; exit 1"
SPREAD = {"maxSkew": 1, "topologyKey": "rack", "whenUnsatisfiable": "DoNotSchedule"}


@played_once
def cluster():
    return play(World(members=1, workers=1), 5, "run shell --image=busybox -- sleep 9999", 5)


def script(line, image="busybox", **fields):
    return workload("Deployment", "web", image=image, command=["sh", "-c", line], **fields)


def with_spec(**fields):
    obj = workload("Deployment", "web")
    obj["spec"]["template"]["spec"] |= fields
    return obj


def typed(world, command, times):
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        shell.run(f"sleep 8; kubectl exec shell -- {command};" * times)
    return world


def text_in(world):
    (incident,) = incidents(view := view_of(world))
    story = story_of(view, incident)
    return " ".join([*(step.text for step in story.steps), story.advice])


def result_in(world):
    return find_fix_inline(view := view_of(world), incidents(view)[0])


@pytest.mark.parametrize(
    ("steps", "right", "wrong"),
    [
        (["create cm mail --from-literal=server=a", script(NEEDS_HOST, env=[OPTIONAL])], "server", "Set MAIL_HOST"),
        ([script(NEEDS_HOST, env=[OPTIONAL])], "create ConfigMap mail", "Set MAIL_HOST"),
        (
            [script("sleep 900; touch /up", readinessProbe={"exec": {"command": ["cat", "/up"]}})],
            "sleep 900",
            "Correct the probe",
        ),
        (
            [
                script(
                    "sleep 900", "acme/shop:1", ports=[{"containerPort": 80}], readinessProbe={"httpGet": {"port": 80}}
                )
            ],
            "sleep 900",
            "assumption",
        ),
        ([script("wget example.org || echo offline; exit 1")], "no internet access", "Correct the command"),
        ([script("nc -lk -p 81", "acme/shop:1", ports=[{"containerPort": 80}]), EXPOSE], "listen on 81", "assumption"),
        (
            [
                "create rolebinding read --clusterrole=view --user=ann",
                script("while sleep 9; do kubectl get secrets; done", "bitnami/kubectl"),
            ],
            "RoleBinding read is for User ann",
            "No binding",
        ),
        (
            [script("wget $URL", env=[{"name": "URL", "value": "http://${API}/"}])],
            "contains an unexpanded variable. Write it as $(NAME), and define NAME earlier in env",
            "Create the Service",
        ),
        ([workload("Deployment", "web", command=["--verbose"])], "Move the options to args", "Name a program"),
        (
            [
                "create secret docker-registry hub --docker-server=a.test --docker-username=a --docker-password=b",
                with_spec(imagePullSecrets=[{"name": "hub"}], containers=[{"name": "a", "image": "ngnix"}]),
            ],
            "the pull Secret has a valid login for its exact host and port",
            "add a login",
        ),
        (["taint node worker-1 team=a:NoSchedule", WEB], "team=a:NoSchedule", "Found instead"),
        ([with_spec(topologySpreadConstraints=[SPREAD])], "lack the label", "violate"),
    ],
)
def test_the_story_names_the_mistake(steps, right, wrong):
    text = text_in(play(cluster(), *steps, 100))
    assert right in text
    assert wrong not in text


@pytest.mark.parametrize(
    ("steps", "command", "times", "part"),
    [
        ([EXPOSE, policy("Ingress")], "wget web", 2, "NetworkPolicy default/deny"),
        in_soak([EXPOSE, policy("Egress")], "wget web", 4, "UDP port 53"),
        in_soak([f"{EXPOSE} --target-port=81", policy("Ingress")], "wget -T 3 web", 4, "NetworkPolicy default/deny"),
        in_soak([f"{EXPOSE} --target-port=81"], "wget web; sleep 3", 1, "targetPort 81"),
        ([EXPOSE], "wget wbe", 5, "closest match is web"),
    ],
)
def test_a_typed_call_is_explained(steps, command, times, part):
    assert part in why(typed(play(cluster(), WEB, *steps, 70), command, times))


def test_a_few_typed_calls_do_not_hide_a_closed_port():
    world = play(cluster(), WEB, f"{EXPOSE} --target-port=81", 70)
    assert "targetPort 81" in text_in(typed(world, "sh -c 'wget web; wget web'", 1))


def test_a_denied_user_gets_the_role_of_their_group():
    world = play(cluster(), "create role r --verb get --resource pods", "create rolebinding b --role r --group dev")
    on_workstation(world, "kubectl get pods --as jane --as-group dev")
    assert "The account jane may not list pods in the namespace default. In the Role r, rules[0]" in why(world)
    on_workstation(world, "kubectl get nodes --as jane")
    assert "may not list nodes at the cluster scope" in why(world)


@pytest.mark.soak
def test_an_incident_of_typed_calls_gets_a_fix():
    world = typed(play(cluster(), WEB, EXPOSE, 70, policy("Ingress")), "wget -T 3 web", 10)
    assert [each.title for each in result_in(world).fix.diff] == ["Delete NetworkPolicy default/deny"]


@pytest.mark.soak
def test_a_typed_call_does_not_prevent_a_fix():
    world = typed(play(cluster(), WEB, f"{EXPOSE} --target-port=81", 70), "wget web", 5)
    assert result_in(world).fix


@pytest.mark.soak
def test_an_edit_is_not_blamed_for_the_next_mistake():
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
    web = script("sleep 9999", "alpine", volumes=volumes, volumeMounts=[{"name": "data", "mountPath": "/d"}])
    result = result_in(
        play(cluster(), claim("standrd"), web | {"kind": "StatefulSet"}, "create svc clusterip web --tcp=80", 100)
    )
    assert "continued" in result.reason
    assert result.still_failing == ("Service default/web: target port closed",)
    assert [edit.resource for edit in result.first_step.edits] == ["persistentvolumeclaims"]


def test_the_summary_names_the_field():
    view = view_of(play(cluster(), script("exit 3"), 100))
    assert "containers[0].command" in story_of(view, incidents(view)[0]).summary


@pytest.mark.parametrize(("port", "pause", "origin"), [(80, 30, Origin.CHANGE), in_soak(81, 1, Origin.NEW)])
def test_a_policy_that_drops_the_first_call_is_the_cause(port, pause, origin):
    world = play(cluster(), WEB, f"{EXPOSE} --target-port={port}", pause, policy("Ingress"), 70)
    (incident,) = incidents(view := view_of(typed(world, "wget web", 2)))
    assert (incident.cause.resource.partition(".")[0], incident.origin) == ("networkpolicies", origin)
    assert view.now - incident.since > 100


@pytest.mark.parametrize(("port", "origin"), [(80, Origin.CHANGE), in_soak(81, Origin.NEW)])
def test_an_idle_service_has_worked_only_if_an_earlier_port_is_open(port, origin):
    patch = """patch svc web -p '{"spec":{"ports":[{"port":80,"targetPort":82}]}}'"""
    world = play(cluster(), WEB, f"{EXPOSE} --target-port={port}", 70, patch, 20)
    assert [each.origin for each in incidents(view_of(world))] == [origin]
    assert result_in(world).fix.edits[0].after["spec"]["ports"][0]["targetPort"] == 80


def mounting(source, line="sleep 999", **fields):
    return script(line, volumes=[{"name": "v", **source}], volumeMounts=[{"name": "v", "mountPath": "/v"}], **fields)


def writer(empty_dir, **fields):
    obj = mounting({"emptyDir": empty_dir}, "dd if=/dev/zero of=/v/a bs=1M count=9; sleep 999", **fields)
    return manifest("v1", "Pod", "web", spec=obj["spec"]["template"]["spec"])


def autoscaler(kind):
    source = {"metric": {"name": "queue"}, "target": {"type": "AverageValue", "averageValue": "3"}}
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    spec = {"scaleTargetRef": target, "maxReplicas": 3, "metrics": [{"type": kind, kind.lower(): source}]}
    return manifest("autoscaling/v2", "HorizontalPodAutoscaler", "web", spec=spec)


STATEFUL = WEB | {"kind": "StatefulSet", "spec": WEB["spec"] | {"volumeClaimTemplates": [claim("gold")]}}
LARGE = {"name": "web", "image": "nginx", "resources": {"requests": {"cpu": "90"}}}
LOGIN = {"secretRef": {"name": "login"}}


@pytest.mark.soak
@pytest.mark.parametrize(
    ("steps", "part"),
    [
        ([mounting({"hostPath": {"path": "/srv/a", "type": "File"}})], "FileOrCreate"),
        ([mounting({"csi": {"driver": "vault.example"}})], "volumes[0] in Deployment"),
        ([mounting({"configMap": {"name": "site"}}, envFrom=[LOGIN])], "create Secret login"),
        ([script("sleep 999", envFrom=[{"configMapRef": {"name": "site"}}, LOGIN])], "create Secret login"),
        ([writer({"sizeLimit": "2Mi"})], "emptyDir.sizeLimit"),
        ([writer({}, resources={"limits": {"ephemeral-storage": "2Mi"}})], "limits.ephemeral-storage"),
        ([WEB, autoscaler("Pods"), 60], "spec.metrics[0]"),
        ([WEB, autoscaler("External"), 60], "spec.metrics[0]"),
        ([STATEFUL], "volumeClaimTemplates[0].spec.storageClassName"),
        ([with_spec(nodeSelector={"rack": "a"}, containers=[LARGE])], "requests.cpu"),
        ([script("a=x; while true; do a=$a$a; done")], "less data in memory"),
        ([script("sleep 900; touch /up", livenessProbe={"exec": {"command": ["cat", "/up"]}}), 90], "initialDelay"),
    ],
)
def test_the_story_adds_what_the_status_omits(steps, part):
    assert part in text_in(play(cluster(), *steps, 100))


def test_two_autoscalers_with_one_target_name_that_field():
    web = workload("Deployment", "web", resources={"requests": {"cpu": "100m"}})
    view = view_of(play(cluster(), web, "autoscale deploy web --max=3", "autoscale deploy web --max=3 --name=b", 160))
    assert "spec.scaleTargetRef" in story_of(view, incidents(view)[0]).summary


def test_a_caller_is_not_sent_to_its_own_service():
    caller = script("httpd; while sleep 3; do wget web-b; done")
    text = text_in(play(cluster(), caller, f"{EXPOSE} --name=web-a", 100))
    assert "no Service web-b" in text
    assert "closest match" not in text


__all__ = ["expected_phrases"]  # a fixture
PHRASES = {
    "test_two_autoscalers_with_one_target_name_that_field": [
        "Give each autoscaler its own target, or delete one of them."
    ],
    "test_the_story_adds_what_the_status_omits[steps6-spec.metrics[0]]": [
        "This metric needs a metrics adapter, which the cluster lacks. Remove"
    ],
    "test_a_caller_is_not_sent_to_its_own_service": [
        "Why do its DNS lookups fail?",
        "cannot resolve a host name",
        ", but the namespace",
        ", or correct the host name.",
    ],
    "test_the_story_names_the_mistake[steps6-RoleBinding read is for User ann-No binding]": [
        "also lacks this permission"
    ],
    "test_the_story_adds_what_the_status_omits[steps10-less data in memory]": ["a string of the shell can hold"],
    "test_the_story_names_the_mistake[steps4-no internet access-Correct the command]": ["The last error in its log: “"],
    "test_the_story_names_the_mistake[steps10-team=a:NoSchedule-Found instead]": [
        "Add a toleration with the taint's key, value and effect, or"
    ],
    "test_the_story_adds_what_the_status_omits[steps8-volumeClaimTemplates[0].spec.storageClassName]": [
        "To change volumeClaimTemplates, delete the StatefulSet and its unbound claims, and"
    ],
    "test_the_story_names_the_mistake[steps2-sleep 900-Correct the probe]": [
        "Look at when the container's command creates or removes the file"
    ],
    "test_the_story_adds_what_the_status_omits[steps11-initialDelay]": [
        "If the file appears late, raise the probe's initialDelaySeconds."
    ],
    "test_the_story_adds_what_the_status_omits[steps4-emptyDir.sizeLimit]": [
        "The kubelet evicted the Pod. Raise this limit, write less, or",
        'EmptyDir volume "',
    ],
    "test_the_story_adds_what_the_status_omits[steps1-volumes[0] in Deployment]": [
        "Correct the volume, or use another type of volume."
    ],
    "test_the_story_adds_what_the_status_omits[steps0-FileOrCreate]": [
        "Correct the hostPath's path or type. DirectoryOrCreate and FileOrCreate create a"
    ],
}
