"""An open goal says what it found, and gives nothing away."""

import json

import pytest

from core.lib.language import speaking, translate_noted
from core.teaching.exercise_format.model.step import Finding, StepStatus
from core.teaching.goals.command_tester import page_text
from core.teaching.labs import step_state
from core.teaching.labs.feedback import with_reasons, without_answers
from tests.support.teaching.labs.catalog import CATALOGUE
from tests.support.teaching.labs.small_lessons import general_feedback, played, shown, task, write_steps

pytestmark = pytest.mark.django_db(transaction=True)


def named(resource, condition="true", name="web"):
    return f"objects.{resource}.exists(x, x.metadata.name == '{name}' && {condition})"


POD, DEPLOY = "kubectl run web --image=nginx:1.27", "kubectl create deployment web --image=nginx:1.27"
MAP, SECRET = "kubectl create configmap web --from-literal=", "kubectl create secret generic web --from-literal="
SERVICE, DELETE = "kubectl create service clusterip web --tcp=80:81", "kubectl delete service web"
READY = named("pods", "x.status.containerStatuses[0].ready")
IMAGE = "x.spec.containers[0].image.endsWith('nginx:1.28')"
OWNED = f"objects.pods.exists(x, x.metadata.name.startsWith('web-') && {IMAGE})"
CONNECT = "connect('node/worker-1', 'service/default/web').all(a, a != '')"
ENDPOINT = (
    "objects.endpointslices.exists(s, s.metadata.labels['kubernetes.io/service-name'] == 'web' && "
    "s.endpoints.exists(e, e.targetRef.name == 'web'))"
)
ENV = "x.spec.containers[0].envFrom.size() > 0 || x.spec.containers[0].env.exists(e, e.name == 'MODE' && true)"
FIRST = "objects.pods.filter(p, p.metadata.name == 'web')[0]"
CASES = {
    "immutable": (named("pods", "x.spec.restartPolicy == 'Never'"), [POD], "Delete it with: kubectl delete pod web"),
    "computed": (named("deployments", "[x.spec.replicas * 300].all(n, n < 9)"), [DEPLOY], "depends on replicas"),
    "last change": (
        named("services", "x.status.loadBalancer.ingress.size() > 0"),
        [
            "kubectl create service externalname web --external-name=a",
            """kubectl patch service web -p '{"spec":{"externalName":"b"}}'""",
        ],
        "You last set “externalName: b” in the Service web",
    ),
    "last namespace": (CONNECT, [f"{MAP}a=1 -n kube-system"], "the ConfigMap web in the namespace kube-system"),
    "old Job": (
        "objects.jobs.exists(j, j.metadata.name.startsWith('web-') && j.spec.backoffLimit == 1)",
        [
            "kubectl create cronjob web --image=nginx:1.27 --schedule=@yearly",
            "kubectl create job web-1 --from=cronjob/web",
            """kubectl patch cronjob web -p '{"spec":{"jobTemplate":{"spec":{"backoffLimit":1}}}}'""",
        ],
        "web-1 is older than your change",
    ),
    "namespace": (named("deployments"), [f"{DEPLOY} -n kube-public"], "kube-public, but this goal needs it in default"),
    "any name": ("objects.deployments.size() > 0", [f"{DEPLOY} -n kube-public"], "is in the namespace kube-public"),
    "old Pod": (
        OWNED,
        [DEPLOY, "run 5s", "kill controller-manager", "kubectl set image deploy/web nginx=nginx:1.28"],
        "controller-manager is not running",
    ),
    "index": (IMAGE.replace("x.", f"{FIRST}.", 1), [POD], "The Pod web has image set to “nginx:1.27”"),
    "indexed list": (f"{FIRST}.spec.containers.all(c, c.name == 'app')", [POD], "“web”, but this goal needs “app”"),
    "awaited status": (
        named("deployments", "x.spec.replicas == x.status.?readyReplicas.orValue(0)"),
        ["kubectl cordon worker-1", DEPLOY],
        "status Pending",
    ),
    "pattern": (named("configmaps", "x.data.a.matches('^b')"), [f"{MAP}a=c"], "“c”, which does not meet this goal"),
    "secret pattern": (named("secrets", "x.data.a.matches('^b')"), [f"{SECRET}a=c"], "depends on data.a"),
    "unscheduled": (named("pods", "has(x.spec.nodeName)"), ["kubectl cordon worker-1", POD], "status Pending"),
    "name": (OWNED, [DEPLOY.replace("web", "wbe")], "The Deployment web does not exist, but wbe does"),
    "other name": (named("pods", name="store"), [POD], "The Pod store does not exist, but web does"),
    "kind": (named("deployments"), [POD], "is a Pod, but this goal needs a Deployment"),
    "deleted": (CONNECT, [SERVICE, DELETE], "The Service web was deleted"),
    "image": (OWNED, [DEPLOY], "Deployment web has image set to “nginx:1.27”, but this goal needs “nginx:1.28”"),
    "key": (named("configmaps", "has(x.data.GREETING)"), [f"{MAP}GRETING=a"], "“GREETING” in data. It has “GRETING”"),
    "secret key": (named("secrets", "'PIN' in x.data"), [f"{SECRET}pin=a"], "It has “pin”"),
    "secret value": (named("secrets", "x.data.a == 'Yg=='"), [f"{SECRET}a=a"], "depends on data.a"),
    "secret copy": (named("secrets", "x.metadata == {}"), [f"{SECRET}a=a --save-config"], "annotations=…"),
    "label": (ENDPOINT, [SERVICE, f"{POD} -l app=wb"], "“app=web”, but the Pod web has the labels “app=wb”"),
    "entry": (named("pods", f"({ENV})"), [f"{POD} --env=MOD=a"], "env.name set to “MODE”. It has “MOD”"),
    "variable": (
        named("pods", "x.spec.containers[0].env.all(e, e.name != 'MODE' || e.value == 'b')"),
        [f"{POD} --env=LEVEL=c --env=MODE=a"],
        "has MODE set to “a”",
    ),
    "misspelled choice": (
        named("configmaps", "x.data.a in ['/usr/share/html/', '/usr/share/html']"),
        [f"{MAP}a=/user/share/html"],
        "but this goal needs “/usr/share/html”",
    ),
    "port": (named("services", "x.spec.ports.exists(p, p.port == 80 && p.targetPort == 8)"), [SERVICE], "to “81”"),
    "other object": (
        named("configmaps", "has(x.data.a)", "kube-root-ca.crt"),
        [f"{MAP}a=1"],
        "changed the ConfigMap web",
    ),
    "field": (named("pods", "x.spec.?hostname.orValue('a') == 'b'"), [POD], "does not set hostname"),
    "replicas": (named("deployments", "x.status.readyReplicas == 3"), [DEPLOY], "replicas set to “1”"),
    "count": ("objects.pods.filter(p, has(p.spec.nodeName)).size() >= 2", [POD], "is 1, but this goal needs ≥ 2"),
    "history": ("history.exists(h, h.resource == 'configmaps' && h.object.data.a == '2')", [f"{MAP}a=1"], "to “1”"),
    "subject": (
        "objects.rolebindings.exists(b, b.subjects.exists(s, s.kind == 'ServiceAccount'))",
        ["kubectl create rolebinding web --role=web --user=web"],
        "names a User, not the ServiceAccount",
    ),
    "status": (READY, [POD.replace("1.27", "1.72")], "The Pod web has the status"),
    "restart": (
        named("pods", "x.status.containerStatuses.exists(c, c.restartCount > 0)"),
        [POD, "run 20s"],
        "restarted yet",
    ),
    "scheduler": (READY, ["kill scheduler", POD], "scheduler is not running"),
    "node": (READY, ["kill node/worker-1", POD], "node/worker-1 is not running"),
    "wrong component": ("parts.scheduler == 'stopped'", ["kill apiserver"], "apiserver, but this goal is about sch"),
    "paused": ("parts.scheduler == 'stopped'", ["pause scheduler"], "You paused scheduler"),
}


