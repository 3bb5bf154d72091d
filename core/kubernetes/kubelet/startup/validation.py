"""Checks the ranges of the kubelet's settings, and the rules between them. Upstream: `apis/config/validation`."""

from collections.abc import Iterator
from math import inf

from core.kubernetes.kubelet.startup.options import OptionError, Options, all_settings
from core.kubernetes.runtime.node_files import FileTree
from core.lib.apimachinery import formats
from core.lib.kube import quantities
from core.lib.kube.go.duration import format_duration
from core.lib.kube.go.strconv import quote
from core.lib.kube.settings.feature_gates import gate_error
from core.lib.kube.settings.go_types import rejected_item
from core.lib.kube.settings.setting import Setting

INVALID = "failed to validate kubelet configuration, error: invalid configuration: "
NOT_CREATED = "failed to run Kubelet: failed to create kubelet: "
EFFECTS = ("NoSchedule", "PreferNoSchedule", "NoExecute")


def validate(options: Options, files: FileTree) -> None:
    """Raise OptionError for the first setting with which the real kubelet exits."""
    if why := gate_error(options["featureGates"] or {}):
        raise OptionError(f"failed to set feature gates from initial flags-based config: {why}")
    for name, value in options.values.items():
        if value != "":
            _check(all_settings()[name], value, files)
    if why := next(_conflicts(options), "") or next(_enforcement_errors(options), ""):
        raise OptionError(INVALID + why)
    if why := next(_malformed(options), ""):
        raise OptionError(why)


def _check(setting: Setting, value: object, files: FileTree) -> None:
    if setting.type == "file" and files.stat(str(value)) is None:
        raise OptionError(f"failed to run Kubelet: open {value}: no such file or directory")
    if setting.type == "any" or (item := rejected_item(setting, value)) is None:
        return
    if setting.choices:
        rule = f'"{{value}}" must be one of: [{" ".join(map(quote, setting.choices))}]'
    elif setting.max < inf:
        rule = "{value} must be between {min} and {max}, inclusive"
    else:
        rule = "{value} must be {min} or greater" if setting.min else "{value} must not be a negative number"
    shown = format_duration(item) if setting.type == "duration" else item
    message = setting.message(shown, f"{_title(setting.name)} {rule}")
    raise OptionError(message if message.startswith("failed to") else INVALID + message)


def _title(name: str) -> str:
    flag = all_settings()[name].flag
    return f"{name} (--{flag})" if flag else name


def _conflicts(options: Options) -> Iterator[str]:
    low, high = "imageGCLowThresholdPercent", "imageGCHighThresholdPercent"
    if options[low] >= options[high]:
        yield f"{_title(low)} {options[low]} must be less than {_title(high)} {options[high]}"
    if 0 < (most := options["imageMaximumGCAge"] or 0) <= (least := options["imageMinimumGCAge"]):
        yield f"imageMaximumGCAge {format_duration(most)} must be greater than imageMinimumGCAge {format_duration(least)}"
    if (critical := options["shutdownGracePeriodCriticalPods"] or 0) > (total := options["shutdownGracePeriod"] or 0):
        limit = f"shutdownGracePeriod {{{format_duration(total)}}}"
        yield f"shutdownGracePeriodCriticalPods {{{format_duration(critical)}}} must be <= {limit}"
    if total and options["shutdownGracePeriodByPodPriority"]:
        yield "Cannot specify both shutdownGracePeriodByPodPriority and shutdownGracePeriod at the same time"
    if options["serializeImagePulls"] and (options["maxParallelImagePulls"] or 1) > 1:
        yield f"maxParallelImagePulls cannot be larger than 1 unless {_title('serializeImagePulls')} is set to false"
    if options["systemCgroups"] and not options["cgroupRoot"]:
        yield f"{_title('systemCgroups')} was specified and {_title('cgroupRoot')} was not specified"
    if not (options["podLogsDir"] or "/").startswith("/"):
        yield f"pod logs path {quote(options['podLogsDir'])} must be absolute path"


def _enforcement_errors(options: Options) -> Iterator[str]:
    enforced, title = options["enforceNodeAllocatable"], _title("enforceNodeAllocatable")
    for owner in ("system", "kube"):
        keys, cgroup = (f"{owner}-reserved", f"{owner}-reserved-compressible"), f"{owner}ReservedCgroup"
        if set(keys) & set(enforced) and not options[cgroup]:
            yield f'{_title(cgroup)} must be specified when "{keys[0]}" or "{keys[1]}" included in {title}'
        if options[cgroup] and options["reservedSystemCPUs"]:
            yield f"can't use {_title('reservedSystemCPUs')} with {_title(cgroup)}"
    if "none" in enforced and len(enforced) > 1:
        yield f'{title} may not contain additional enforcements when "none" is specified'
    if options["cgroupsPerQOS"] is False and enforced not in ([], ["none"]):
        yield f'{_title("cgroupsPerQOS")} must be set to true when "{enforced[0]}" contained in {title}'


def _malformed(options: Options) -> Iterator[str]:
    try:
        quantities.parse(size := options["containerLogMaxSize"] or "0")
    except ValueError as error:
        why = f"failed to parse container log max size {quote(size)}: {error}"
        yield f"{NOT_CREATED}failed to initialize container log manager: {why}"
    for spec in options["register-with-taints"] or ():
        pair, _, effect = spec.partition(":")
        if why := _taint_error(pair.partition("=")[0], effect):
            yield f'failed to parse kubelet flag: invalid argument {quote(spec)} for "--register-with-taints" flag: {why}'
    for taint in options["registerWithTaints"] or ():
        if why := _taint_error(str(taint.get("key", "")), str(taint.get("effect") or EFFECTS[0])):
            yield INVALID + why


def _taint_error(key: str, effect: str) -> str:
    if formats.qualified_name(key) or not effect:
        return f"invalid taint spec: {quote(key[:100])}"
    return "" if effect in EFFECTS else f"invalid taint effect: {quote(effect[:100])}, unsupported taint effect"
