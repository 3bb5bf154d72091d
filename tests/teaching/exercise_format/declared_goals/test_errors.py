"""`lab check` rejects a declared goal that nobody could meet, and says how to correct it."""

import pytest
import yaml

from core.teaching.authoring.static_checks import static_problems
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.parsing.problems import BadLab, Problems
from tests.support.teaching.labs.small_lessons import write_steps

pytestmark = pytest.mark.quick

WIDGETS = """
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets, shortNames: [wg]}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: integer}}}}}}
"""


def errors(folder, goal):
    write_steps(folder, {"kind": "act", "wants": [yaml.safe_load(goal)]})
    with (folder / "lab.yaml").open("a") as card:
        card.write(WIDGETS)
    try:
        Problems(static_problems(read_lab(folder))).raise_any()
    except BadLab as error:
        return str(error)
    return ""


@pytest.mark.parametrize(
    ("goal", "message"),
    [
        ("redy: deploy/a", "unknown goal 'redy'; did you mean 'ready'?"),
        ("ready: deploymnt/a", "lesson.md:5: 'ready': unknown kind 'deploymnt'; did you mean 'deployment'?"),
        ("exists: ingresss.networking.k8s.io/a", "did you mean 'ingress"),
        ("exists: wigets.example.com/a", "did you mean 'widgets.example.com'?"),
        ("exists: zzz/a", "write its plural and group"),
        ("exists: tokenreview/a", "unknown kind"),
        ("exists: web", "as KIND/NAME"),
        ("exists: pod/Web", "no Pod can have the name 'Web'"),
        ("ready: svc/a", "name one of these kinds: deployment"),
        ("{ready: pod/a, replicas: 2}", "a Pod has no replicas"),
        ("{ready: deploy/a, replica: 2}", "unknown field 'replica'"),
        ("{ready: deploy/a, replicas: two}", "must be a number"),
        ("{exists: deploy/a, replicas: 2}", "'exists' takes no 'replicas'"),
        ("{exists: deploy/a, ready: deploy/a}", "write two goals"),
        ("{exists: deploy/a, that: 'true', say: A}", "write two goals"),
        ("{exists: node/a, namespace: b}", "a Node has no namespace"),
        ("uses: cm/a", "'by' is missing"),
        ("{uses: cm/a, by: svc/b}", "'by': name one of these kinds"),
        ("replaced: deploy/a-*", "needs a whole name"),
        ("stopped: shceduler", "did you mean 'scheduler'?"),
        ("{running: node/worker-7, once: true}", "starts without a component 'node/worker-7'"),
        ("{exists: deploy/a, has: {spec: {replcas: 2}}}", "spec.replcas is not a field; did you mean 'replicas'?"),
        ("{exists: deploy/a, has: {spec: {containers: []}}}", "did you mean spec.template.spec.containers?"),
        ("{exists: deploy/a, has: {replicas: 2}}", "did you mean spec.replicas?"),
        (
            "{exists: deploy/a, has: {spec.replicas: 2}}",
            "spec.replicas is not a field; write it as {spec: {replicas: …}}",
        ),
        ("{exists: deploy/a, has: {spec: {replicas: many}}}", "spec.replicas must be an integer"),
        ("{exists: deploy/a, has: {spec: {paused: 'yes'}}}", "spec.paused must be true or false"),
        ("{exists: svc/a, has: {spec: {ports: {port: 80}}}}", "spec.ports must be a list"),
        ("{exists: svc/a, has: {spec: {type: Nodeport}}}", "NodePort"),
        ("{exists: cm/a, has: {data: {a: true}}}", "put text in quotes"),
        ("{exists: cm/a, has: {data: {a: 1.20}}}", "put it in quotes"),
        ("{exists: cm/a, has: {data: {'*': a}}}", "only a value can have one"),
        ("{exists: cm/a, has: {metadata: {namespace: b}}}", "put 'namespace' beside 'has'"),
        ("{exists: secret/a, has: {data: {a: hunter2}}}", "under stringData"),
        ("{exists: pod/a, has: {spec: {containers: [{image: 'a b'}]}}}", "must be an image"),
        ("{exists: pvc/a, has: {spec: {resources: {requests: {storage: 1GB}}}}}", "must be a quantity"),
        ("{exists: wg/a, has: {spec: {sise: 1}}}", "in a Widget, spec.sise is not a field; did you mean 'size'?"),
        ("{exists: httproute/a, has: {spec: {hostname: a}}}", "did you mean 'hostnames'?"),
        (f"{{exists: cm/a, has: {{data: {{a: {'x' * 30_000}}}}}}}", "this goal is too large"),
    ],
    ids=lambda text: text[:50],
)
def test_mistake_is_reported(tmp_path, goal, message):
    assert message in errors(tmp_path, goal)


@pytest.mark.parametrize(
    "goal",
    [
        *(f"ready: {kind}/a" for kind in ("deploy", "sts", "ds", "rs", "pod", "node")),
        "{ready: sts/a, replicas: '>=2', once: true, namespace: '*'}",
        "{absent: 'pv/*', has: {spec: {claimRef: {name: a}}}}",
        "{absent: svc/a, has: {spec: {ports: [{targetPort: '>1'}]}}}",
        "{exists: wg/a, has: {spec: {size: '>1'}, metadata: {labels: {a/b: c}}}, once: true}",
        "{exists: 'clusterrole/system:Web', has: {rules: [{verbs: [get]}]}}",
        "{endpoints: svc/a, count: 2}",
        "{endpoints: svc/a, once: true}",
        "{stopped: kubelet/worker-1, once: true}",
        "running: etcd/etcd-0",
        "failed: cj/a",
        *(f"replaced: {kind}/a" for kind in ("deploy", "sts", "pod")),
        *(f"{{uses: {kind}/a, by: cronjob/b}}" for kind in ("cm", "secret", "pvc")),
    ],
)
def test_correct_goal_is_accepted(tmp_path, goal):
    assert errors(tmp_path, goal) == ""
