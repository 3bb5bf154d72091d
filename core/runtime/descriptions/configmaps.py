"""The ConfigMaps that hold descriptions. Those in `kube-public` apply to the whole cluster. Pure."""

from collections.abc import Callable, Mapping

from core.kube.objects import Obj
from core.runtime.descriptions.parser import KEY, SIZE_MAX, configmap_name

SHARED_NAMESPACE = "kube-public"
POLICY, POLICY_KEY, REFUSE = "image-policy", "unknown-images", "refuse"

Find = Callable[[str, str], Obj | None]
"""(resource, name) → the object in one namespace."""


def nothing_found(resource: str, name: str) -> None:
    """A namespace without objects."""


def description_in(find: Find, repository: str) -> str:
    """Return the description that a namespace has for a repository, or nothing."""
    return _value(find, configmap_name(repository), KEY)[: SIZE_MAX + 1]


def refuses_unknown_images(find_shared: Find) -> bool:
    """Return whether only the images of the catalog and described images exist in a cluster."""
    return _value(find_shared, POLICY, POLICY_KEY) == REFUSE


def shared_configmaps(descriptions: Mapping[str, str], *, known_images_only: bool = False) -> list[Obj]:
    """Return the ConfigMaps that give a cluster descriptions, by the last part of each image's name, and its policy."""
    contents = {configmap_name(name): {KEY: text} for name, text in descriptions.items()}
    if known_images_only:
        contents[POLICY] = {POLICY_KEY: REFUSE}
    return [
        {
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": {"name": name, "namespace": SHARED_NAMESPACE},
            "data": data,
        }
        for name, data in contents.items()
    ]


def _value(find: Find, name: str, key: str) -> str:
    return str(((find("configmaps", name) or {}).get("data") or {}).get(key, ""))
