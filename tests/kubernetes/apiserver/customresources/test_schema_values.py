"""What a schema does to an object. The messages are those of kube-apiserver."""

import pytest

from core.lib.apimachinery import customresources, steps
from core.lib.apimachinery.customversions import from_storage
from core.lib.apimachinery.structural.limits import MESSAGES_MAX
from core.lib.apimachinery.structural.stringformats import check_of
from core.lib.apimachinery.validation import can_be_slow, customobjects
from core.lib.kube.customresources import versions_of
from core.lib.kube.errors import BadRequest, TooLarge
from tests.support.kubernetes.apiserver.customresources.schemas import (
    EMBEDDED,
    INT_OR_STRING,
    INTEGER,
    NUMBER,
    PRESERVE,
    SET,
    STRING,
    array,
    fields,
    map_list,
)
from tests.support.kubernetes.apiserver.customresources.widgets import definition, version, widget

PORTS = map_list(fields(name=STRING, note=STRING | {"maxLength": 2}) | {"required": ["name"]}, "name")


def row_of(spec, **more):
    crd = definition(version(schema=fields(spec=spec, **more)))
    crd["metadata"]["resourceVersion"] = "5"
    crd["status"] = {"acceptedNames": {"kind": "Widget"}, "conditions": [{"type": "Established", "status": "True"}]}
    return versions_of(crd)["v1"]


def errors(schema, value, old=None):
    causes = customobjects.validate(row_of(schema), widget(spec=value), old and widget(spec=old))
    return [str(cause) for cause in causes]


def invalid(value, detail):
    return f"spec: Invalid value: {value}: spec in body {detail}"


@pytest.mark.parametrize(
    ("schema", "good", "bad", "message"),
    [
        (INTEGER, 1.0, True, invalid('"boolean"', 'must be of type integer: "boolean"')),
        (NUMBER, 1, "1", invalid('"string"', 'must be of type number: "string"')),
        (INT_OR_STRING, "5%", 1.5, invalid('"number"', 'must be of type integer,string: "number"')),
        (STRING | {"format": "date"}, "2024-02-29", "x", invalid('"x"', 'must be of type date: "x"')),
        (STRING | {"minLength": 2}, "ab", "ä", invalid('"ä"', "should be at least 2 chars long")),
        (STRING | {"maxLength": 2}, "ää", "abc", "spec: Too long: may not be more than 2 bytes"),
        (STRING | {"pattern": "b$"}, "ab", "ab\n", invalid('"ab\\n"', "should match 'b$'")),
        (INTEGER | {"minimum": 1}, 1, 0, invalid(0, "should be greater than or equal to 1")),
        (NUMBER | {"maximum": 1e7, "exclusiveMaximum": True}, 1.5, 1e7, invalid("1e+07", "should be less than 1e+07")),
        (NUMBER | {"multipleOf": 0.1}, 0.7, 0.55, invalid(0.55, "should be a multiple of 0.1")),
        (PRESERVE | {"enum": [1, "a"]}, 1, True, 'spec: Unsupported value: true: supported values: "1", "a"'),
        (array(STRING, minItems=1), ["a"], [], invalid(0, "should have at least 1 items")),
        (array(STRING, maxItems=1), ["a"], ["a", "b"], "spec: Too many: 2: must have at most 1 item"),
        (fields(a=STRING) | {"required": ["a"]}, {"a": ""}, {}, "spec.a: Required value"),
        (array(INTEGER) | SET, [1, 2], [1, 1, 1], "spec[1]: Duplicate value: 1"),
        (PORTS, [{"name": "a"}], [{"name": "a"}, {"name": "a", "note": ""}], 'spec[1]: Duplicate value: {"name":"a"}'),
        (fields() | EMBEDDED, {"apiVersion": "v1", "kind": "A"}, {"kind": "A"}, "spec.apiVersion: Required value"),
    ],
)
def test_a_keyword_accepts_one_value_and_rejects_another(schema, good, bad, message):
    assert (errors(schema, good), errors(schema, bad)) == ([], [message])


@pytest.mark.parametrize(
    ("junctor", "value", "message"),
    [
        ("anyOf", "a", "must validate at least one schema (anyOf)"),
        ("oneOf", "a", "must validate one and only one schema (oneOf). Found none valid"),
        ("oneOf", "bbb", "must validate one and only one schema (oneOf). Found 2 valid alternatives"),
        ("allOf", "b", "must validate all the schemas (allOf)"),
    ],
)
def test_junctors_count_the_valid_alternatives(junctor, value, message):
    schema = STRING | {junctor: [{"minLength": 3}, {"pattern": "^b"}]}
    assert f'<nil>: Invalid value: "": "spec" {message}' in errors(schema, value)
    assert errors(schema, "b" if junctor == "oneOf" else "bbb") == []


