"""Checks the values of a component's flags when it starts: their types, their ranges, and the rules between them."""

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from core.lib.kube.go.duration import is_duration
from core.lib.kube.go.strconv import quote
from core.lib.kube.settings.feature_gates import gate_error
from core.lib.kube.settings.go_types import parse_value, rejected_item
from core.lib.kube.settings.setting import Setting
from core.linux.programs.control_plane.flags import ETCD, FlagError, Flags, settings_of

Values = Mapping[str, Any]
JITTER = 1.2  # of the retry period in client-go's leader election
MODE_FILES = {
    "ABAC": ("authorization-policy-file", "policy"),
    "Webhook": ("authorization-webhook-config-file", "config"),
}


def flag_errors(program: str, flags: Flags) -> list[str]:
    """Return why the program does not start with these values. Raises FlagError for a value of the wrong type."""
    settings = settings_of(program)
    defaults = {name: each.default for name, each in settings.items() if each.default is not None}
    values = {name: _parsed(program, settings[name], text) for name, text in (defaults | flags).items()}
    errors = []
    for name, text in flags.items():
        setting = settings[name]
        if text and (item := rejected_item(setting, values[name])) is not None:
            errors.append(setting.message(item if isinstance(item, str) else text))
        elif setting.requires and values[name] and not flags.get(setting.requires):
            errors.append(setting.message(text))
    if program != ETCD and (error := gate_error(values.get("feature-gates", {}))):
        return [error]
    return errors or [error for rule in RULES.get(program, ()) for error in rule(values, flags)]


def _parsed(program: str, setting: Setting, text: str) -> Any:
    try:
        value = parse_value(setting, text)
        if program == ETCD and setting.type == "gates" and (problem := gate_error(value, ETCD)):
            raise ValueError(problem)
    except ValueError as error:
        if program != ETCD:
            raise FlagError(f'invalid argument {quote(text)} for "--{setting.name}" flag: {error}') from None
        cause = "parse error" if setting.type == "uint" else error
        raise FlagError(f"invalid value {quote(text)} for flag -{setting.name}: {cause}") from None
    return value


def _etcd(values: Values, flags: Flags) -> Iterator[str]:
    election, heartbeat = values["election-timeout"], values["heartbeat-interval"]
    if election < 5 * heartbeat:
        yield f"--election-timeout[{election}ms] should be at least as 5 times as --heartbeat-interval[{heartbeat}ms]"
    if not ((retention := flags.get("auto-compaction-retention") or "0").isdecimal() or is_duration(retention)):
        yield f"error parsing CompactionRetention: time: invalid duration {quote(retention)}"
    if (
        sum(bool(flags.get(name)) for name in ("discovery", "discovery-endpoints", "discovery-srv", "initial-cluster"))
        > 1
    ):
        yield "multiple discovery or bootstrap flags are set"
    if flags.get("tls-min-version") == "TLS1.3":
        if flags.get("tls-max-version") == "TLS1.2":
            yield "min version (TLS1.3) is greater than max version (TLS1.2)"
        if flags.get("cipher-suites"):
            yield "cipher suites cannot be configured when only TLS1.3 is enabled"


def _authorization(values: Values, flags: Flags) -> Iterator[str]:
    modes = flags.items_of("authorization-mode")
    if modes and flags.get("authorization-config"):
        others = "--authorization-mode or --authorization-webhook-* flags"
        yield f"--authorization-config can not be specified when {others} are defined"
    if len(set(modes)) < len(modes):
        yield f"authorization-mode [{' '.join(map(quote, modes))}] has mode specified more than once"
    for mode, (name, what) in MODE_FILES.items():
        if mode in modes and not flags.get(name):
            yield f"authorization-mode {mode}'s authorization {what} file not passed"
        if mode not in modes and flags.get(name):
            yield f"cannot specify --{name} without mode {mode}"


def _authentication(values: Values, flags: Flags) -> Iterator[str]:
    if flags.get("service-account-signing-endpoint") and flags.get("service-account-signing-key-file"):
        yield "service-account-signing-key-file and service-account-signing-endpoint are mutually exclusive"
    if not any(name.startswith("oidc-") for name in flags):
        return
    if flags.get("authentication-config"):
        yield "authentication-config file and oidc-* flags are mutually exclusive"
    elif not {"oidc-issuer-url", "oidc-client-id"} <= flags.keys():
        yield "oidc-issuer-url and oidc-client-id must be specified together when any oidc-* flags are set"
    elif (url := flags["oidc-issuer-url"]) and not url.startswith("https://"):
        why = f"Invalid value: {quote(url)}: URL scheme must be https"
        yield f"invalid authentication configuration: jwt[0].issuer.url: {why}"


def _services(values: Values, flags: Flags) -> Iterator[str]:
    ranges = values.get("service-cluster-ip-range", ())
    if len(ranges) > 2:
        yield "--service-cluster-ip-range must not contain more than two entries"
    elif len({":" in each for each in ranges}) < len(ranges):
        yield "--service-cluster-ip-range[0] and --service-cluster-ip-range[1] must be of different IP family"
    ports = values["service-node-port-range"]
    if (port := values.get("kubernetes-service-node-port")) and port not in ports:
        yield f"kubernetes service node port range {ports[0]}-{ports[-1]} doesn't contain {port}"


def _leader_election(values: Values, flags: Flags) -> Iterator[str]:
    if not values.get("leader-elect", True):
        return
    deadline, retry = values["leader-elect-renew-deadline"], values["leader-elect-retry-period"]
    if values["leader-elect-lease-duration"] <= deadline:
        yield "leaseDuration must be greater than renewDeadline"
    elif deadline <= JITTER * retry:
        yield "renewDeadline must be greater than retryPeriod*JitterFactor"
    elif retry <= 0:
        yield "retryPeriod must be greater than zero"


RULES: dict[str, tuple[Callable[[Values, Flags], Iterator[str]], ...]] = {
    ETCD: (_etcd,),
    "kube-apiserver": (_authorization, _authentication, _services),
    "kube-controller-manager": (_leader_election,),
    "kube-scheduler": (_leader_election,),
}
