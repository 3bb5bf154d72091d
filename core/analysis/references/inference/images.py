"""Decides which images that the simulated registries lack can exist in the user's own cluster."""

import re

from core.kubernetes.runtime.catalog import read_catalog, repository_of
from core.kubernetes.runtime.descriptions.library import shipped_descriptions
from core.kubernetes.runtime.images import PullError, is_misspelled_official, pull, resolve
from core.kubernetes.runtime.references import BadReference, Reference, parse_reference
from core.kubernetes.runtime.unknown_images import may_exist, may_have_tag
from core.lib.kube.objects import Obj
from core.linux.programs.assumptions import is_deliberately_wrong

VERSION = re.compile(r"v?(?!99)\d\d?(?:\.(?!99)\d\d?)*(?:-.+)?")


def may_exist_elsewhere(parsed: Reference, reference: str) -> bool:
    """Return whether a name can be that of a local, private or newer image, and is no visible mistake."""
    if is_deliberately_wrong(reference) or not may_have_tag(parsed.tag) or is_misspelled_official(parsed):
        return False
    return not (parsed.is_official and resolve(reference).known) or VERSION.fullmatch(parsed.tag) is not None


def needs_assumption(container: Obj) -> bool:
    """Return whether a container's image is plausible, but starts only if the cluster assumes that it exists."""
    reference = container.get("image") or ""
    try:
        parsed = parse_reference(reference)
    except BadReference:
        return False
    neighbors = [*read_catalog()["images"], *shipped_descriptions()]
    is_misspelled = not parsed.is_official and not may_exist(repository_of(parsed), neighbors)
    is_plausible = may_exist_elsewhere(parsed, reference) and not is_misspelled
    try:
        pull(reference)
    except PullError:
        return is_plausible
    return container.get("imagePullPolicy") == "Never"


def is_local_build(container: Obj) -> bool:
    """Return whether an image was probably built locally: it resembles no known one, and no registry is asked for it."""
    if not needs_assumption(container) or resolve(container["image"]).known:
        return False
    parsed = parse_reference(container["image"])
    return parsed.is_official or container.get("imagePullPolicy") == "Never"