@pytest.mark.parametrize(
    ("name", "good", "bad"),
    [
        ("date-time", "2024-02-03T10:00:00Z", "2024-02-03T10:00:00"),
        ("duration", "3 days", "abc"),
        ("byte", "YQ==", "abc"),
        ("cidr", "01.2.3.4/8", "1.2.3.4"),
        ("ipv4", "1.2.3.4", "::1"),
        ("hostname", "a-b.example.com", "a.b"),
        ("email", "a@b.c", "a.b"),
        ("uri", "http://x/y", "abc"),
        ("mac", "00:11:22:33:44:55", "00:11"),
        ("uuid4", "123e4567-e89b-42d3-a456-426614174000", "123e4567-e89b-12d3-a456-426614174000"),
        ("isbn", "0306406152", "0306406153"),
        ("creditcard", "4111111111111111", "4111111111111112"),
    ],
)
def test_string_formats(name, good, bad):
    assert check_of(name)(good)
    assert not check_of(name)(bad)


def test_an_update_may_keep_an_invalid_value_but_not_change_it():
    schema = fields(ports=PORTS, names=array(STRING | {"maxLength": 2}), size=INTEGER)
    old = {"ports": [{"name": "a", "note": "long"}], "names": ["long"]}
    assert errors(schema, old | {"size": 1, "ports": [{"name": "b"}, *old["ports"]]}, old) == []
    assert errors(schema, {"ports": [{"name": "a", "note": "longer"}], "names": ["long", "b"]}, old) == [
        "spec.names[0]: Too long: may not be more than 2 bytes",
        "spec.ports[0].note: Too long: may not be more than 2 bytes",
    ]


def test_the_status_subresource_validates_only_the_status():
    row = row_of(STRING, status=fields(ready=INTEGER | {"minimum": 0}))
    (cause,) = customobjects.validate(row, widget(spec=1, status={"ready": -1}), widget(), "status")
    assert str(cause) == "status.ready: Invalid value: -1: ready in body should be greater than or equal to 0"


def test_pruning_removes_unknown_fields_and_nulls():
    open_ = fields(known=fields(a=STRING)) | PRESERVE
    row = row_of(fields(open=open_, pod=fields() | EMBEDDED, a=STRING, b=STRING | {"nullable": True}, n=INTEGER))
    pod = {"kind": "Pod", "metadata": {"name": "p"}}
    spec = {"open": {"known": {"x": 1}, "y": None}, "a": None, "b": None, "n": 4.0}
    obj = widget(spec=spec | {"pod": {"kind": "Pod", "metadata": {"name": "p", "x": 1}, "x": 1}}, x=1)
    assert customresources.conform(row, obj) == ["spec.open.known.x", "spec.pod.x", "x", "spec.pod.metadata.x"]
    assert obj == widget(spec={"open": {"known": {}, "y": None}, "b": None, "n": 4, "pod": pod})
    assert type(obj["spec"]["n"]) is int
    with pytest.raises(BadRequest, match=r"spec\.pod\.kind: Invalid value: 1: must be a string"):
        customresources.conform(row, widget(spec={"pod": {"kind": 1}}))


def test_a_whole_number_stays_a_float_where_the_schema_allows_fractions():
    schema, obj = NUMBER | {"multipleOf": 0.5}, widget(spec=3.0)
    customresources.prune(row_of(schema), obj)
    assert errors(schema, obj["spec"]) == []


def test_defaults_apply_from_the_top_down_and_spare_nullable_fields():
    color = STRING | {"default": "red"}
    row = row_of(fields(a=color, b=color | {"nullable": True}, c=fields(a=color), d=array(color)) | {"default": {}})
    absent, nulls = widget(), widget(spec={"a": None, "b": None, "d": [None]})
    customresources.default(row, absent)
    customresources.default(row, nulls)
    assert (absent["spec"], nulls["spec"]) == ({"a": "red", "b": "red"}, {"a": "red", "b": None, "d": ["red"]})


def test_defaults_that_multiply_are_refused_on_write_and_left_out_on_read():
    schema = STRING | {"default": "x" * 1000}
    for _ in range(8):
        schema = array(fields(a=schema), default=[{}] * 10)
    with pytest.raises(TooLarge, match="the defaults of the schema may not add more than"):
        customresources.default(row_of(schema), widget())
    stored = widget(metadata={"resourceVersion": "1"})
    assert from_storage(row_of(schema), stored) == stored


def test_validation_stops_at_the_step_limit(monkeypatch):
    monkeypatch.setattr(steps, "STEPS_MAX", 20_000)
    schema = array(INTEGER | {"allOf": [{"minimum": 0}] * 100})
    assert errors(schema, [1]) == []
    assert errors(schema, [1] * 100) == [f"<nil>: Forbidden: {steps.EXCEEDED}"]


def test_errors_that_repeat_a_large_schema_are_cut_off():
    found = errors(array(STRING | {"enum": ["x" * 100_000]}), ["a"] * 1000)
    assert MESSAGES_MAX < sum(map(len, found)) < 2 * MESSAGES_MAX


def test_only_a_small_object_with_a_simple_schema_is_validated_in_the_transaction():
    assert not can_be_slow(row_of(array(STRING)), widget(spec=["a"]))
    assert can_be_slow(row_of(array(STRING)), widget(spec=["a"] * 10_000))
    assert can_be_slow(row_of(array(STRING | {"pattern": "a"})), widget())
