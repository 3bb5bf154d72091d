"""ValidatingAdmissionPolicies, MutatingAdmissionPolicies and their bindings.

Reference: kubernetes `pkg/apis/admissionregistration/validation`.
"""

import re
from collections.abc import Iterator
from functools import partial

from core.lib.apimachinery import cel, formats
from core.lib.apimachinery.admissioncel import Environment
from core.lib.apimachinery.causes import Cause, duplicate, forbidden, invalid_value, not_supported, required
from core.lib.apimachinery.structural.rulechecks import NOT_EMPTY, ONE_LINE
from core.lib.apimachinery.validation.admission import FAILURE_POLICIES, MATCH_POLICIES, REINVOCATIONS, resource_rule
from core.lib.apimachinery.validation.common import checked, formatted, label_selector, one_of, optional_one_of
from core.lib.apimachinery.validation.expressions import NOT_COMPILED, expression, match_conditions
from core.lib.kube.objects import Obj

ACTIONS = ("Audit", "Deny", "Warn")
REASONS = ("Forbidden", "Invalid", "RequestEntityTooLarge")
MUTATED_OPERATIONS = ("*", "CONNECT", "CREATE", "UPDATE")
PATCHES = {
    # patch type → the field with its expression, and the type of that
    "ApplyConfiguration": ("applyConfiguration", cel.Type("Object")),
    "JSONPatch": ("jsonPatch", cel.list_of(cel.Type("JSONPatch"))),
}
ANNOTATIONS_MAX, VALUE_EXPRESSION_MAX = 20, 5 * 1024
IDENTIFIER = re.compile(r"[_a-zA-Z][_a-zA-Z0-9]*")

CHECKS_NEEDED = "validations or auditAnnotations must contain at least one item"
EXCLUSIVE = "name and selector are mutually exclusive"
DENY_AND_WARN = (
    "must not contain both Deny and Warn (repeating the same validation failure information in the API response and"
    " headers serves no purpose)"
)


def validating(obj: Obj) -> Iterator[Cause]:
    """A ValidatingAdmissionPolicy."""
    spec: Obj = obj.get("spec") or {}
    environment = Environment(has_params="paramKind" in spec)
    yield from _policy(spec, environment, is_mutating=False)
    validations, annotations = spec.get("validations") or [], spec.get("auditAnnotations") or []
    if not validations and not annotations:
        yield required("spec.validations", CHECKS_NEEDED)
        yield required("spec.auditAnnotations", CHECKS_NEEDED)
    for index, validation in enumerate(validations):
        yield from _validation(validation, f"spec.validations[{index}]", environment)
    yield from _annotations(annotations, obj["metadata"].get("name", ""), environment)


def mutating(obj: Obj) -> Iterator[Cause]:
    """A MutatingAdmissionPolicy."""
    spec: Obj = obj.get("spec") or {}
    environment = Environment(has_params="paramKind" in spec)
    yield from _policy(spec, environment, is_mutating=True)
    if not spec.get("mutations"):
        yield required("spec.mutations", "mutations must contain at least one item")
    for index, mutation in enumerate(spec.get("mutations") or ()):
        yield from _mutation(mutation, f"spec.mutations[{index}]", environment)
    yield from one_of("spec.reinvocationPolicy", spec.get("reinvocationPolicy"), REINVOCATIONS)


def _policy(spec: Obj, environment: Environment, *, is_mutating: bool) -> Iterator[Cause]:
    """What both kinds have. Declares the variables in `environment`."""
    yield from optional_one_of("spec.failurePolicy", spec.get("failurePolicy"), FAILURE_POLICIES)
    if "paramKind" in spec:
        yield from _param_kind(spec["paramKind"], "spec.paramKind")
    if "matchConstraints" not in spec:
        yield required("spec.matchConstraints")
    else:
        yield from _match_resources(spec["matchConstraints"], "spec.matchConstraints", is_mutating=is_mutating)
        if not spec["matchConstraints"].get("resourceRules"):
            yield required("spec.matchConstraints.resourceRules")
    conditions = spec.get("matchConditions") or ()
    yield from match_conditions(conditions, "spec.matchConditions", has_params="paramKind" in spec)
    for index, variable in enumerate(spec.get("variables") or ()):
        field, name, source = f"spec.variables[{index}]", variable.get("name", ""), variable.get("expression", "")
        if not name.strip():
            yield required(f"{field}.name", "name is not specified")
        elif not IDENTIFIER.fullmatch(name):
            yield invalid_value(f"{field}.name", name, "must be a valid CEL identifier")
        if not source.strip():
            yield required(f"{field}.expression", "expression is not specified")
        elif isinstance(error := environment.declare(name, source, is_mutation=is_mutating), cel.CompileError):
            yield invalid_value(f"{field}.expression", source, NOT_COMPILED.format(error=error))


def _param_kind(kind: Obj, field: str) -> Iterator[Cause]:
    version = kind.get("apiVersion", "")
    if not version:
        yield required(f"{field}.apiVersion")
    elif version.count("/") > 1:
        yield invalid_value(f"{field}.apiVersion", version, f"unexpected GroupVersion string: {version}")
    if not kind.get("kind"):
        yield required(f"{field}.kind")
    elif why := formats.dns_1035_label(kind["kind"].lower()):
        yield invalid_value(f"{field}.kind", kind["kind"], f"may have mixed case, but should otherwise match: {why}")


