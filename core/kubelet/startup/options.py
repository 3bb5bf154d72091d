"""Reads the kubelet's flags and its KubeletConfiguration. A flag overrides the same setting in the file.

Reference: kubelet `cmd/kubelet/app/options`, `kubeletconfig/configfiles`.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from core.kube.go.flags import INT32, STRING, STRINGS, Flag, FlagError, FlagSet, Syntax, declare
from core.kubeadm import documents, paths
from core.runtime.node_files import FileTree

API_VERSION, KIND = "kubelet.config.k8s.io/v1beta1", "KubeletConfiguration"
CLIENT_CA, ENDPOINT = "authentication.x509.clientCAFile", "containerRuntimeEndpoint"
SETTINGS: dict[str, tuple[str, type]] = {
    # the settings that act → their flag and type
    "staticPodPath": ("pod-manifest-path", str),
    "maxPods": ("max-pods", int),
    "clusterDNS": ("cluster-dns", list),
    "clusterDomain": ("cluster-domain", str),
    "cgroupDriver": ("cgroup-driver", str),
    ENDPOINT: ("container-runtime-endpoint", str),
    CLIENT_CA: ("client-ca-file", str),
}
FLAGS = declare("config=FILE kubeconfig=FILE bootstrap-kubeconfig=FILE node-labels=STRINGS")
"""The flags that act and have no setting in the file."""
SIMULATED = {
    # settings that describe the simulated kubelet as long as they have this value
    "authentication.anonymous.enabled": False,
    "authentication.webhook.enabled": True,
    "authorization.mode": "Webhook",
    "healthzBindAddress": "127.0.0.1",
    "healthzPort": 10248,
    "rotateCertificates": True,
    "port": 10250,
}
OTHER_FLAGS = declare("""
    address=STRING anonymous-auth authentication-token-webhook authorization-mode=STRING cert-dir=STRING
    cgroup-root=STRING cgroups-per-qos cloud-provider=STRING config-dir=STRING container-log-max-files=INT32
    container-log-max-size=STRING cpu-manager-policy=STRING enforce-node-allocatable=STRING event-qps=INT32
    eviction-hard=STRING eviction-soft=STRING eviction-soft-grace-period=STRING fail-swap-on feature-gates=STRING
    file-check-frequency=DURATION hairpin-mode=STRING healthz-bind-address=STRING healthz-port=INT32
    hostname-override=STRING image-credential-provider-bin-dir=STRING image-credential-provider-config=STRING
    image-gc-high-threshold=INT32 image-gc-low-threshold=INT32 image-service-endpoint=STRING kube-reserved=STRING
    logging-format=STRING make-iptables-util-chains node-ip=STRING node-status-update-frequency=DURATION
    pod-max-pids=INT pods-per-core=INT32 port=INT32 protect-kernel-defaults provider-id=STRING read-only-port=INT32
    register-node register-with-taints=STRING resolv-conf=STRING root-dir=STRING rotate-certificates
    rotate-server-certificates runtime-cgroups=STRING runtime-request-timeout=DURATION seccomp-default
    serialize-image-pulls streaming-connection-idle-timeout=DURATION system-reserved=STRING tls-cert-file=STRING
    tls-cipher-suites=STRING tls-min-version=STRING tls-private-key-file=STRING topology-manager-policy=STRING
    v/v=INT32 vmodule=STRING volume-plugin-dir=STRING
""")
KINDS = {str: STRING, int: INT32, list: STRINGS}
FLAG_SET = FlagSet(
    Syntax.PFLAG,
    FLAGS | OTHER_FLAGS | {flag: Flag(KINDS[kind]) for flag, kind in SETTINGS.values()},
    allows_underscores=True,
)
GO_TYPES = {str: "string", int: "int32", list: "[]string"}
JSON_TYPES = {str: "string", int: "number", float: "number", list: "array", bool: "bool"}


class OptionError(ValueError):
    """The kubelet cannot start with these options. The message is its own."""


@dataclass(slots=True)
class Options:
    """`values` are by their name in the file, or by their flag. `unused` names what was given and has no effect."""

    values: dict[str, Any] = field(default_factory=dict)
    unused: list[str] = field(default_factory=list)

    @property
    def endpoint(self) -> str:
        """Where the kubelet expects the container runtime."""
        return self.values.get(ENDPOINT) or paths.CRI_SOCKET


def read_options(arguments: Sequence[str], files: FileTree) -> Options:
    """Return the kubelet's options. Raises OptionError."""
    try:
        parsed = FLAG_SET.parse(arguments)
    except FlagError as error:
        raise OptionError(f"failed to parse kubelet flag: {error}") from None
    if parsed.operands:
        raise OptionError(f"unknown command {parsed.operands[0]}")
    flags, options = parsed.values, Options()
    if path := flags.get("config"):
        try:
            _read_file(path, files, options)
        except ValueError as error:
            raise OptionError(f"failed to load kubelet config file, path: {path}, error: {error}") from None
    options.values |= {name: flags[name] for name in FLAGS if name in flags}
    for name, (flag, kind) in SETTINGS.items():
        if flag in flags:
            options.values[name] = flags[flag].split(",") if kind is list else kind(flags[flag])
    options.unused += (f"--{name}" for name in flags if name in OTHER_FLAGS)
    return options


def _read_file(path: str, files: FileTree, options: Options) -> None:
    if (text := files.read(path)) is None:
        raise ValueError(f'failed to read kubelet config file "{path}", error: open {path}: no such file or directory')
    if not text:
        raise ValueError(f'kubelet config file "{path}" was empty')
    try:
        document = documents.load(text)
        if not (kind := document.pop("kind", "")):
            raise ValueError("Object 'Kind' is missing")
        if (kind, version := document.pop("apiVersion", "")) != (KIND, API_VERSION):
            raise ValueError(f'no kind "{kind}" is registered for version "{version}" in scheme')
        for name, value in _flattened(document):
            if name in SETTINGS:
                options.values[name] = _checked(name, value)
            elif name not in SIMULATED or SIMULATED[name] != value:
                options.unused.append(name)
    except ValueError as error:
        raise ValueError(f"failed to decode: {error}") from None


def _checked(name: str, value: Any) -> Any:
    kind = SETTINGS[name][1]
    texts = value if isinstance(value, list) else [value] if kind is str else []
    is_valid = all(isinstance(text, str) and text.isprintable() and len(text) < 1000 for text in texts)
    if type(value) is not kind or not is_valid or (isinstance(value, int) and abs(value) >= 1 << 31):
        given = JSON_TYPES.get(type(value), "object")
        raise ValueError(f"json: cannot unmarshal {given} into Go struct field {KIND}.{name} of type {GO_TYPES[kind]}")
    return value


def _flattened(mapping: dict[str, Any], prefix: str = "") -> Iterator[tuple[str, Any]]:
    for name, value in mapping.items():
        if isinstance(value, dict) and f"{prefix}{name}" not in SETTINGS:
            yield from _flattened(value, f"{prefix}{name}.")
        elif value is not None:
            yield f"{prefix}{name}", value
