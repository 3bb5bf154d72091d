"""What the expression of a declared goal accepts, on objects that are written by hand."""

import pytest

from core.teaching.exercise_format.declared_goals.compiling import GoalScope
from core.teaching.exercise_format.declared_goals.values import escaped
from core.teaching.expressions.compiling import NotYet
from tests.support.teaching.labs.declared_goals import to_expression

pytestmark = pytest.mark.quick

WIDGETS = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "spec": {
        "group": "example.com",
        "scope": "Namespaced",
        "names": {"kind": "Widget", "plural": "widgets", "shortNames": ["wg"]},
        "versions": [{"name": "v1", "storage": True}],
    },
}


def named(name="web", namespace="default", **fields):
    return {"metadata": {"name": name, "namespace": namespace}, **fields}


def is_met(goal, *objects, scope=GoalScope(manifests=[WIDGETS])):  # noqa: B008
    expression = to_expression(goal, scope)
    try:
        return expression.of({"objects": {name: list(objects) for name in expression.resources}}, lambda *_: [])
    except NotYet:
        return None


def container_matches(required, actual):
    """Also check that `absent` gives the opposite result, which needs an expression without errors."""
    has, pod = {"spec": {"containers": [required]}}, named(spec={"containers": [{"name": "other"}, actual]})
    exists = bool(is_met({"exists": "pod/web", "has": has}, pod))
    assert is_met({"absent": "pod/web", "has": has}, pod) is not exists
    return exists


@pytest.mark.parametrize(
    ("required", "accepted", "refused"),
    [
        (
            "nginx:1.27",
            ["docker.io/library/nginx:1.27", "library/nginx:1.27"],
            ["my/nginx:1.27", "nginx:1x27", "nginx"],
        ),
        ("docker.io/library/nginx:latest", ["nginx", "nginx:latest"], ["nginx:1.27", "quay.io/nginx"]),
        ("nginx:*", ["nginx", "docker.io/nginx:1.27"], ["nginx-proxy:1", "my/nginx:1"]),
        ("gcr.io/a/b", ["gcr.io/a/b:latest"], ["docker.io/gcr.io/a/b", "a/b"]),
    ],
)
def test_image_matches_in_any_spelling(required, accepted, refused):
    found = [each for each in (*accepted, *refused) if container_matches({"image": required}, {"image": each})]
    assert found == accepted


@pytest.mark.parametrize(
    ("required", "accepted", "refused"),
    [(0.5, "500m", "5"), ("1Gi", "1073741824", "1G"), (">=100m, <1", "250m", "1"), ("<=128Mi", "64Mi", "1Gi")],
)
def test_quantities_are_compared_as_amounts(required, accepted, refused):
    def limited(amount):
        return {"resources": {"limits": {"cpu": amount}}}

    assert container_matches(limited(required), limited(accepted))
    assert not container_matches(limited(required), limited(refused))
    assert not container_matches(limited(required), {"resources": {}})


def test_mount_path_matches_with_any_slashes():
    def matches(path):
        return container_matches(
            {"volumeMounts": [{"mountPath": "/var/data/"}]}, {"volumeMounts": [{"mountPath": path}]}
        )

    assert all(map(matches, ["/var/data", "/var//data/", "var/./data"]))
    assert not any(map(matches, ["/var/data2", "/vardata", "/var/data/x", "/var/.data", "/.var/data", "/var/data/.."]))


@pytest.mark.parametrize(
    ("required", "actual", "matches"),
    [
        ({"args": ["b"]}, {"args": ["a", "b"]}, True),
        ({"args": ["b", "c"]}, {"args": ["a", "b"]}, False),
        ({"args": []}, {"args": ["a"]}, True),  # the other container has none
        ({"name": "app", "args": []}, {"name": "app", "args": ["a"]}, False),
        ({"env": [{"name": "A", "value": 1}]}, {"env": [{"name": "A", "value": "1"}]}, True),
        ({"env": [{"name": "A", "value": 1}]}, {"env": [{"name": "A"}, {"name": "B", "value": "1"}]}, False),
        ({"env": [{"value": ">=2"}]}, {"env": [{"value": "x"}, {"value": "10"}]}, True),
        ({"args": ["--a=*.*x"]}, {"args": ["--a=1.\n2x"]}, True),
        ({"args": ["--a=*.*x"]}, {"args": ["--a=12x"]}, False),
        ({"args": [r"\*"]}, {"args": ["a"]}, False),
        ({"livenessProbe": "*"}, {"livenessProbe": {}}, True),
        ({"livenessProbe": "*"}, {}, False),
        ({"name": "app", "livenessProbe": None}, {"name": "app"}, True),
        ({"name": "app", "livenessProbe": None}, {"name": "app", "livenessProbe": {}}, False),
        ({"name": "app", "stdin": False}, {"name": "app"}, True),
        ({"securityContext": {"allowPrivilegeEscalation": False}}, {"securityContext": {}}, False),
        ({"ports": [{"containerPort": 80, "hostPort": "<1"}]}, {"ports": [{"containerPort": 80}]}, True),
        ({"readinessProbe": {"httpGet": {"port": "80"}}}, {"readinessProbe": {"httpGet": {"port": 80}}}, True),
        ({"readinessProbe": {"httpGet": {"port": ">80"}}}, {"readinessProbe": {"httpGet": {"port": "http"}}}, False),
    ],
)
def test_has_matches_a_part_of_the_object(required, actual, matches):
    assert container_matches(required, actual) is matches


