"""The start of containerd: reads /etc/containerd/config.toml. Also what it logs about its containers."""

import re
import tomllib
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from core.kubernetes.runtime.cni import cni_error
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.node_files import FileTree
from core.kubernetes.runtime.nodefs import CONTAINERD_CONFIG
from core.kubernetes.runtime.systemd.journal import PLAIN, logrus
from core.kubernetes.runtime.systemd.manager import Started
from core.kubernetes.runtime.systemd.records import CONTAINERD, DEFAULT_SETTINGS, SOCKET, Entry, Settings
from core.kubernetes.runtime.systemd.unit_files import StartFailed
from core.linux.kernel.version import CONTAINERD_VERSION

SIZE_MAX, LINE_MAX, UNUSED_MAX = 32 << 10, 500, 20
TOO_LARGE = f"cluster-viz: the file can have {SIZE_MAX >> 10} KiB and lines of {LINE_MAX} characters in the simulator"
CRI_PLUGINS = ("cri", "io.containerd.grpc.v1.cri", "io.containerd.cri.v1.runtime")
USED = {"version": int, "disabled_plugins": list, "grpc.address": str}
USED |= {f"plugins.{plugin}.cni.conf_dir": str for plugin in CRI_PLUGINS[1:]}
RUNC = "io.containerd.runc.v2"
RUNTIME_TYPE = re.compile(r"plugins\.(.+)\.containerd\.runtimes\.([-a-z0-9]+)\.runtime_type")
SIMULATED = {"SystemdCgroup": True, "runtime_type": RUNC, "bin_dirs": ["/opt/cni/bin"]}
"""The values that describe the simulated runtime, by the last part of their key."""


def start_containerd(files: FileTree, settings: Settings, arguments: Sequence[str]) -> Started:
    """Return the node's settings with containerd's. A missing file gives the defaults. Raises StartFailed."""
    words = [part for word in arguments for part in word.split("=", 1)]
    path = words[1] if len(words) > 1 and words[0] in ("--config", "-c") else CONTAINERD_CONFIG
    values = _read(files.read(path) or "", path)
    if not 1 <= values.get("version", 1) <= 3:
        why = f"expected containerd config version equal to or less than `3`, got `{values['version']}`"
        raise StartFailed(f"{PLAIN} containerd: {why}")
    socket = values.get("grpc.address") or SOCKET
    disabled = [each for each in CRI_PLUGINS if each in values.get("disabled_plugins", ())]
    directories = (value for key, value in values.items() if key in USED and key.endswith(".conf_dir"))
    directory = next(directories, "") or DEFAULT_SETTINGS.cni_directory
    unused = _unused(values)
    unused += words if path == CONTAINERD_CONFIG and CONTAINERD_CONFIG not in words else words[2:]
    lines = [logrus("info", "starting containerd", version=f"v{CONTAINERD_VERSION}")]
    lines += (logrus("warning", f"cluster-viz: {key} has no effect in the simulator") for key in unused[:UNUSED_MAX])
    lines += (logrus("info", "skip loading plugin", id=plugin, reason="disabled") for plugin in disabled)
    if not disabled and (error := cni_error(files, directory)):
        message = "failed to load cni during init, please check CRI plugin status before setting up network for pods"
        lines.append(logrus("error", message, error=error))
    lines += [logrus("info", "serving...", address=socket), logrus("info", "containerd successfully booted")]
    settings = replace(settings, runtimes=_runtimes(values))
    return Started(replace(settings, socket=socket, has_cri=not disabled, cni_directory=directory), lines)


def unsimulated_keys(files: FileTree) -> list[str]:
    """Return the keys in containerd's usual file that have an effect only on a real node."""
    try:
        return _unused(_read(files.read(CONTAINERD_CONFIG) or "", CONTAINERD_CONFIG))
    except StartFailed:
        return []


def container_entries(disk: Disk) -> Iterator[Entry]:
    """Yield the journal entries about the sandboxes and containers that the node still has."""
    for sandbox in disk.sandboxes:
        namespace, _, name = sandbox.pod.partition("/")
        pod = (
            f"&PodSandboxMetadata{{Name:{name},Uid:{sandbox.pod_uid},Namespace:{namespace},Attempt:{sandbox.attempt},}}"
        )
        message = f'RunPodSandbox for {pod} returns sandbox id "{sandbox.id}"'
        yield Entry(CONTAINERD, sandbox.ready_at, (logrus("info", message),))
    for each in disk.containers:
        if each.started_at is not None:
            message = f'StartContainer for "{each.id}" returns successfully'
            yield Entry(CONTAINERD, each.started_at, (logrus("info", message),))
        if each.exits_at is not None:
            message = f'received exit event container_id:"{each.id}" exit_status:{each.code}'
            yield Entry(CONTAINERD, each.exits_at, (logrus("info", message),))


def _unused(values: dict[str, Any]) -> list[str]:
    return [key for key, value in values.items() if key not in USED and SIMULATED.get(key.rpartition(".")[2]) != value]


def _runtimes(values: dict[str, Any]) -> dict[str, str]:
    """Return the type of each runtime handler that the file adds."""
    keys = [key for key in map(RUNTIME_TYPE.fullmatch, values) if key and key[1] in CRI_PLUGINS and key[2] != "runc"]
    return {key[2]: str(values[key[0]]).replace("\0", "") for key in keys}


def _read(text: str, path: str) -> dict[str, Any]:
    """Return the values in the file by their dotted keys."""
    try:
        if len(text) > SIZE_MAX or any(len(line) > LINE_MAX for line in text.split("\n")):
            raise ValueError(TOO_LARGE)
        values = dict(_flattened(tomllib.loads(text)))
        for key, kind in USED.items():
            if key in values and (not isinstance(values[key], kind) or "\0" in str(values[key])):
                raise ValueError(f"cannot decode the value of {key}")
    except (ValueError, RecursionError) as error:
        raise StartFailed(f"{PLAIN} containerd: failed to load TOML: {path}: toml: {error}") from None
    return values


def _flattened(table: dict[str, Any], prefix: str = "") -> Iterator[tuple[str, Any]]:
    for name, value in table.items():
        if isinstance(value, dict):
            yield from _flattened(value, f"{prefix}{name}.")
        else:
            yield prefix + name, value
