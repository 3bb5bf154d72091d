"""Nothing is accepted and ignored without saying so: the table of what has no effect is complete and true."""

import re
from collections.abc import Iterator

import pytest

from core.kubernetes.apiserver.verbs.effectless import KINDS, TABLE, TEMPLATES, no_effect_warnings, rows_of, shown
from core.lib.apimachinery.defaults.groups import csidriver
from core.lib.apimachinery.validation.services import HINTS
from core.lib.kube.definitions import REFERENCE, definition_name, definitions
from core.lib.kube.missing_kinds import MISSING
from core.lib.kube.objects import Obj
from core.lib.kube.resources import REGISTRY
from core.lib.kube.storage import CSI_DRIVERS
from tests.support.builders import make_pod
from tests.support.machine import ROOT

CORE = ROOT / "core"
READERS = ("controllers", "scheduler", "kubelet", "runtime", "proxy", "network", "cloud", "engine", "apiserver", "kube")
READERS += ("programs/kubelet",)
VOCABULARY = {"validation", "defaults", "tables", "patches", "fields", "effectless.py", "gotypes.py", "conversion.py"}
SOURCE = "".join(
    path.read_text()
    for package in READERS
    for path in next(CORE.glob(f"*/{package}")).rglob("*.py")
    if not VOCABULARY & set(path.relative_to(CORE).parts)
)
WORDS = set(re.findall(r"[A-Za-z]\w*", SOURCE))

ELSEWHERE = {
    # field → why it is neither read by name nor without effect
    "acquireTime": "leases are for those who hold them",
    "leaseTransitions": "leases are for those who hold them",
    "preferredHolder": "leases are for those who hold them",
    "providerID": "said by the cloud, read by people",
    "externalID": "deprecated, read by nobody in a real cluster either",
    "deprecatedTopology": "deprecated, read by nobody in a real cluster either",
    "stringData": "defaulting moves it into `data`",
    "preserveUnknownFields": "validation refuses it unless it is false, as in Kubernetes",
}
TESTED_BY_EFFECT = ("persistentvolumeclaims", "pods", "services", *TEMPLATES)  # in tests/e2e/fields
SPECS = [
    name
    for name, row in REGISTRY.items()
    if row.is_stored and not row.stored_as and name not in {*TESTED_BY_EFFECT, *(kind.resource for kind in KINDS)}
]


def unread(definition: str, path: tuple[str, ...], covered: set[tuple[str, ...]]) -> Iterator[str]:
    """Fields at and below a definition that no component's code names and no row of the table covers."""
    for name, schema in definitions()[definition].get("properties", {}).items():
        below = (*path, name, "*") if "items" in schema else (*path, name)
        here = (*path, name)
        if here in covered or below in covered or name in ELSEWHERE:
            continue
        if name not in WORDS:
            yield shown(here)
            continue
        part = schema.get("items") or schema
        if isinstance(part.get("additionalProperties"), dict):
            part = part["additionalProperties"]
        target = part.get("$ref", "").removeprefix(REFERENCE)
        if target.startswith("io.k8s.api.") and path.count(name) < 1:
            yield from unread(target, below, covered)


@pytest.mark.quick
@pytest.mark.parametrize("resource", SPECS)
def test_every_field_of_a_spec_is_read_or_said_to_be_silent(resource: str) -> None:
    covered = {("metadata",), ("status",), *(row.path for row in rows_of(resource))}
    assert list(unread(definition_name(REGISTRY[resource]), (), covered)) == []


@pytest.mark.quick
def test_every_stable_kind_of_the_schema_is_served_or_listed_as_missing() -> None:
    stable = {
        (group, version, kind)
        for group, version, kind in definitions().kinds
        if re.fullmatch(r"v\d+", version) and (group, version, f"{kind}List") in definitions().kinds
    }
    served = {(row.group, row.version, row.kind) for row in REGISTRY.values()}
    assert stable - served - {("", "v1", "APIGroup")} == {(row.group, row.version, row.kind) for row in MISSING}


@pytest.mark.quick
@pytest.mark.parametrize(
    "row", [row for row in TABLE if row.path and row.path[0] == "spec"], ids=lambda row: shown(row.path)
)
def test_row_names_a_field_that_exists(row) -> None:
    current = {"$ref": REFERENCE + definition_name(REGISTRY[row.resource])}
    for step in row.path:
        definition = definitions()[current["$ref"].removeprefix(REFERENCE)] if "$ref" in current else current
        current = definition["items"] if step == "*" else definition["properties"][step]


def pod(**spec: object) -> Obj:
    found = make_pod().obj()
    found["spec"] |= spec
    return found


def test_only_what_is_new_is_said() -> None:
    before, after = pod(), pod(hostUsers=False)
    assert no_effect_warnings("pods", before, None) == []
    assert no_effect_warnings("pods", after, before) == [
        "spec.hostUsers is stored but has no effect in this simulator: simulated nodes do not have this feature"
    ]
    assert no_effect_warnings("pods", after, after) == []


@pytest.mark.parametrize(
    ("resource", "obj", "path"),
    [
        (CSI_DRIVERS, {"spec": {"podInfoOnMount": True}}, "spec.podInfoOnMount"),
        (CSI_DRIVERS, {"spec": {"volumeLifecycleModes": ["Ephemeral"]}}, "spec.volumeLifecycleModes"),
        ("persistentvolumes", {"spec": {"volumeAttributesClassName": "gold"}}, "spec.volumeAttributesClassName"),
        ("services", {"metadata": {"annotations": {HINTS: "auto"}}}, f"metadata.annotations[{HINTS}]"),
    ],
)
def test_a_field_that_the_code_names_but_does_not_apply_gets_a_warning(resource: str, obj: Obj, path: str) -> None:
    assert [warning.split()[0] for warning in no_effect_warnings(resource, obj, None)] == [path]


@pytest.mark.parametrize("kind", ["External", "Object", "Pods"])
def test_a_metric_that_needs_an_adapter_gets_a_warning(kind: str) -> None:
    resource = "horizontalpodautoscalers.autoscaling"
    on_cpu = {"spec": {"minReplicas": 1, "metrics": [{"type": "Resource"}]}}
    on_other = {"spec": {"minReplicas": 1, "metrics": [{"type": kind}]}}
    to_zero = {"spec": on_other["spec"] | {"minReplicas": 0}}
    (warning,) = no_effect_warnings(resource, on_other, None)
    assert "no metrics adapter" in warning
    assert (
        no_effect_warnings(resource, on_other, on_cpu) == no_effect_warnings(resource, to_zero, on_other) == [warning]
    )
    assert no_effect_warnings(resource, on_cpu, None) == no_effect_warnings(resource, to_zero, to_zero) == []


def test_the_defaults_of_a_csi_driver_get_no_warning() -> None:
    driver: Obj = {"metadata": {"name": "a"}}
    csidriver(driver)
    assert no_effect_warnings(CSI_DRIVERS, driver, None) == []


@pytest.mark.parametrize("resource", TEMPLATES)
def test_templates_are_looked_into(resource: str) -> None:
    obj: Obj = {"kind": "X"}
    part = obj
    for step in TEMPLATES[resource]:
        part = part.setdefault(step, {})
    part["spec"] = {"hostUsers": False}
    assert len(no_effect_warnings(resource, obj, None)) == 1