@pytest.mark.parametrize(("goal", "commands", "expected"), CASES.values(), ids=CASES)
def test_mistake_gets_a_reason_in_both_languages(tmp_path, goal, commands, expected):
    with played(write_steps(tmp_path, task({"that": goal, "say": f"Deployment, app=web: {goal}"}))) as player:
        before = shown(player)
        assert before.count(" | ") == 1
        *rest, reason = shown(player, *commands, "run 2s").split(" | ")
        with speaking("de"):  # a request judges the step in its reader's language
            german = translate_noted(shown(player).split(" | ")[-1])
    assert " | ".join(rest) == before
    assert expected in reason
    assert {"the", "this", "has", "is"} & set(german.lower().split()) == set()


def test_goal_that_is_not_begun_and_a_requested_fault_get_no_reason(tmp_path):
    goals = named("configmaps"), named("secrets"), named("configmaps", name="web2"), READY
    with played(write_steps(tmp_path, task(*goals, "parts['controller-manager'] == 'stopped'"))) as player:
        assert (
            shown(player, f"{MAP}a=1", "kill controller-manager", "kubectl delete configmap kube-root-ca.crt") == "open"
        )


def test_puzzle_reports_only_what_the_student_did(tmp_path):
    step = task(named("services", "x.spec.selector.app == 'webs'"), hide_cause=True)
    with played(write_steps(tmp_path, step)) as player:
        assert shown(player, SERVICE) == "open | The Service web selects no Pod."
        patch = """kubectl patch service web --type=merge -p '{"spec":{"ports":[{"port":90}]}}'"""
        reason = shown(player, patch)
        assert "null" not in reason
        assert "“ports.port: 90”" in reason  # its targetPort is a default
        assert "was deleted" in shown(player, DELETE)


