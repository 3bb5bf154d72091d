"""Jobs: how many pods, and of which kind. `jobpolicies` has the rules by which they fail or succeed, `jobchanges` what may
change while they run.

Reference: kubernetes `pkg/apis/batch/validation`, `pkg/registry/batch/job/strategy.go`.
"""

from collections.abc import Iterator

from core.lib.apimachinery import formats
from core.lib.apimachinery.causes import Cause, invalid_value, not_supported, required, too_long
from core.lib.apimachinery.validation import pods
from core.lib.apimachinery.validation.common import at_least_zero, domain_path, label_selector, optional_one_of
from core.lib.apimachinery.validation.golang import selector as shown_selector
from core.lib.apimachinery.validation.golang import struct
from core.lib.apimachinery.validation.jobpolicies import failure_policy, success_policy
from core.lib.apimachinery.validation.workloads import SELECTOR_MISMATCH
from core.lib.kube.objects import Obj
from core.lib.kube.selectors import object_selector
from core.lib.kube.wellknown import JOB_NAME, JOB_UID

COMPLETION_MODES = ("NonIndexed", "Indexed")
REPLACEMENT_POLICIES = ("Failed", "TerminatingOrFailed")
COUNTS = (
    "parallelism",
    "completions",
    "activeDeadlineSeconds",
    "backoffLimit",
    "ttlSecondsAfterFinished",
    "backoffLimitPerIndex",
)
PARALLELISM_MAX = 100_000
FAILED_INDEXES_MAX = 100_000
MANY_COMPLETIONS = 100_000
MANY_PARALLELISM_MAX = MANY_FAILED_MAX = 10_000
MANAGED_BY_MAX = 63

RESTART_POLICIES = 'valid values: "OnFailure", "Never"'
ONLY_NEVER = 'only "Never" is supported when podFailurePolicy is specified'
BUDGET_NEEDED = "when maxFailedIndexes is specified"
COMPLETIONS_NEEDED = "when completion mode is Indexed"
INDEXED_ONLY = "requires indexed completion mode"
PARALLELISM_BOUND = f"must be less than or equal to {PARALLELISM_MAX} when completion mode is Indexed"
OVER_COMPLETIONS = "must be less than or equal to completions"
OVER_MAX = f"must be less than or equal to {FAILED_INDEXES_MAX}"
BOUND_NEEDED = f"must be specified when completions is above {MANY_COMPLETIONS}"
HIGH_COMPLETIONS = (
    "must be less than or equal to {most} when completions are above 100000 and used with backoff limit per index"
)
MUST_BE = "must be '{value}'"
NOT_GENERATED = "`selector` not auto-generated"
WILL_BE_GENERATED = "`selector` will be auto-generated"
LONG_HOSTNAME = "will not able to create pod with invalid DNS label: {name}"


def job(obj: Obj) -> Iterator[Cause]:
    """Its selector is the server's own, unless `manualSelector` is set."""
    spec, meta = obj.get("spec") or {}, obj["metadata"]
    if not spec.get("manualSelector"):
        yield from _generated(spec, meta)
    yield from _spec(spec, "spec")
    selector = spec.get("selector")
    labels = ((spec.get("template") or {}).get("metadata") or {}).get("labels")
    if selector is None:
        yield required("spec.selector")
    faults = list(label_selector("spec.selector", selector or {}))
    yield from faults
    if not faults and not object_selector(selector)(labels or {}):
        yield invalid_value("spec.template.metadata.labels", labels, SELECTOR_MISMATCH)
    if spec.get("completionMode") == "Indexed" and spec.get("completions", 0) > 0:
        last = f"{meta.get('name', '')}-{spec['completions'] - 1}"
        if formats.dns_label(last):
            yield invalid_value("metadata.name", meta.get("name", ""), LONG_HOSTNAME.format(name=last))


def _generated(spec: Obj, meta: Obj) -> Iterator[Cause]:
    """The selector is the server's own. Somebody else's could take the pods of other Jobs."""
    selector = spec.get("selector")
    if selector is None:
        return
    labels = ((spec.get("template") or {}).get("metadata") or {}).get("labels") or {}
    uid, name = str(meta.get("uid", "")), str(meta.get("name", ""))
    own = dict.fromkeys(JOB_UID, uid) | dict.fromkeys(JOB_NAME, name)
    for label in (JOB_UID[0], JOB_NAME[0]):
        path = f"spec.template.metadata.labels[{label}]"
        if label not in labels:
            yield required(path, MUST_BE.format(value=own[label]))
        elif labels[label] != own[label]:
            yield invalid_value(path, labels, MUST_BE.format(value=own[label]))
    if not any(label_selector("", selector)) and not object_selector(selector)(own):
        yield invalid_value("spec.selector", shown_selector(selector), NOT_GENERATED)


