"""Finds the patches whose target selects no object. Kustomize skips them without a message."""

from contextlib import suppress

from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.language import marked, tr
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize.building import Builder
from core.terminal.kubectl.cli.kustomize.items import Item
from core.terminal.kubectl.cli.kustomize.loading import Kustomization
from core.terminal.kubectl.cli.line import Refused

NAMES_MAX = 8
UNMATCHED = marked(
    "the patch with the target “{target}” matches no object, so Kustomize skips it. "
    "A target uses the names that the objects have before namePrefix and nameSuffix: {names}"
)


def has_target(kustomization: Kustomization) -> bool:
    """Return whether a patch of the kustomization itself has a target."""
    return any("target" in entry for entry in kustomization.fields.get("patches", ()))


def unmatched_patches(kustomization: Kustomization) -> list[str]:
    """Return a message for each such patch."""
    messages = []

    def report(target: Obj, items: list[Item]) -> None:
        similar = [item for item in items if item.kind == target.get("kind")] or items
        names = ", ".join(f"{item.kind} {item.name}" for item in similar[:NAMES_MAX])
        fields = ", ".join(f"{field}: {value}" for field, value in target.items())
        messages.append(tr(UNMATCHED, target=fields, names=names))

    with suppress(Failed, Refused, ApiError):  # the build itself reports these
        Builder(report).apply([], kustomization, kustomization.fields.get("kind") == "Component")
    return list(dict.fromkeys(messages))