def test_later_steps_miss_an_earlier_object_unless_a_goal_removed_it(tmp_path):
    service = named("services")
    question = {"kind": "observe", "ask": "Port?", "number": {}, "when": service, "truth": "80"}
    steps = task(service), question, task(READY, focus=["service/default/web"]), task(f"!{service}"), task(service)
    with played(write_steps(tmp_path, *steps)) as player:
        assert "The Service web" in shown(player, SERVICE, "next", DELETE, "answer 80")
        assert "from an earlier step is missing" in shown(player, "open Step 3")
        assert shown(player, "open Step 5") == "open"


def test_graded_work_repeats_only_what_the_goal_says(tmp_path):
    goals = [{"that": named("configmaps", f"has(x.data.{key})"), "say": "web has COLOR."} for key in ("COLOR", "SIZE")]
    with played(write_steps(tmp_path, task(*goals))) as player:
        assert "“COLR” in data, but not what" in shown(player, f"{MAP}COLR=a")
        findings = without_answers(step_state.judge(player.session).verdict).findings
        assert [bool(each.reason) for each in findings] == [True, False]


def test_broken_reference_explains_an_open_goal(tmp_path):
    with played(write_steps(tmp_path, task(CONNECT, focus=["service/default/web"]))) as player:
        assert "No Pod matches app=web." in shown(player, POD, SERVICE)


def test_observation_does_not_name_a_hidden_object(tmp_path):
    question = {"kind": "observe", "ask": "Port?", "number": {}, "when": named("services"), "truth": "80"}
    steps = task(named("services")), question | {"hide_cause": True}
    with played(write_steps(tmp_path, *steps)) as player:
        assert "web" not in shown(player, "open Step 2", "answer 80")


def test_graded_work_does_not_name_the_object_to_find(tmp_path):
    goal = {"that": named("configmaps", "has(x.data.COLOR)", "kube-root-ca.crt"), "say": "The oldest one has COLOR."}
    with played(write_steps(tmp_path, task(goal))) as player:
        assert "kube-root-ca.crt" not in shown(player, f"{MAP}COLOR=a")
        assert not without_answers(step_state.judge(player.session).verdict).findings[0].reason


def test_wrong_etcd_member_gets_a_reason(tmp_path):
    election = task("journal.exists(e, e.kind == 'raft.role' && e.role == 'leader')")
    steps = task(READY), election, task("parts['etcd-0'] == 'stopped'")
    with played(write_steps(tmp_path, *steps, members=3)) as player:
        shown(player, "run 5s", "open Step 2")
        names = {each["role"]: each["name"] for each in player.session.cluster_view.status["etcd"]["members"]}
        follower, leader = names["follower"], names["leader"]
        assert f"follower {follower}, so {leader} is still" in shown(player, f"kill {follower}", "run 1s")
        assert shown(player, f"restart {follower}", "run 2s", f"kill {leader}") in ("open", "passed")
        shown(player, f"restart {leader}", "run 5s", "open Step 3")
        assert "etcd-1, but this goal is about another" in shown(player, "kill etcd-1", "run 1s")


def test_student_is_not_blamed_for_what_a_set_up_has_stopped(tmp_path):
    step = task("parts.scheduler == 'stopped'", setup="> kill controller-manager")
    with played(write_steps(tmp_path, step)) as player:
        assert shown(player) == "open"


@pytest.mark.parametrize(
    ("case", "found", "answer"),
    [
        ("image", "nginx:1.27", "nginx:1.28"),
        ("kind", "is a Pod", "Deployment"),
        ("key", "GRETING", "GREETING"),
        ("entry", "“MOD”", "MODE"),
        ("count", "is 1", "2"),
        ("subject", "User", "ServiceAccount"),
        ("label", "app=wb", "app=web"),
        ("field", "lacks a setting", "hostname"),
        ("wrong component", "apiserver", "scheduler"),
    ],
)
def test_expected_value_waits_for_the_hint_that_states_it(tmp_path, case, found, answer):
    goal, commands, _ = CASES[case]
    with played(write_steps(tmp_path, task(goal, hints=[f"Use `{answer}`."]))) as player:
        reason = shown(player, *commands, "run 2s")
        assert found in reason
        assert answer not in reason
        player.session.hint()
        assert answer in shown(player)


