"""Describes the static Pods of a node. Each flag of a control plane component is a field. Pure."""

import posixpath
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice, pairwise

from core.kubernetes.kubelet.static.manifest import BadManifest, read_manifest
from core.kubernetes.kubelet.static.source import MANIFESTS_MAX, manifests_in
from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.trees import is_within, real_path
from core.lib.kube.objects import Obj, key_of
from core.lib.kubeadm.manifests import COMPONENTS
from core.teaching.drills.changes.credentials import kubeconfig_fields

VERBOSITY = ("--v", "--vmodule", "--log-level")


def static_pods(files: NodeFiles, directory: str, now: float) -> Iterator[Obj]:
    """Yield each static Pod, with the files that describe it differently in `otherManifests`.

    Our kubelet runs the last manifest of a name. In Kubernetes that is undefined, so a backup can bring a fault back.
    """
    by_name: dict[str, dict[str, Obj]] = {}
    for path, pod in _manifests(files, directory, now):
        by_name.setdefault(str(key_of(pod)), {})[posixpath.basename(path)] = pod
    for versions in by_name.values():
        *_, last = versions.values()
        others = {file: "differs" for file, pod in versions.items() if _settings(pod) != _settings(last)}
        yield last | {"otherManifests": others} if others else last


def _settings(pod: Obj) -> Obj:
    return pod | {"metadata": None}  # its UID is a hash of the file


def _manifests(files: NodeFiles, directory: str, now: float) -> Iterator[tuple[str, Obj]]:
    for path, file in islice(manifests_in(files, directory), MANIFESTS_MAX):
        with suppress(BadManifest):
            pod = read_manifest(path, file, files.node)
            spec = pod["spec"] | {"nodeName": None}
            is_component = key_of(pod).name.removesuffix(f"-{files.node}") in COMPONENTS
            fields = _component_fields(spec, files, now) if is_component else {"spec": spec}
            yield path, {"kind": "StaticPod", "metadata": pod["metadata"] | {"annotations": {}}, **fields}


def _component_fields(spec: Obj, files: NodeFiles, now: float) -> Obj:
    """A path in a flag stands for the node's file, wherever the container mounts it."""
    container, *others = spec["containers"]
    program, *arguments = container.get("command") or [""]
    arguments += container.get("args") or []
    volumes = {each["name"]: each["hostPath"]["path"] for each in spec.get("volumes") or () if each.get("hostPath")}
    mounts = [each for each in container.get("volumeMounts") or () if each["name"] in volumes]
    sources = {
        posixpath.normpath(each["mountPath"]): f"{volumes[each['name']]}/{each.get('subPath') or ''}" for each in mounts
    }
    flags = {name: _on_node(value, sources) for name, value in _flags(arguments) if name not in VERBOSITY}
    return {
        "program": posixpath.basename(program),
        "flags": {
            name: kubeconfig_fields(files, value, now) if name.endswith("kubeconfig") else sorted(value.split(","))
            for name, value in flags.items()
        },
        "hostPaths": {_resolved(files, volumes[each["name"]]): bool(each.get("readOnly")) for each in mounts},
        "dataDirectory": "--data-dir" in flags and bool(files.stat(f"{flags['--data-dir']}/member/snap/db")),
        "container": container | dict.fromkeys(("command", "args", "volumeMounts")),
        "spec": spec | {"containers": others, "volumes": None},
    }


def _resolved(files: NodeFiles, path: str) -> str:
    return real_path(files.tree.get, path) or path


def _flags(arguments: Sequence[str]) -> Iterator[tuple[str, str]]:
    for word, following in pairwise([*arguments, "--"]):
        if word.startswith("-"):
            name, has_value, value = word.lstrip("-").partition("=")
            if not has_value:
                value = "true" if following.startswith("-") else following
            yield f"--{name}", value


def _on_node(value: str, sources: dict[str, str]) -> str:
    if not value.startswith("/"):
        return value
    mount = max((each for each in sources if is_within(value, each)), key=len, default="")
    return posixpath.normpath(f"{sources[mount]}/{value.removeprefix(mount)}") if mount else f"unmounted:{value}"
