"""Which CustomResourceDefinitions are valid. The messages are those of kube-apiserver."""

import pytest

from core.lib.apimachinery.defaults import apply_defaults
from core.lib.apimachinery.schema import conform
from core.lib.apimachinery.validation import validate_create, validate_update
from core.lib.kube.errors import BadRequest
from core.lib.kube.objects import clone
from core.lib.kube.resources import CRDS, REGISTRY
from tests.support.kubernetes.apiserver.customresources.schemas import (
    EMBEDDED,
    INT_OR_STRING,
    INTEGER,
    SET,
    STRING,
    array,
    fields,
    map_list,
)
from tests.support.kubernetes.apiserver.customresources.widgets import definition, version

ROW = REGISTRY[CRDS]
SPEC = "spec.validation.openAPIV3Schema.properties[spec]"


def decoded(crd):
    crd = clone(crd)
    conform(ROW, crd)
    apply_defaults(ROW, crd)
    return crd | {"status": {"storedVersions": ["v1"], "conditions": [{"type": "Established", "status": "True"}]}}


def errors(crd):
    return [str(cause) for cause in validate_create(ROW, decoded(crd))]


def with_spec(schema, **more):
    return definition(version(schema=fields(spec=schema), **more))


@pytest.mark.parametrize(
    ("schema", "message"),
    [
        ({}, ".type: Required value: must not be empty for specified object fields"),
        ({"type": "array"}, ".items: Required value: must be specified"),
        (array([STRING]), ".items: Forbidden: items must be a schema object and not an array"),
        (STRING | {"$ref": "x"}, ".$ref: Forbidden: $ref is not supported"),
        (array(STRING, uniqueItems=True), ".uniqueItems: Forbidden: uniqueItems cannot be set to true"),
        (STRING | {"pattern": "(?=a)"}, '.pattern: Invalid value: "(?=a)": must be a valid regular expression'),
        (fields(a=STRING) | {"additionalProperties": False}, ".additionalProperties: Forbidden: additionalProperties"),
        (STRING | {"anyOf": [STRING]}, ".anyOf[0].type: Forbidden: must be empty to be structural"),
        (INTEGER | {"default": 1, "minimum": 2}, ".default: Invalid value: 1:  in body should be greater than or"),
        (fields(a=STRING) | {"default": {"b": 1}}, '.default: Invalid value: {"b":1}: must not have unknown fields'),
        (fields() | EMBEDDED, ".properties: Required value: must not be empty if x-kubernetes-embedded-resource"),
        (array(fields()) | SET, ".items.x-kubernetes-map-type: Invalid value: null: must be atomic"),
        (map_list(fields(a=STRING), "a"), ".items.properties[a].default: Required value: this property is in"),
        (map_list(fields(a=STRING | {"default": "x" * 600}), "a"), ".x-kubernetes-list-map-keys: Forbidden: the keys"),
        (map_list(fields(a=STRING), "b"), '.x-kubernetes-list-map-keys: Invalid value: ["b"]: entries must all be'),
    ],
)
def test_an_invalid_schema_is_rejected(schema, message):
    (error,) = errors(with_spec(schema))
    assert error.startswith(SPEC + message)


def test_an_alternative_may_have_a_type_to_say_integer_or_string():
    assert errors(with_spec(INT_OR_STRING | {"anyOf": [INTEGER, STRING]})) == []


@pytest.mark.parametrize(
    ("crd", "paths"),
    [
        (definition(group="example"), ["spec.group"]),
        (definition(group="example.k8s.io"), ["metadata.annotations[api-approved.kubernetes.io]"]),
        (
            definition(names={"listKind": "Widget", "shortNames": ["W"]}),
            ["spec.names.shortNames[0]", "spec.names.listKind"],
        ),
        (definition(version(), version("v2")), ["spec.versions", "status.storedVersions"]),
        (
            definition(version(), version("v2", storage=False, schema={})),
            ["spec.versions[1].schema.openAPIV3Schema.type"],
        ),
        (definition({"name": "v1", "served": True, "storage": True}), ["spec.versions[0].schema.openAPIV3Schema"]),
        (definition(preserveUnknownFields=True), ["spec.preserveUnknownFields"]),
        (definition(version(deprecationWarning="old")), ["spec.versions[0].deprecationWarning"]),
        (
            definition(conversion={"strategy": "Webhook"}),
            ["spec.conversion.webhookClientConfig", "spec.conversion.conversionReviewVersions"],
        ),
        (
            definition(version(subresources={"scale": {"specReplicasPath": ".status.a"}})),
            ["spec.subresources.scale.specReplicasPath", "spec.subresources.scale.statusReplicasPath"],
        ),
        (
            definition(version(additionalPrinterColumns=[{"name": "A", "type": "text", "jsonPath": "a"}])),
            ["spec.additionalPrinterColumns[0].type", "spec.additionalPrinterColumns[0].JSONPath"],
        ),
        (
            with_spec(fields(a=STRING), selectableFields=[{"jsonPath": path} for path in (".spec.a", ".spec", ".b")]),
            ["spec.selectableFields[1].jsonPath", "spec.selectableFields[2].jsonPath"],
        ),
    ],
)
def test_an_invalid_definition_is_rejected(crd, paths):
    assert [error.partition(": ")[0] for error in errors(crd)] == paths


def test_an_update_keeps_the_scope_the_kind_and_the_stored_versions():
    new = decoded(definition(version("v2"), kind="Gadget", scope="Cluster"))
    new["status"]["storedVersions"].append("v2")
    causes = validate_update(ROW, new, decoded(definition()))
    assert [cause.field for cause in causes] == ["spec.scope", "spec.names.kind", "status.storedVersions[0]"]


def test_decoding_keeps_nulls_in_values_and_drops_unknown_and_empty_keywords():
    kept = STRING | {"nullable": True, "enum": ["a", None]}
    crd = clone(with_spec(kept | {"description": "", "color": "red"}))
    assert conform(ROW, crd) == ["spec.versions[0].schema.openAPIV3Schema.properties.spec.color"]
    assert crd == with_spec(kept)
    with pytest.raises(BadRequest, match="cannot unmarshal string into Go struct field JSONSchemaProps"):
        conform(ROW, clone(with_spec(array(STRING | {"maxLength": "1"}))))
