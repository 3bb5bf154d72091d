"""What the built-in labs say if a student follows the solution up to a prediction, and then does something else."""

import pytest

from core.teaching.authoring.solution_file import read_solution
from core.teaching.exercise_format.loading.loader import lab_name
from core.teaching.exercise_format.loading.registry import builtin_folders
from core.teaching.runs.untested import experiment_of, untested_predictions
from core.teaching.scripts.scenario import Exchange
from tests.support.soak import sweep
from tests.support.teaching.labs.detours import commands_by_step
from tests.support.teaching.labs.small_lessons import played

pytestmark = pytest.mark.django_db(transaction=True)

FOLDERS = {lab_name(folder): folder for folder in builtin_folders()}
SECURITY = "kubectl label namespace default pod-security.kubernetes.io"
EGRESS_RULE = "egress: [{ports: [{port: 5678}]}]"
SERVICE_READER = "kubectl create clusterrole service-reader --verb=list --resource=services"
SITE = "--image=registry.example.com/site"


def apply(manifest):
    return f"$ echo '{manifest}' | kubectl apply -f -"


def policy(fields, app="web"):
    head = "apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web-to-api}"
    return apply(f"{{{head}, spec: {{podSelector: {{matchLabels: {{app: {app}}}}}, {fields}}}}}")


def patch(target, path, value):
    return f"""kubectl patch {target} --type=json -p '[{{"op": "add", "path": "{path}", "value": {value}}}]'"""


CASES = [  # the lab, the number of the prediction's step, a part of the report, and the commands
    ("intro-how-kubernetes-works", 2, "turned the controller on", "enable controller/replicaset"),
    ("who-talks-to-etcd", 2, "a Pod yourself", "kubectl run hello --image=nginx"),
    ("who-talks-to-etcd", 7, "other than the API server", "kill scheduler"),
    ("why-three", 2, "a follower", "kill A-FOLLOWER", "kubectl create configmap one"),
    ("why-three", 2, "before you killed", "kubectl create configmap one", "run 1s", "kill LEADER"),
    ("elections-and-terms", 3, "disturbed the leader", "kill LEADER"),
    ("nobody-overwrites-me", 3, "create the ConfigMap again", "kubectl create configmap board"),
    ("nobody-overwrites-me", 3, "without sending", patch("configmap board", "/data/seats", '"8"')),
    ("the-gatekeepers", 3, "outside the namespace", "kubectl create deployment crowd --image=nginx --replicas=3"),
    ("five-wanted", 2, "the ReplicaSet", "kubectl delete replicasets --all"),
    ("five-wanted", 2, "scaled the Deployment down", "kubectl scale deployment web --replicas=2"),
    ("five-wanted", 4, "was running", "kubectl scale deployment web --replicas=5"),
    ("where-does-it-run", 3, "the Pod fast", "kubectl delete pod fast"),
    ("where-does-it-run", 9, "before you tainted", "kubectl create deployment plain --image=nginx --replicas=3"),
    ("from-bind-to-running", 7, "restart policy", "kubectl run brief --image=busybox --restart=Never -- date"),
    ("when-a-node-dies", 3, "yourself", "kubectl drain worker-2"),
    ("one-packet", 4, "whole node", "kill node/worker-1"),
    ("one-packet", 4, "other than worker-1", "kill kube-proxy/worker-2"),
    ("one-packet", 6, "is running", "restart kube-proxy/worker-1", "kubectl delete pods --all"),
    ("admin-node-autoscaling", 2, "more than one replica", "kubectl scale deployment photos --replicas=2"),
    ("admin-node-maintenance", 6, "accepts Pods", "kubectl uncordon worker-1", "kubectl drain worker-2 --timeout=20s"),
    ("admin-quotas", 2, "before a quota", "kubectl delete pods --all"),
    (
        "admin-rbac",
        6,
        "ClusterRoleBinding",
        SERVICE_READER,
        "kubectl create clusterrolebinding support --clusterrole=service-reader --group=support",
    ),
    ("apps-daemonsets", 2, "not a DaemonSet", "kubectl create deployment agent --image=nginx"),
    (
        "apps-gateways",
        3,
        "names no Gateway",
        apply(
            "{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: shop},"
            " spec: {parentRefs: [{name: public}]}}"
        ),
    ),
    (
        "apps-ingress",
        4,
        "ImplementationSpecific",
        patch("ingress site", "/spec/rules/0/http/paths/1/pathType", '"ImplementationSpecific"'),
    ),
    (
        "apps-init-containers",
        2,
        "ordinary container",
        "kubectl create deployment web --image=nginx --image=busybox",
    ),
    ("apps-jobs", 2, "backoffLimit", "kubectl create job import --image=busybox:1.37 -- false"),
    ("apps-network-policies", 5, "type Egress", policy(f"policyTypes: [Ingress], {EGRESS_RULE}")),
    ("apps-network-policies", 5, "other than web", policy(f"policyTypes: [Egress], {EGRESS_RULE}", "api")),
    ("apps-network-policies", 5, "no egress rule", policy("policyTypes: [Egress]")),
    ("apps-network-policies", 5, "other than 5678", policy("policyTypes: [Egress], egress: [{}]")),
    ("operations-admission", 2, "mode other than", f"{SECURITY}/warn=restricted"),
    ("operations-admission", 2, "level other than", f"{SECURITY}/enforce=baseline"),
    ("operations-cascading-failures", 2, "still asks for one", "kubectl delete pods -l app=payments"),
    ("operations-image-builds", 4, "image other than", f"kubectl run site {SITE}"),
    ("operations-image-builds", 8, "imagePullPolicy", f"kubectl run site-again {SITE}:1 --image-pull-policy=Always"),
    ("operations-resources", 3, "the resources", "kubectl set resources deployment catalog --limits=cpu=1"),
    ("operations-slow-disks", 2, "of the leader", "slow LEADER 500ms", "kubectl create configmap one"),
    ("operations-slow-disks", 7, "of a follower", "slow A-FOLLOWER 5s"),
    ("operations-static-pods", 5, "still running", "kubectl run ordinary --image=nginx"),
]
CHECKED = [case for case in CASES if case[0] in ("who-talks-to-etcd", "from-bind-to-running")]


@pytest.mark.parametrize("case", sweep(CASES, CHECKED), ids=lambda case: f"{case[0]}-{case[1]}-{case[2]}")
def test_another_action_gets_a_report_and_no_verdict(case):
    name, number, expected, *commands = case
    with played(FOLDERS[name]) as player:
        lab = player.lab
        solution = commands_by_step(lab, read_solution(FOLDERS[name]))
        for exchanges in solution[: experiment_of(lab, number - 1)]:
            for exchange in exchanges:
                player.execute(exchange)
            player.session.judge()
            player.session.go_on()
        for command in (*commands, "run 15s"):
            player.execute(Exchange(1, command, [], []))
        question = lab.steps[number - 1].question
        assert question not in [fact.question for fact in player.session.facts()]
        (report,) = [each.instead for each in untested_predictions(player.session) if each.question is question]
    assert expected in report
