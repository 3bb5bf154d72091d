"""Finds what is wrong with a Chaos Mesh object, and what the simulator does not support."""

from collections.abc import Callable, Iterator
from itertools import islice
from typing import Any

from core.lib.apimachinery.causes import Cause, forbidden, invalid_value, not_supported, required
from core.lib.apimachinery.structural.nodes import Node
from core.lib.apimachinery.structural.pruning import prune
from core.lib.apimachinery.structural.values import validate
from core.lib.chaos_mesh import schedules
from core.lib.chaos_mesh.effects import BadField, effects_of
from core.lib.chaos_mesh.experiment import Experiment, schemas
from core.lib.chaos_mesh.kinds import API_VERSION, SCHEDULE, TEMPLATES, unsupported_kind
from core.lib.chaos_mesh.selection import SOURCE, field_test, selections
from core.lib.kube.errors import BadRequest
from core.lib.kube.go.duration import parse_duration
from core.lib.kube.objects import Obj, clone
from core.lib.kube.wellknown import PUBLIC_DOMAINS

CAUSES_MAX = 10
SPEC_MAX = 16_384  # characters
NAME = {"type": "string", "maxLength": 253, "nullable": True}
ANNOTATIONS = {"type": "object", "nullable": True}
METADATA = Node({"properties": {"name": NAME, "generateName": NAME, "namespace": NAME, "annotations": ANNOTATIONS}})
UNSUPPORTED = "cluster-viz does not support this field"


def check(obj: Obj) -> list[str]:
    """Return why a document cannot run, with the path of each field. The list is empty if it can."""
    return [str(cause) for cause in causes_of(obj)]


def causes_of(obj: Obj) -> list[Cause]:
    """Return the errors of the first stage that finds any. Each stage relies on the earlier ones."""
    for stage in (_header, _schema, _template, _values, _effects):
        if causes := list(islice(stage(obj), CAUSES_MAX)):
            return causes
    return []


def _header(obj: Obj) -> Iterator[Cause]:
    if why := unsupported_kind(obj):
        yield Cause("kind", "FieldValueNotSupported", why)
        return
    if obj["apiVersion"] != API_VERSION:
        yield not_supported("apiVersion", obj["apiVersion"], [API_VERSION])
    for name in sorted(obj.keys() - {"apiVersion", "kind", "metadata", "spec", "status"}):
        yield forbidden(name, UNSUPPORTED)
    metadata = obj.get("metadata")
    if isinstance(metadata, dict) and (metadata.get("name") or metadata.get("generateName")):
        yield from validate(metadata, METADATA, "metadata")
    else:
        yield required("metadata.name")
    if not isinstance(obj.get("spec"), dict):
        yield required("spec")
    elif len(str(obj["spec"])) > SPEC_MAX:
        yield forbidden("spec", f"cluster-viz supports at most {SPEC_MAX} characters")


def _schema(obj: Obj) -> Iterator[Cause]:
    spec, schema = clone(obj["spec"]), schemas()[obj["kind"]]
    for path in prune(spec, schema):
        yield forbidden(f"spec.{path}", UNSUPPORTED)
    yield from validate(spec, schema, "spec")


def _template(obj: Obj) -> Iterator[Cause]:
    if obj["kind"] != SCHEDULE:
        return
    spec = obj["spec"]
    for kind, field in TEMPLATES.items():
        if kind != spec["type"]:
            if spec.get(field):
                yield forbidden(f"spec.{field}", f"the type is {spec['type']}")
        elif not spec.get(field):
            yield required(f"spec.{field}")
        elif spec[field].get("scheduler"):
            yield forbidden(f"spec.{field}.scheduler", "a Schedule uses spec.schedule")


def _values(obj: Obj) -> Iterator[Cause]:
    experiment = Experiment.of(obj)
    spec, path = experiment.spec, experiment.path
    if experiment.schedule:
        field = "spec.schedule" if obj["kind"] == SCHEDULE else "spec.scheduler.cron"
        yield from _parsed(field, experiment.schedule.expression, schedules.parse)
    if spec.get("duration"):
        yield from _parsed(f"{path}.duration", spec["duration"], _check_duration)
    for key, selection in selections(experiment).items():
        yield from _selection(selection, path if key == SOURCE else f"{path}.target")
    if experiment.action == "container-kill" and not spec.get("containerNames"):
        yield required(f"{path}.containerNames", "the action container-kill needs the name of a container")
    is_inbound_netem = experiment.action != "partition" and spec.get("direction") in ("from", "both")
    if is_inbound_netem and (spec.get("externalTargets") or "target" not in spec):
        why = "except in a partition, this direction needs a target and cannot have externalTargets"
        yield invalid_value(f"{path}.direction", spec["direction"], why)
    if (external := spec.get("externalTargets")) and "target" not in spec and all(map(_is_internet_host, external)):
        why = "the simulated cluster has no internet access; use a Service, such as web.default.svc"
        yield invalid_value(f"{path}.externalTargets", external, why)


def _is_internet_host(target: str) -> bool:
    host = target.partition(":")[0].lower().removesuffix(".")
    return host.rpartition(".")[2] in PUBLIC_DOMAINS


def _effects(obj: Obj) -> Iterator[Cause]:
    try:
        effects_of(Experiment.of(obj))
    except BadField as error:
        yield error.cause


def _selection(selection: Obj, path: str) -> Iterator[Cause]:
    mode, value = selection["mode"], selection.get("value", "")
    number = int(value) if value.isascii() and value.isdigit() else 0
    if mode == "fixed" and number < 1:
        yield invalid_value(f"{path}.value", value, "must be a whole number greater than 0 with the mode fixed")
    if mode.endswith("percent") and not 1 <= number <= 100:
        yield invalid_value(f"{path}.value", value, f"must be a whole number from 1 to 100 with the mode {mode}")
    yield from _parsed(f"{path}.selector.fieldSelectors", selection["selector"].get("fieldSelectors", {}), field_test)


def _check_duration(text: str) -> None:
    if parse_duration(text) <= 0:
        raise ValueError("an experiment must last longer than 0s")


def _parsed(path: str, value: Any, parse: Callable[[Any], object]) -> Iterator[Cause]:
    try:
        parse(value)
    except (ValueError, BadRequest) as error:
        yield invalid_value(path, value, str(error))
