"""A goal without `say` describes itself."""

import pytest
import yaml

from core.lib.language import speaking
from core.teaching.exercise_format.declared_goals.sentences import describe

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("goal", "english", "german"),
    [
        ("ready: deploy/api", "The Deployment api is ready", "Deployment api ist bereit"),
        ("{ready: sts/db, replicas: 1}", "The StatefulSet db has 1 ready Pod", "StatefulSet db hat 1 bereiten Pod"),
        (
            "{endpoints: svc/api, count: '>=2', namespace: shop}",
            "The number of ready endpoints of the Service api is at least 2 (namespace shop)",
            "Die Zahl der bereiten Endpoints von Service api ist mindestens 2 (Namespace shop)",
        ),
        (
            "{exists: pod/a, has: {spec: {containers: [{env: [{name: A, value: '{b}'}], livenessProbe: null}]}}}",
            "The Pod a exists, with env (name: A, value: {b}), without livenessProbe",
            "Pod a existiert, mit env (name: A, value: {b}), ohne livenessProbe",
        ),
        (
            "{stopped: scheduler, once: true}",
            "At some time in this step: The component scheduler is stopped",
            "Irgendwann in diesem Schritt: Die Komponente scheduler ist gestoppt",
        ),
        (
            "{exists: hpa/*, has: {spec: {maxReplicas: 6}}}",
            "At least one HorizontalPodAutoscaler exists, with maxReplicas: 6",
            "Es gibt ein Objekt vom Typ HorizontalPodAutoscaler, mit maxReplicas: 6",
        ),
        (
            "{absent: pod/*, has: {spec: {nodeName: a}}}",
            "There is no Pod, with nodeName: a",
            "Es gibt kein Objekt vom Typ Pod, mit nodeName: a",
        ),
        (
            "{absent: pod/*, once: true}",
            "At some time in this step: An object of the kind Pod was deleted",
            "Irgendwann in diesem Schritt: Ein Objekt der Art Pod wurde gelöscht",
        ),
        ("{uses: cm/a, by: ds/b}", "The DaemonSet b uses the ConfigMap a", "DaemonSet b verwendet ConfigMap a"),
        ("{request: 'http://a', shows: hi}", "Requests to http://a return “hi”", "Anfragen an http://a liefern „hi“"),
        ("{that: 'true', say: Mine}", "Mine", "Mine"),
        ("ready: 3", "This goal is invalid", "Dieses Ziel ist ungültig"),
    ],
)
def test_goal_is_described_in_the_readers_language(goal, english, german):
    assert describe(yaml.safe_load(goal)) == english
    with speaking("de"):
        assert describe(yaml.safe_load(goal)) == german


@pytest.mark.parametrize(
    "goal",
    [
        "{absent: svc/a, has: {spec: {type: answer}}}",
        "{exists: svc/a, namespace: answer}",
        "{uses: secret/answer, by: pod/a}",
        "running: kubelet/answer",
        "{request: 'http://a', shows: answer}",
        "run: echo answer",
        "{file: a, contains: answer}",
    ],
)
def test_hidden_value_is_left_out(goal):
    assert "answer" in describe(yaml.safe_load(goal))
    assert "answer" not in describe(yaml.safe_load(goal), hides_values=True)
