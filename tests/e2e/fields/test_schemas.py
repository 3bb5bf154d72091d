"""Walks the schemas. A field passes if a case varies it or if writing it gives a warning, so a new one fails.

A type that occurs in several places, such as Probe, needs a case for each of its fields, and one for each field that has
this type.
"""

from collections.abc import Iterator

import pytest

from core.kubernetes.apiserver.verbs.effectless import no_effect_warnings, shown
from core.lib.kube.definitions import REFERENCE, definition_name, definitions
from tests.support.fields.table import CASES, KINDS, ROWS, FieldPath, choices_in, object_of

pytestmark = pytest.mark.quick

CONTAINER = "io.k8s.api.core.v1.Container"
METADATA = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"


def fields_of(definition: str) -> dict:
    """Of a whole object, only the spec counts. The metadata of a template counts as one field."""
    fields = definitions()[definition].get("properties", {}) if definition not in ("", METADATA) else {}
    return {"spec": fields["spec"]} if {"kind", "spec"} <= fields.keys() else fields


def type_of(schema: dict) -> str:
    return (schema.get("items") or schema).get("$ref", "").removeprefix(REFERENCE)


def identity(definition: str, name: str) -> tuple[str, str]:
    """EphemeralContainer repeats the fields of Container."""
    return CONTAINER if definition.endswith(".EphemeralContainer") else definition, name


def fields_along(kind: str, path: FieldPath) -> Iterator[tuple[str, str]]:
    definition = definition_name(ROWS[kind])
    for step in path:
        if step in fields_of(definition):
            yield identity(definition, step)
            definition = type_of(fields_of(definition)[step])


VARIED = {
    field
    for obj in map(object_of, CASES.values())
    for path, _ in choices_in(obj)
    for field in fields_along(obj["kind"], path)
}


def warnings_for(kind: str, path: tuple[str, ...], value="any") -> list[str]:
    for step in reversed(path):
        value = [value] if step == "*" else {step: value}
    return no_effect_warnings(ROWS[kind].name, value, None)


def silent_fields(kind: str, definition: str = "", path: tuple[str, ...] = ()) -> Iterator[str]:
    definition = definition or definition_name(ROWS[kind])
    for name, schema in fields_of(definition).items():
        here = (*path, name)
        if any(warning.startswith(f"{shown(here)} is stored") for warning in warnings_for(kind, here)):
            continue
        if identity(definition, name) not in VARIED:
            yield shown(here)
        elif below := type_of(schema):
            yield from silent_fields(kind, below, (*here, "*") if "items" in schema else here)


@pytest.mark.parametrize("kind", KINDS)
def test_every_field_has_a_tested_effect_or_a_warning(kind):
    silent = list(silent_fields(kind))
    assert not silent, f"add a case to tests/support/fields/cases, or a row to effectless.py, for: {' '.join(silent)}"


def test_a_new_field_is_silent_even_if_its_name_is_common(monkeypatch):
    monkeypatch.setitem(definitions()["io.k8s.api.core.v1.HostAlias"]["properties"], "name", {"type": "string"})
    assert list(silent_fields("Job")) == ["spec.template.spec.hostAliases[*].name"]


def test_an_empty_or_supported_value_gives_no_warning():
    action = ("spec", "containers", "*", "restartPolicyRules", "*", "action")
    assert warnings_for("Pod", action, "RestartAllContainers")
    assert not warnings_for("Pod", action, "Restart")
    assert not warnings_for("Pod", ("spec", "securityContext", "seLinuxOptions"), {})
