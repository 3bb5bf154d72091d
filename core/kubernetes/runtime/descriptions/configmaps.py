"""The ConfigMaps that hold descriptions. Pure.

`image.NAME` describes one image for its namespace. In `kube-public`, `images.SOURCE` holds those that a lab, a class, a kit
or the server gave the whole cluster, so that its forks and exports have them too.
"""

import re
from collections.abc import Callable, Mapping, Sequence

from core.kubernetes.runtime.descriptions.parser import KEY, PREFIX, SIZE_MAX, configmap_name, parse
from core.lib.kube import aliases
from core.lib.kube.objects import Obj

SHARED_NAMESPACE = aliases.NAMESPACE
LAB, CLASS, KIT, SERVER = SOURCES = ("images.lab", "images.class", aliases.CONFIGMAP, "images.server")
"""The shared ConfigMaps, of which an earlier one wins."""
POLICY_KEY, REFUSE = "unknown-images", "refuse"
DIGEST_KEY = "kit"
SUFFIX = ".toml"
NAME = re.compile(r"[a-z0-9]([a-z0-9._-]{0,98}[a-z0-9])?")
SOURCE_MAX = 256 << 10  # characters of all descriptions of one source

Find = Callable[[str, str], Obj | None]
"""(resource, name) → the object in one namespace."""


def nothing_found(resource: str, name: str) -> None:
    """A namespace without objects."""


def description_in(find: Find, find_shared: Find, repository: str, sources: Sequence[str] = SOURCES) -> str:
    """Return the description that a namespace or else the cluster has for a repository, or nothing."""
    name = configmap_name(repository)
    shared = (_value(find_shared, source, name + SUFFIX) for source in sources)
    return (_value(find, name, KEY) or next(filter(None, shared), ""))[: SIZE_MAX + 1]


def exact_description(find_shared: Find, repository: str) -> str:
    """Return the description or alias that the cluster's kit has under the full name of a repository, or nothing."""
    names = aliases.aliases_in(find_shared("configmaps", KIT))
    if repository in names.images:
        return f'behaves_as = "{names.images[repository]}"\n'
    if repository in names.described:
        return description_in(nothing_found, find_shared, names.described[repository], (KIT,))
    return ""


def refuses_unknown_images(find_shared: Find) -> bool:
    """Return whether only the images of the catalog and described images exist in a cluster."""
    return any(_value(find_shared, source, POLICY_KEY) == REFUSE for source in SOURCES)


def name_in(file_name: str) -> str:
    """Return the last part of an image's name from a file name such as `image.shop.toml`, or nothing for another file."""
    is_description = file_name.startswith(PREFIX) and file_name.endswith(SUFFIX)
    return file_name[len(PREFIX) : -len(SUFFIX)] if is_description else ""


def check_description(name: str, text: str, others: Mapping[str, str]) -> None:
    """Raise ValueError unless a source that has `others` can also have this description."""
    if not NAME.fullmatch(name) or ".." in name:
        raise ValueError('the name must be the last part of an image\'s name, such as "shop" for acme/shop:1')
    if same := [other for other in others if other != name and configmap_name(other) == configmap_name(name)]:
        raise ValueError(f'the names "{same[0]}" and "{name}" share one description; keep only one of them')
    if len(text) + sum(map(len, others.values())) > SOURCE_MAX:
        raise ValueError(f"all descriptions together can have {SOURCE_MAX >> 10} KiB")
    parse(text)


def shared_configmaps(
    source: str,
    descriptions: Mapping[str, str],
    *,
    known_images_only: bool = False,
    more: Mapping[str, str] | None = None,
) -> list[Obj]:
    """Return the ConfigMap of a source, if it has any content. `descriptions` are by the last part of the image's name."""
    data = {configmap_name(name) + SUFFIX: text or "\n" for name, text in descriptions.items()}
    data.update(more or {})
    if known_images_only:
        data[POLICY_KEY] = REFUSE
    metadata = {"name": source, "namespace": SHARED_NAMESPACE}
    return [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}] if data else []


def _value(find: Find, name: str, key: str) -> str:
    return str(((find("configmaps", name) or {}).get("data") or {}).get(key, ""))
