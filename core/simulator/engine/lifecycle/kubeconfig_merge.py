"""Adds cluster-viz's entries to a kubeconfig that can also lead to real clusters. Pure."""

from typing import Any
from urllib.parse import urlsplit

import yaml

from core.lib.kube.go.yaml import dump

SECTIONS = {"clusters": "cluster", "contexts": "context", "users": "user"}
OWN_FIELDS = {
    "clusters": {"server", "certificate-authority-data", "tls-server-name"},
    "contexts": {"cluster", "user", "namespace"},
    "users": {"token"},
}
AUTHORITY = "certificate-authority-data"
NO_KUBECONFIG = "it is not a kubeconfig"

Config = dict[str, Any]


class CannotMerge(Exception):
    """Merging would lose part of the existing file. The message says which."""


def merged(existing: bytes, new: str) -> str:
    """Return `existing` with the cluster, context and user of `new`. Raises CannotMerge.

    A context of a real cluster stays the current one, so that the user's next command goes where they expect.
    """
    if not existing.strip():
        return new
    config, own = _parse(existing), yaml.safe_load(new)
    _check_names(config, own)
    if is_own_output(existing) and _user_of(config) != _user_of(own):
        return new  # a file for a user with few permissions must not keep the administrator's token
    current = _entries(config, "contexts").get(config.get("current-context") or "")
    if current is None or _is_simulated(config, str(current.get("cluster"))):
        config["current-context"] = own["current-context"]
    for section, key in SECTIONS.items():
        (entry,) = own[section]
        if (found := _entries(config, section).get(entry["name"])) is not None:
            found.update(entry[key])
        else:
            config[section] = [*(config.get(section) or ()), entry]
    return dump(config, sort_keys=False)


def is_own_output(content: bytes) -> bool:
    """Return whether a file has only one cluster, context and user, and cluster-viz wrote them."""
    try:
        config = _parse(content)
    except CannotMerge:
        return False
    for section, fields in OWN_FIELDS.items():
        if [entry.keys() <= fields for entry in _entries(config, section).values()] != [True]:
            return False
    name = config["clusters"][0]["name"]
    return _is_simulated(config, name) and config["users"][0]["name"].endswith(f"@{name}")


def _user_of(config: Config) -> str:
    return str(config["users"][0]["name"]).rpartition("@")[0]


def _parse(content: bytes) -> Config:
    try:
        text = content.decode("utf-8-sig")
        config = yaml.safe_load(text)
    except UnicodeDecodeError, yaml.YAMLError, ValueError, RecursionError:
        raise CannotMerge(NO_KUBECONFIG) from None
    if not isinstance(config, dict) or not isinstance(config.get("current-context") or "", str):
        raise CannotMerge(NO_KUBECONFIG)
    is_config = config["kind"] == "Config" if "kind" in config else SECTIONS.keys() <= config.keys()
    if not is_config or not all(_is_list_of(config.get(section) or [], key) for section, key in SECTIONS.items()):
        raise CannotMerge(NO_KUBECONFIG)
    if _has_comments(text):
        raise CannotMerge("it has comments, which would be lost")
    return config


def _is_list_of(entries: object, key: str) -> bool:
    if not isinstance(entries, list) or not all(isinstance(entry, dict) for entry in entries):
        return False
    return all(isinstance(entry.get("name"), str) and isinstance(entry.get(key), dict) for entry in entries)


def _has_comments(text: str) -> bool:
    scalars = (str(token.value) for token in yaml.scan(text) if isinstance(token, yaml.ScalarToken))
    return text.count("#") > sum(scalar.count("#") for scalar in scalars)


def _entries(config: Config, section: str) -> dict[str, dict[str, Any]]:
    return {entry["name"]: entry[SECTIONS[section]] for entry in config.get(section) or ()}


def _is_simulated(config: Config, name: str) -> bool:
    server = str(_entries(config, "clusters").get(name, {}).get("server"))
    return server.split("/")[3:] == ["clusters", name]


def _check_names(config: Config, own: Config) -> None:
    """Raise CannotMerge if an entry that cluster-viz did not write for this cluster has the name of a new one."""
    (name, cluster), context_name = *_entries(own, "clusters").items(), own["current-context"]
    earlier = _entries(config, "clusters").get(name)
    if earlier is not None and not (_is_simulated(config, name) and _is_same_instance(earlier, cluster)):
        raise CannotMerge(f"it has another cluster named {name}")
    context = _entries(config, "contexts").get(context_name)
    if context is not None and (context.get("cluster"), context.get("user")) != (name, context_name):
        raise CannotMerge(f"it has another context named {context_name}")
    user = _entries(config, "users").get(context_name)
    if user is not None and (earlier is None or not user.keys() <= OWN_FIELDS["users"]):
        raise CannotMerge(f"it has another user named {context_name}")


def _is_same_instance(earlier: dict[str, Any], cluster: dict[str, Any]) -> bool:
    """An instance can get another port, another address, or a new data folder with a new authority."""
    try:
        is_same_host = urlsplit(earlier["server"]).hostname == urlsplit(cluster["server"]).hostname
    except ValueError:
        return False
    return bool(is_same_host or earlier.get(AUTHORITY) == cluster[AUTHORITY])