def template(holder: Obj, field: str) -> Iterator[Cause]:
    """A CronJob's template of its Jobs: their selectors come with them."""
    spec = holder.get("spec") or {}
    yield from _spec(spec, f"{field}.spec")
    if "selector" in spec:
        yield invalid_value(f"{field}.spec.selector", shown_selector(spec["selector"]), WILL_BE_GENERATED)
    if spec.get("manualSelector"):
        yield not_supported(f"{field}.spec.manualSelector", True, ("nil", "false"))


def _spec(spec: Obj, field: str) -> Iterator[Cause]:
    for name in COUNTS:
        yield from at_least_zero(f"{field}.{name}", spec.get(name))
    if "maxFailedIndexes" in spec:
        yield from at_least_zero(f"{field}.maxFailedIndexes", spec["maxFailedIndexes"])
        if "backoffLimitPerIndex" not in spec:
            yield required(f"{field}.backoffLimitPerIndex", BUDGET_NEEDED)
    if "managedBy" in spec:
        yield from domain_path(f"{field}.managedBy", spec["managedBy"])
        if len(spec["managedBy"]) > MANAGED_BY_MAX:
            yield too_long(f"{field}.managedBy", MANAGED_BY_MAX)
    mode = spec.get("completionMode", "NonIndexed")
    if mode not in COMPLETION_MODES:
        yield not_supported(f"{field}.completionMode", mode, COMPLETION_MODES)
    elif mode == "Indexed":
        yield from _indexed(spec, field)
    else:
        for name in ("backoffLimitPerIndex", "maxFailedIndexes"):
            if name in spec:
                yield invalid_value(f"{field}.{name}", spec[name], INDEXED_ONLY)
    if "podFailurePolicy" in spec:
        yield from failure_policy(spec, f"{field}.podFailurePolicy")
    if "successPolicy" in spec:
        if mode != "Indexed":
            yield invalid_value(f"{field}.successPolicy", struct("SuccessPolicy", spec["successPolicy"]), INDEXED_ONLY)
        else:
            yield from success_policy(spec, f"{field}.successPolicy")
    supported = ("Failed",) if "podFailurePolicy" in spec else REPLACEMENT_POLICIES
    yield from optional_one_of(f"{field}.podReplacementPolicy", spec.get("podReplacementPolicy"), supported)
    pod_template = spec.get("template") or {}
    yield from pods.template(pod_template, f"{field}.template")
    yield from _restart_policy(pod_template, spec, f"{field}.template.spec.restartPolicy")


def _restart_policy(pod_template: Obj, spec: Obj, field: str) -> Iterator[Cause]:
    policy = (pod_template.get("spec") or {}).get("restartPolicy", "")
    if policy in ("", "Always"):
        yield required(field, RESTART_POLICIES)
    elif policy not in ("OnFailure", "Never"):
        yield not_supported(field, policy, ("OnFailure", "Never"))
    elif policy == "OnFailure" and "podFailurePolicy" in spec:
        yield invalid_value(field, policy, ONLY_NEVER)


def _indexed(spec: Obj, field: str) -> Iterator[Cause]:
    completions, parallelism = spec.get("completions"), spec.get("parallelism", 0)
    failed = spec.get("maxFailedIndexes")
    if completions is None:
        yield required(f"{field}.completions", COMPLETIONS_NEEDED)
    if parallelism > PARALLELISM_MAX:
        yield invalid_value(f"{field}.parallelism", parallelism, PARALLELISM_BOUND)
    if completions is not None and failed is not None and failed > completions:
        yield invalid_value(f"{field}.maxFailedIndexes", failed, OVER_COMPLETIONS)
    if failed is not None and failed > FAILED_INDEXES_MAX:
        yield invalid_value(f"{field}.maxFailedIndexes", failed, OVER_MAX)
    if (completions or 0) > MANY_COMPLETIONS and "backoffLimitPerIndex" in spec:
        if failed is None:
            yield required(f"{field}.maxFailedIndexes", BOUND_NEEDED)
        if parallelism > MANY_PARALLELISM_MAX:
            yield invalid_value(f"{field}.parallelism", parallelism, HIGH_COMPLETIONS.format(most=MANY_PARALLELISM_MAX))
        if (failed or 0) > MANY_FAILED_MAX:
            yield invalid_value(f"{field}.maxFailedIndexes", failed, HIGH_COMPLETIONS.format(most=MANY_FAILED_MAX))
