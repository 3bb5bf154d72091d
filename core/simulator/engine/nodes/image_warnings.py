"""The API server's warnings about images: an unknown one in a workload, and an invalid description in a ConfigMap."""

from collections.abc import Callable
from contextlib import suppress

from core.kubernetes.runtime.built.registry import EMPTY_REGISTRY, Registry
from core.kubernetes.runtime.catalog import repository_of
from core.kubernetes.runtime.descriptions.configmaps import (
    CLASS,
    KIT,
    LAB,
    SHARED_NAMESPACE,
    Find,
    description_in,
    exact_description,
    refuses_unknown_images,
)
from core.kubernetes.runtime.descriptions.parser import KEY, PREFIX, configmap_name, parse
from core.kubernetes.runtime.images import (
    PullError,
    find_description,
    image_of,
    is_stand_in,
    is_stand_in_server,
    pull,
    resolve,
)
from core.kubernetes.runtime.references import DOCKER_HUB, parse_reference
from core.lib.kube import aliases, stand_ins
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import TEMPLATES, containers_of

STAND_IN = (
    'cluster-viz does not know the image "{image}": a stand-in runs in its place and does no real work. '
    "Set its ports and calls under Stand-in in its panel, or describe it (see Describing an image in the manual)"
)
CATALOG_STAND_IN = 'cluster-viz does not simulate the server of the image "{image}": a stand-in runs in its place'
BASE_IMAGE = 'cluster-viz does not know the image "{image}": it has a shell and common tools instead of its real files'
REFUSED = 'cluster-viz does not know the image "{image}", and in this cluster only known and described images exist'
INVALID = "cluster-viz: {key} is invalid, so containers of this image will not start: {error}"
ALIAS = (
    'cluster-viz: the simulated "{target}" runs in place of the image "{image}", '
    "without that image's own scripts and settings"
)
AMBIGUOUS = (
    'cluster-viz: the image "{image}" gets the course kit\'s description of "{other}", because both names end alike. '
    "To tell them apart, list both in kit.toml"
)
IGNORED = 'cluster-viz: the description "{name}" has no effect on the image "{image}", which comes with the simulator'
INVALID_STAND_IN = "cluster-viz: the entry {key} is invalid, so it has no effect: {error}"
FIXED_ALIASES = "cluster-viz: only the course kit sets aliases; change them in kit.toml, and attach the kit again"
WARNINGS_MAX = 8


def image_warnings(
    resource: str,
    new: Obj,
    old: Obj | None,
    find: Callable[[str, str, str], Obj | None],
    registry: Registry = EMPTY_REGISTRY,
) -> list[str]:
    """Return the warnings for what a valid object has that `old` lacks."""
    if resource == "configmaps":
        return [*_description_warnings(new), *_alias_warnings(new, old), *_stand_in_warnings(new)]
    before = _images(resource, old) if old else []
    added = [image for image in _images(resource, new) if image not in before][:WARNINGS_MAX]
    own, shared = _within(find, new["metadata"].get("namespace", "")), _within(find, SHARED_NAMESPACE)
    return [warning for image in added if (warning := _warning(image, own, shared)) and not registry.is_own(image)]


def stand_in_image(spec: Obj, namespace: str, find: Callable[[str, str, str], Obj | None], registry: Registry) -> str:
    """Return the first image of a Pod spec in whose place a stand-in runs, or nothing."""
    own, shared = _within(find, namespace), _within(find, SHARED_NAMESPACE)
    for container in spec["containers"]:
        image: str = container.get("image", "")
        with suppress(PullError):
            if is_stand_in(image_of(image, find_description(image, own, shared))) and not registry.is_own(image):
                return image
    return ""


def match_warning(image: str, find: Find, find_shared: Find) -> str:
    """Return a warning if an image ignores its description, or gets that of another image. Raises PullError."""
    used = find_description(image, find, find_shared)
    repository = repository_of(parse_reference(image))
    name = configmap_name(repository)
    own = description_in(find, find_shared, repository, (LAB, CLASS))
    if own and used:
        return ""
    if meant := own or exact_description(find_shared, repository):
        return "" if used == meant else IGNORED.format(name=name, image=image)
    described = aliases.aliases_in(find_shared("configmaps", KIT)).described
    others = [other for other, key in described.items() if configmap_name(key) == name]
    has_short_name = any(other.startswith(f"{DOCKER_HUB}/library/") for other in others)
    if others and not has_short_name and used == exact_description(find_shared, others[0]):
        return AMBIGUOUS.format(image=image, other=others[0])
    return ""


def _within(find: Callable[[str, str, str], Obj | None], namespace: str) -> Find:
    return lambda resource, name: find(resource, namespace, name)


def _images(resource: str, obj: Obj) -> list[str]:
    if resource != "pods" and resource not in TEMPLATES:
        return []
    for step in (*TEMPLATES.get(resource, ()), "spec"):
        obj = obj.get(step) or {}
    containers = (*containers_of(obj), *(obj.get("ephemeralContainers") or ()))
    return list(dict.fromkeys(each["image"] for each in containers if each.get("image")))


def _warning(image: str, find: Find, find_shared: Find) -> str:
    """An image that cannot be pulled gets no warning, because finding that mistake is an exercise."""
    with suppress(PullError):
        if warning := match_warning(image, find, find_shared):
            return warning
        description = find_description(image, find, find_shared)
        if target := image_of(image, description).application.get("behaves_as"):
            return ALIAS.format(image=image, target=target)
        if not resolve(image).known and not description:
            is_base = pull(image, logins=["any"]).application.get("is_base")
            message = REFUSED if refuses_unknown_images(find_shared) else BASE_IMAGE if is_base else STAND_IN
            return message.format(image=image)
        if not description and is_stand_in_server(pull(image)):
            return CATALOG_STAND_IN.format(image=image)
    return ""


def _description_warnings(configmap: Obj) -> list[str]:
    if configmap["metadata"]["name"].startswith(PREFIX):
        try:
            parse((configmap.get("data") or {}).get(KEY, ""))
        except ValueError as error:
            return [INVALID.format(key=KEY, error=error)]
    return []


def _stand_in_warnings(configmap: Obj) -> list[str]:
    problems = stand_ins.problems_in(configmap) if stand_ins.is_settings(configmap) else ()
    return [INVALID_STAND_IN.format(key=key, error=error) for key, error in problems][:WARNINGS_MAX]


def _alias_warnings(new: Obj, old: Obj | None) -> list[str]:
    before, after = ((each.get("data") or {}).get(aliases.KEY) for each in (old or {}, new))
    return [FIXED_ALIASES] if key_of(new) == (SHARED_NAMESPACE, KIT) and before != after else []