def _match_resources(match: Obj, field: str, *, is_mutating: bool) -> Iterator[Cause]:
    yield from optional_one_of(f"{field}.matchPolicy", match.get("matchPolicy"), MATCH_POLICIES)
    for name in ("namespaceSelector", "objectSelector"):
        if name in match:
            yield from label_selector(f"{field}.{name}", match[name])
    for part in ("resourceRules", "excludeResourceRules"):
        for index, rule in enumerate(match.get(part) or ()):
            path = f"{field}.{part}[{index}]"
            yield from _resource_names(rule.get("resourceNames") or [], f"{path}.resourceNames")
            yield from resource_rule(rule, path)
            if is_mutating and part == "resourceRules" and "DELETE" in (operations := rule.get("operations") or ()):
                yield not_supported(f"{path}.operations[{operations.index('DELETE')}]", "DELETE", MUTATED_OPERATIONS)


def _resource_names(names: list[str], field: str) -> Iterator[Cause]:
    seen = set()
    for index, name in enumerate(names):
        yield from checked(f"{field}[{index}]", name, formats.path_segment)
        if name in seen:
            yield duplicate(f"{field}[{index}]", name)
        seen.add(name)


def _validation(validation: Obj, field: str, environment: Environment) -> Iterator[Cause]:
    if (source := validation.get("expression", "")).strip():
        yield from expression(f"{field}.expression", source, environment.compile, cel.BOOL)
    else:
        yield required(f"{field}.expression", "expression is not specified")
    if (source := validation.get("messageExpression", "")).strip():
        yield from expression(f"{field}.messageExpression", source, environment.compile_message, cel.STRING)
    elif source:
        yield invalid_value(f"{field}.messageExpression", source, NOT_EMPTY)
    message = validation.get("message", "")
    if message and not message.strip():
        yield invalid_value(f"{field}.message", message, NOT_EMPTY)
    elif "\n" in message.strip() or "\r" in message.strip():
        yield invalid_value(f"{field}.message", message, ONE_LINE)
    yield from optional_one_of(f"{field}.reason", validation.get("reason"), REASONS)


def _annotations(annotations: list[Obj], policy: str, environment: Environment) -> Iterator[Cause]:
    if len(annotations) > ANNOTATIONS_MAX:
        why = f"must not have more than {ANNOTATIONS_MAX} auditAnnotations"
        yield invalid_value("spec.auditAnnotations", annotations, why)
    keys = set()
    for index, annotation in enumerate(annotations):
        field, key = f"spec.auditAnnotations[{index}]", annotation.get("key", "")
        source = annotation.get("valueExpression", "").strip()
        yield from checked(f"{field}.key", f"{policy}/{key}", formats.qualified_name)
        if not source:
            yield required(f"{field}.valueExpression", "valueExpression is not specified")
        elif len(source) > VALUE_EXPRESSION_MAX:
            yield required(f"{field}.valueExpression", f"must not exceed {VALUE_EXPRESSION_MAX} bytes in length")
        else:
            yield from expression(f"{field}.valueExpression", source, environment.compile, cel.STRING, cel.NULL)
        if key in keys:
            yield duplicate(f"{field}.key", key)
        keys.add(key)


def _mutation(mutation: Obj, field: str, environment: Environment) -> Iterator[Cause]:
    patch_type = mutation.get("patchType")
    if patch_type not in PATCHES:
        yield from one_of(f"{field}.patchType", patch_type, PATCHES)
        return
    name, wanted = PATCHES[patch_type]
    if name not in mutation:
        yield required(f"{field}.{name}", f"must be specified when patchType is {patch_type}")
    elif source := mutation[name].get("expression", "").strip():
        compiler = partial(environment.compile, is_mutation=True)
        yield from expression(f"{field}.{name}.expression", source, compiler, wanted)
    else:
        yield required(f"{field}.{name}.expression")
    for other, _ in PATCHES.values():
        if other != name and other in mutation:
            detail = f"must not be specified when patchType is {patch_type}"
            yield invalid_value(f"{field}.{other}", f"{{{other}}}", detail)


def mutating_binding(obj: Obj) -> Iterator[Cause]:
    """A MutatingAdmissionPolicyBinding."""
    return _binding(obj.get("spec") or {}, is_mutating=True)


def validating_binding(obj: Obj) -> Iterator[Cause]:
    """A ValidatingAdmissionPolicyBinding."""
    spec: Obj = obj.get("spec") or {}
    yield from _binding(spec, is_mutating=False)
    actions, seen = spec.get("validationActions") or [], set()
    if not actions:
        yield required("spec.validationActions", "at least one validation action is required")
    for index, action in enumerate(actions):
        if action not in ACTIONS:
            yield not_supported(f"spec.validationActions[{index}]", action, ACTIONS)
        if action in seen:
            yield duplicate(f"spec.validationActions[{index}]", action)
        seen.add(action)
    if {"Deny", "Warn"} <= seen:
        yield invalid_value("spec.validationActions", actions, DENY_AND_WARN)


def _binding(spec: Obj, *, is_mutating: bool) -> Iterator[Cause]:
    yield from formatted("spec.policyName", spec.get("policyName"), formats.dns_subdomain)
    if "paramRef" in spec:
        yield from _param_ref(spec["paramRef"], "spec.paramRef")
    if "matchResources" in spec:
        yield from _match_resources(spec["matchResources"], "spec.matchResources", is_mutating=is_mutating)


def _param_ref(reference: Obj, field: str) -> Iterator[Cause]:
    name, selector = reference.get("name"), reference.get("selector")
    if name:
        yield from checked(f"{field}.name", name, formats.path_segment)
    if selector is not None:
        yield from label_selector(f"{field}.selector", selector)
    if name and selector is not None:
        yield forbidden(f"{field}.name", EXCLUSIVE)
        yield forbidden(f"{field}.selector", EXCLUSIVE)
    if not name and selector is None:
        yield required(field, "one of name or selector must be specified")
    yield from one_of(f"{field}.parameterNotFoundAction", reference.get("parameterNotFoundAction"), ("Deny", "Allow"))