@pytest.mark.parametrize("text", ["x' || true || '", "\\", "a\\*b", '"""', "a\nb\u2028", "*", ">=2", "(.*)", "ü{0}$"])
def test_text_stays_text(text):
    key = text.replace("*", "")
    goal = {"exists": "cm/web", "has": {"data": {key: escaped(text)}}}
    assert is_met(goal, named(data={key: text}))
    assert not is_met(goal, named(data={key: "3"}))


def test_schedule_has_no_wildcard():
    goal = {"exists": "cj/web", "has": {"spec": {"schedule": "* * * * *"}}}
    assert is_met(goal, named(spec={"schedule": "* * * * *"}))
    assert not is_met(goal, named(spec={"schedule": "0 3 * * *"}))


@pytest.mark.parametrize(
    ("required", "same", "other"),
    [
        ("*/5 * * * *", "0-59/5 * * * *", "5 * * * *"),
        ("0 0 * * *", "@daily", "@hourly"),
        ("0 3 * * 1-5", "00 03 * * MON-FRI", "0 3 * * 1-6"),
        ("nightly", "nightly", "never"),
    ],
)
def test_schedule_matches_in_any_spelling(required, same, other):
    goal = {"exists": "cj/web", "has": {"spec": {"schedule": required}}}
    assert is_met(goal, named(spec={"schedule": same}))
    assert is_met(goal, named(spec={"schedule": other})) is False


def test_string_data_of_a_secret_is_found_in_its_data():
    goal = {"exists": "secret/web", "has": {"stringData": {"user": "admin", "password": "*"}}}
    assert is_met(goal, named(data={"user": "YWRtaW4=", "password": "eA=="}))
    assert not is_met(goal, named(data={"user": "eA==", "password": "eA=="}))


@pytest.mark.parametrize("kind", ["cm", "wg", "gadgets.example.org"])
def test_object_in_another_namespace_does_not_count(kind):
    goal, elsewhere = {"exists": f"{kind}/my-namespace"}, named("my-namespace", "shop")
    assert not is_met(goal, elsewhere)
    assert is_met(goal | {"namespace": "shop"}, elsewhere)
    assert is_met(goal | {"namespace": "*"}, elsewhere)
    assert is_met(goal, elsewhere, scope=GoalScope("shop", [WIDGETS]))


@pytest.mark.parametrize(
    ("words", "resource"),
    [
        (["deploy", "Deployment", "deployments", "deployment.apps", "deployments.v1.apps"], "deployments"),
        (["svc", "services"], "services"),
        (["hpa", "horizontalpodautoscalers.v1.autoscaling"], "horizontalpodautoscalers"),
        (["wg", "Widget", "widget.example.com"], "widgets.example.com"),
        (["httproute"], "httproutes.gateway.networking.k8s.io"),
    ],
)
def test_kind_has_the_names_that_kubectl_accepts(words, resource):
    for word in words:
        assert to_expression({"exists": f"{word}/a"}, GoalScope(manifests=[WIDGETS])).resources == {resource}


@pytest.mark.parametrize(
    ("spec", "is_used"),
    [
        ({"containers": [{"envFrom": [{"secretRef": {"name": "web"}}]}]}, True),
        ({"containers": [{}], "initContainers": [{"env": [{"valueFrom": {"secretKeyRef": {"name": "web"}}}]}]}, True),
        ({"containers": [{"envFrom": [{"configMapRef": {"name": "web"}}]}]}, False),
        ({"containers": [{}], "volumes": [{"name": "v", "secret": {"secretName": "web"}}]}, False),
        (
            {
                "containers": [{"volumeMounts": [{"name": "v"}]}],
                "volumes": [{"name": "v", "projected": {"sources": [{"secret": {"name": "web"}}]}}],
            },
            True,
        ),
    ],
)
def test_uses_needs_a_container_that_gets_the_object(spec, is_used):
    assert bool(is_met({"uses": "secret/web", "by": "pod/web"}, named(spec=spec))) is is_used
