"""`x-kubernetes-validations`. The messages and costs are those of kube-apiserver 1.34."""

import pytest
from django.db import connection

from core.lib.apimachinery import cel
from core.lib.apimachinery.structural import rules
from core.lib.apimachinery.structural.nodes import RULES, Node
from core.lib.apimachinery.structural.schemachecks import validate_schema
from core.lib.kube.errors import Invalid
from core.lib.kube.requests import ADMIN, PatchType, Request
from core.lib.kube.resources import CRDS
from tests.support.kubernetes.apiserver.customresources.widgets import WIDGETS, definition, version, widget

INT, TEXT = {"type": "integer"}, {"type": "string", "maxLength": 20}


def ruled(schema, rule, **more):
    return schema | {RULES: [{"rule": rule, **more}]}


def obj(**properties):
    return {"type": "object", "properties": properties}


def array(items, **more):
    return {"type": "array", "items": items, **more}


def by_name(items):
    keys = {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"]}
    return array(items | {"required": ["name"]}, maxItems=9, **keys)


def errors(schema, value, old=None):
    return [str(cause) for cause in rules.validate({"spec": value}, old and {"spec": old}, Node(obj(spec=schema)))]


@pytest.mark.parametrize(
    ("schema", "rule", "value"),
    [
        ({"type": "number"}, "type(self) == double", 2),
        ({"x-kubernetes-int-or-string": True}, "type(self) == string ? self == '5%' : self < 5", "5%"),
        (TEXT | {"format": "duration"}, "self == duration('48h')", "2 days"),
        (TEXT | {"format": "date"}, "self == timestamp('2024-03-01T00:00:00Z')", "2024-03-01"),
        (TEXT | {"format": "byte"}, "self == b'hi'", "aGk="),
        (array(INT, **{"x-kubernetes-list-type": "set"}), "self == [2, 1] && (self + [2, 3]).size() == 3", [1, 2]),
        (obj(**{"a-b": INT, "if": INT}), "self.a__dash__b == self.__if__", {"a-b": 1, "if": 1}),
        (obj(a=INT | {"nullable": True}), "!has(self.a)", {"a": None}),
    ],
)
def test_rule_sees_typed_values(schema, rule, value):
    assert errors(ruled(schema, rule), value) == []
    assert len(errors(ruled(schema, f"!({rule})"), value)) == 1


@pytest.mark.parametrize(
    ("more", "error"),
    [
        ({}, "spec: Invalid value: failed rule: self.a > 1"),
        ({"message": "m", "fieldPath": ".a", "reason": "FieldValueForbidden"}, "spec.a: Forbidden: m"),
        ({"messageExpression": "'is %d'.format([self.a])"}, "spec: Invalid value: is 1"),
        ({"messageExpression": "self.b", "message": "m"}, "spec: Invalid value: m"),
    ],
)
def test_failed_rule_reports(more, error):
    assert errors(ruled(obj(a=INT, b=TEXT), "self.a > 1", **more), {"a": 1}) == [error]


def test_transition_rule_compares_items_with_the_same_key():
    schema = by_name(ruled(obj(name=TEXT, n=INT), "self.n >= oldSelf.n", message="shrank"))
    old = [{"name": "a", "n": 1}, {"name": "b", "n": 5}]
    new = [{"name": "b", "n": 4}, {"name": "a", "n": 2}, {"name": "c", "n": 0}]
    assert errors(schema, new, old) == ["spec[0]: Invalid value: shrank"]


def test_optional_old_self_runs_on_create():
    schema = ruled(INT, "oldSelf.hasValue()", optionalOldSelf=True)
    assert (len(errors(schema, 1)), errors(schema, 2, 1)) == (1, [])


def test_rule_is_cancelled_at_the_cost_at_which_kubernetes_cancels_it():
    schema = ruled(array(INT), "self.all(x, self.all(y, x + y >= 0))", message="m")
    assert errors(schema, [1] * 377) == []
    assert errors(schema, [1] * 378) == [
        "spec: Invalid value: \"array\": 'operation cancelled: actual cost limit exceeded': no further validation rules"
        " will be run due to call cost exceeds limit for rule: m"
    ]


@pytest.mark.parametrize(
    ("schema", "field", "message"),
    [
        (ruled(INT, " "), "rule", "rule is not specified"),
        (ruled(INT, "self"), "rule", "cel expression must evaluate to a bool"),
        (ruled(obj(a=INT), "self.b > 1"), "rule", "compilation failed: ERROR: <input>:1:5: undefined field 'b'"),
        (ruled(INT, "true", messageExpression="self"), "messageExpression", "must evaluate to a string"),
        (ruled(obj(a=INT), "true", fieldPath=".b"), "fieldPath", "must be a valid path"),
        (ruled(INT, "true", optionalOldSelf=True), "optionalOldSelf", "may not be set if oldSelf is not used in rule"),
        (
            array(ruled(INT, "self == oldSelf")),
            "rule",
            "uncorrelatable portion of the schema within s.properties[spec]",
        ),
        (array(ruled(TEXT, "self.contains('a')"), maxItems=1_200_000), "rule", "exceeds budget by factor of 1.080000x"),
        (ruled(INT | {"default": 1}, "self > 1"), "default", "failed rule: self > 1"),
    ],
)
def test_definition_with_a_bad_rule_is_refused(schema, field, message):
    (cause,) = validate_schema(obj(spec=schema), "s", has_status=False)
    assert cause.field.endswith(f".{field}")
    assert message in cause.message


def test_unbounded_rule_exceeds_the_total_too():
    schema = obj(spec=array(ruled({"type": "string"}, "self.contains('a')")))
    rule, contributor, total = (cause.message for cause in validate_schema(schema, "s", has_status=False))
    assert rule.startswith("Forbidden: estimated rule cost exceeds budget by factor of more than 100x")
    assert contributor.startswith("Forbidden: contributed to estimated rule cost total")
    assert total.startswith("Forbidden: x-kubernetes-validations estimated rule cost total")


def test_server_enforces_rules_outside_its_transaction_and_ratchets(world, monkeypatch):
    in_transaction, evaluate = set(), cel.Program.evaluate
    monkeypatch.setattr(
        cel.Program,
        "evaluate",
        lambda *arguments: in_transaction.add(connection.in_atomic_block) or evaluate(*arguments),
    )
    world.create(CRDS, definition(version(schema=obj(spec=obj(a=INT, b=INT)))))
    world.create(WIDGETS, widget(spec={"a": 1}))
    stricter = version(schema=obj(spec=obj(a=ruled(INT, "self > 5"), b=INT)))
    world.api("patch", CRDS, "", WIDGETS, {"spec": {"versions": [stricter]}}, patch_type=PatchType.MERGE)
    failure = "spec.a: Invalid value: 1: failed rule: self > 5"

    request = Request("patch", WIDGETS, "default", "a", "", {"spec": {"b": 1}}, PatchType.MERGE, user=ADMIN)
    (answer,) = world.host.server.execute([request])
    assert (answer["spec"], request.warnings) == ({"a": 1, "b": 1}, [failure])
    with pytest.raises(Invalid, match=failure.replace("1", "2")):
        world.api("patch", WIDGETS, "default", "a", {"spec": {"a": 2}}, patch_type=PatchType.MERGE)
    with pytest.raises(Invalid, match="some validation rules were not checked because the object was invalid"):
        world.create(WIDGETS, widget("b", spec={"a": "text"}))
    assert in_transaction == {False}
