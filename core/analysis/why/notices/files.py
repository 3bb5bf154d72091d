"""The files that ConfigMaps put into a container, according to its manifest."""

from collections.abc import Iterator
from posixpath import join, normpath
from typing import NamedTuple

from core.analysis.why.notices.templates import Server
from core.analysis.why.view import View
from core.lib.kube.objects import Obj

KEYS_MAX = 50  # of one ConfigMap


class File(NamedTuple):
    """A file at `path` in the container. It comes from `key` of a ConfigMap, and has `name` in the mount's volume."""

    path: str
    text: str
    configmap: str
    key: str
    name: str
    mount: int


class Files(NamedTuple):
    """The known files of a container, and the paths of the mounts whose files are unknown."""

    known: list[File]
    unknown: list[str]

    def of_mount(self, index: int) -> list[File]:
        """Return the files that one mount provides."""
        return [each for each in self.known if each.mount == index]


def files_of(view: View, server: Server) -> Files:
    """Return the files of a server's mounts."""
    files, volumes = Files([], []), server.template.volumes
    for index, mount in enumerate(server.mounts):
        source = volumes.get(mount["name"], {}).get("configMap") or {}
        configmap = view.objects.get("configmaps", server.template.source.root.namespace, source.get("name", ""))
        is_known = configmap and not mount.get("subPathExpr") and len(configmap.get("data") or ()) <= KEYS_MAX
        if configmap and is_known:
            files.known.extend(_mounted_files(configmap, source, mount, index))
        else:
            files.unknown.append(mount["mountPath"])
    return files


def _mounted_files(configmap: Obj, source: Obj, mount: Obj, index: int) -> Iterator[File]:
    data = configmap.get("data") or {}
    keys = {each["path"]: each["key"] for each in source.get("items") or ()} or {key: key for key in data}
    prefix = f"/{mount['subPath'].strip('/')}/" if mount.get("subPath") else "/"
    for name, key in keys.items():
        if key in data and f"/{name}/".startswith(prefix):
            path = normpath(join("/", mount["mountPath"], f"/{name}/".removeprefix(prefix)))
            yield File(path, data[key], source["name"], key, name, index)
