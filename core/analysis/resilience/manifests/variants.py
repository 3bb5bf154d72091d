"""Chooses one of several folders that define the same application, such as lessons or environments.

A mixture of their objects could fail although each folder works.
"""

import posixpath
from collections.abc import Mapping, Sequence

from core.analysis.resilience.manifests.model import Document
from core.analysis.resilience.measuring.application import RESOURCES
from core.terminal.kubectl.cli.kustomize.items import maps_at

LOCAL = ("local", "minikube", "kind", "dev", "development")  # environments that need the least outside the cluster


def is_local(folder: str) -> bool:
    """Return whether a folder has the name of an environment for development."""
    return posixpath.basename(folder).lower() in LOCAL


def replaced_folders(folders: Mapping[str, Sequence[Document]]) -> dict[str, str]:
    """Return each folder whose workloads another one defines too, with that other one.

    A folder with more workloads stays, or else one for development, one with more objects, or the last one.
    """
    workloads = {folder: [each for each in folders[folder] if each.kind in RESOURCES] for folder in folders}

    def rank(folder: str) -> tuple[int, bool, int, str]:
        return len(workloads[folder]), is_local(folder), len(folders[folder]), folder

    kept: dict[str, set[object]] = {}
    replaced = {}
    for folder in sorted(filter(workloads.get, folders), key=rank, reverse=True):
        identities = list(map(_identities, workloads[folder]))
        if rival := next((other for other in kept if all(each & kept[other] for each in identities)), None):
            replaced[folder] = rival
        else:
            kept[folder] = {each for document in workloads[folder] for each in _identities(document, of_rival=True)}
    return replaced


def _identities(workload: Document, *, of_rival: bool = False) -> set[object]:
    """A chart names its objects after the release, so its workloads are compared with plain ones by their images."""
    images = (str(each.get("image")) for each in maps_at(workload.obj, "spec.template.spec.containers"))
    repositories = frozenset(image.rpartition(":")[0] or image for image in images)
    return {workload.key, (workload.is_from_helm != of_rival, repositories)}
