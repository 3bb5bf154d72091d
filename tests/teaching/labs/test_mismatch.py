"""An unmet goal gives its author the compared values."""

import pytest

from core.teaching.expressions.compiling import Expression
from core.teaching.expressions.expression_mismatch import explain
from core.teaching.expressions.mismatch import output_mismatch

CONTAINER = {"name": "web", "image": "ngnix", "ports": [{"containerPort": 53}, {"containerPort": 80, "hostPort": 81}]}
PODS = [
    {"metadata": {"name": name, "namespace": "default"}, "spec": {"containers": [CONTAINER]}} for name in ("a", "web")
]
WEB = "objects.pods.exists(p, p.metadata.name == 'web' && {})"
IMAGE = WEB.format("p.spec.containers[0].image.endsWith('nginx')")


def explained(text, pods=PODS):
    return explain(Expression(text).program.tree, {"objects": {"pods": pods}}, lambda *_: ["web", ""])


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (IMAGE, ("pods/web .spec.containers[0].image", '"ngnix"', '…"nginx"')),
        (
            WEB.format("p.spec.containers[0].ports.exists(o, o.containerPort == 80 && o.hostPort == 8080)"),
            ("pods/web .spec.containers[0].ports[1].hostPort", "81", "8080"),
        ),
        (WEB.format("p.status.ready"), ("pods/web .status.ready", "", "true")),
        (WEB.format("2 <= p.spec.?priority.orValue(0)"), ("pods/web .spec.priority", "0", "≥ 2")),
        (WEB.format("!has(p.metadata.namespace)"), ("pods/web .metadata.namespace", '"default"', "null")),
        (WEB.format("p.spec.volumes.exists(v, v.name == 'data')"), ("pods/web .spec.volumes", "", '.name "data"')),
        ("objects.pods.exists(p, p.metadata.name == 'webs')", ("pods/web .metadata.name", '"web"', '"webs"')),
        ("objects.pods.exists(p, p.metadata.name == 'store')", ("pods", "", '.metadata.name "store"')),
        ("!" + WEB.format("true"), ("pods.filter(…)", '["web"]', "[]")),
        ("objects.pods.size() > 2", ("pods.size()", "2", "> 2")),
        ("connect('a', 'b').all(r, r == 'web')", ('connect("a", "b")[1]', "", '"web"')),
    ],
)
def test_expression_names_the_comparison_that_fails(text, expected):
    assert explained(text).mismatch == expected


def test_costly_explanation_is_left_out():
    assert explained("objects.pods.exists(p, objects.pods.exists(q, q.spec == 1))", PODS * 300) is None


def test_long_output_keeps_its_error_and_loses_control_characters():
    found = output_mismatch("x" * 9000 + "\0 refused\ncommand terminated with exit code 7\n").found
    assert found.endswith("x refused")
    assert len(found) < 300
