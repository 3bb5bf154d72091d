"""Finds a node's CNI configuration, as containerd does whenever the directory changes. Reference: go-cni `opts.go`."""

import orjson

from core.kubernetes.runtime.node_files import FileTree

EXTENSIONS = (".conf", ".conflist", ".json")
LOAD_FAILED = "cni config load failed: {why}: failed to load cni config"
NO_CONFIG = "no network config found in {directory}: cni plugin not initialized"
INVALID = "failed to load CNI config {what}file {path}: {why}: invalid cni config"


def cni_file(files: FileTree, directory: str) -> str:
    """Return the path of the configuration, or nothing. Only the first file counts."""
    return next((f"{directory.rstrip('/')}/{name}" for name in files.names(directory) if name.endswith(EXTENSIONS)), "")


def cni_error(files: FileTree, directory: str) -> str:
    """Return why containerd cannot set up Pod networks, or nothing if it can."""
    if not (path := cni_file(files, directory)):
        return LOAD_FAILED.format(why=NO_CONFIG.format(directory=directory))
    is_list = path.endswith(".conflist")
    why = _why_invalid(files.read(path) or "", is_list=is_list)
    return why and LOAD_FAILED.format(why=INVALID.format(what="list " * is_list, path=path, why=why))


def _why_invalid(text: str, *, is_list: bool) -> str:
    try:
        config = orjson.loads(text)
    except orjson.JSONDecodeError:
        config = None
    if not isinstance(config, dict):
        return "error parsing configuration: invalid JSON"
    plugins = config.get("plugins") if is_list else [config]
    if not isinstance(plugins, list) or not plugins:
        return "error parsing configuration list: no plugins in list"
    if not all(isinstance(each, dict) and each.get("type") for each in plugins):
        return "error parsing configuration: missing 'type'"
    return ""