@pytest.mark.parametrize("goal", [f"!{named('persistentvolumeclaims')}", named("persistentvolumeclaims", "false")])
def test_terminating_claim_names_the_pod_that_uses_it(tmp_path, goal):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "web"}, "spec": spec}
    pod = {"spec": {"nodeName": "worker-1", "volumes": [{"name": "a", "persistentVolumeClaim": {"claimName": "web"}}]}}
    with played(write_steps(tmp_path, task(goal, "false"))) as player:
        shown(player, f"echo '{json.dumps(claim)}' | kubectl apply -f -", f"{POD} --overrides='{json.dumps(pod)}'")
        assert "as long as the Pod web uses it" in shown(player, "run 2s", "kubectl delete pvc web --wait=false")


def test_feedback_says_once_that_a_pod_is_terminating(tmp_path):
    with played(write_steps(tmp_path, task(named("pods", "false")))) as player:
        shown(player, "kubectl run web --image=busybox -- sleep 1000", "run 10s")
        reason = shown(player, "kubectl delete pod web --wait=false", "run 2s")
        assert "a grace period of 30 s" in reason
        assert reason.count("terminating") == 1


@pytest.mark.parametrize("goal", [named("secrets", "has(x.data.b)"), {"run": "false"}])
def test_last_change_in_a_puzzle_hides_the_value_of_a_secret(tmp_path, goal):
    with played(write_steps(tmp_path, task(goal, hide_cause=True))) as player:
        shown(player, f"{SECRET}a=a", """kubectl patch secret web -p '{"data":{"a":"Yg=="}}'""")
        (finding,) = with_reasons(player.session, 0, [Finding("Do it.", StepStatus.OPEN)])
        assert "You last set “data.a" in finding.reason
        assert "Yg==" not in finding.reason
        assert not finding.public_reason


def test_only_the_student_sees_how_a_file_begins(tmp_path):
    with played(write_steps(tmp_path, task({"file": "log", "contains": "error"}))) as player:
        assert "is empty" in shown(player, f"{MAP}a=1", "touch log")
        assert "begins with: hello" in shown(player, "echo hello > log")
        assert "similar line is: eror" in shown(player, "echo eror >> log")
        player.session.is_read_only = True
        assert "hello" not in shown(player)


def test_check_reports_the_text_of_a_page():
    assert page_text("<html><title>503</title><h1>503 Unavailable</h1></html>").strip() == "503 Unavailable"
    assert page_text("web <none>") == "web <none>"


def test_wrong_reading_is_not_called_an_event(tmp_path):
    question = {"kind": "observe", "ask": "Port?", "number": {}, "when": "true", "truth": "80"}
    with played(write_steps(tmp_path, task(READY), question)) as player:
        shown(player, "open Step 2")
        player.session.answer("81")
        assert "does not match your cluster" in shown(player)


def test_node_that_registered_again_is_reported_as_deleted(tmp_path):
    with played(write_steps(tmp_path, task("objects.nodes.size() == 9", hide_cause=True))) as player:
        assert "You deleted the Node" in shown(
            player, "kubectl delete node worker-1", "run 30s", "kubectl get no worker-1"
        )


def apply_policy(name, client, port):
    rule = {"from": [{"podSelector": {"matchLabels": {"app": client}}}], "ports": [{"port": port}]}
    policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": name}}
    return f"echo '{json.dumps(policy | {'spec': {'podSelector': {}, 'ingress': [rule]}})}' | kubectl apply -f -"


LESSON_MISTAKES = {
    "basics-deployments": [("create", "kubectl create deployment hello --image=hello-app:1.0", "needs “gcr.io/")],
    "basics-services": [
        ("expose", "kubectl expose deploy docs --name=hello --port=80 --target-port=8080", "app set to “docs”")
    ],
    "apps-network-policies": [
        ("deny", apply_policy("deny-ingress", "none", 1) + " -n ops", "ops, but this goal needs it in default"),
        ("allow", apply_policy("api-from-web", "web", 80), "The open ports are: 80/TCP"),
        ("namespaces", apply_policy("api-from-monitor", "moniter", 5678), "“moniter”, but this goal needs “monitor”"),
    ],
}


@pytest.mark.parametrize("lab", LESSON_MISTAKES)
def test_built_in_lesson_names_the_mistake(lab):
    with general_feedback(), played(CATALOGUE / lab) as player:
        for step, command, expected in LESSON_MISTAKES[lab]:
            assert expected in shown(player, f"open {step}", command, "run 2s")


@pytest.mark.parametrize(
    ("commands", "expected"),
    [
        ([POD, SERVICE], "No Pod matches app=web"),
        ([DEPLOY, "kubectl set serviceaccount deployment web absent"], "ServiceAccount absent does not exist"),
    ],
)
def test_broken_reference_of_the_changed_object_replaces_the_last_change(tmp_path, commands, expected):
    with played(write_steps(tmp_path, task(CONNECT))) as player:
        _, reason = shown(player, *commands, "run 2s").split(" | ")
        assert expected in reason
