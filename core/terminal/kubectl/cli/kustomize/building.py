"""The built-in Kustomize: applies the fields of a kustomization in the order in which Kustomize does."""

import time
from collections.abc import Callable, Iterable, Iterator
from typing import TypeVar

import orjson

from core.lib.kube.objects import Obj
from core.lib.language import marked, tr
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize import patches, transformers
from core.terminal.kubectl.cli.kustomize.fields import real_only
from core.terminal.kubectl.cli.kustomize.generators import content_hash, generate
from core.terminal.kubectl.cli.kustomize.items import Item, documents_of, item_of, maps_at
from core.terminal.kubectl.cli.kustomize.loading import Kustomization, Source
from core.terminal.kubectl.cli.kustomize.references import update_references
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.manifest.documents import DOCUMENTS_MAX, TEXT_MAX, TOO_LARGE, TOO_MANY
from core.terminal.kubectl.printers.formats import print_yaml

T = TypeVar("T")

SECONDS_MAX = 10  # of a processor, for one build
FIRST = (
    *(
        "Namespace",
        "ResourceQuota",
        "StorageClass",
        "CustomResourceDefinition",
        "ServiceAccount",
        "Role",
        "ClusterRole",
    ),
    *(
        "RoleBinding",
        "ClusterRoleBinding",
        "ConfigMap",
        "Secret",
        "Endpoints",
        "Service",
        "LimitRange",
        "PriorityClass",
    ),
    *("PersistentVolume", "PersistentVolumeClaim", "Deployment", "StatefulSet", "CronJob", "PodDisruptionBudget"),
)
LAST = ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
LOCAL_CONFIG = "config.kubernetes.io/local-config"

TWICE = "error: may not add resource with an already registered id: {item}"
WRONG_KIND = "error: expected kind '{wanted}' for path '{path}' but got '{kind}'"
NOT_BUILT_IN = marked(
    "the built-in kubectl does not support the field {field}; you need an installation with the real kubectl"
)
TOO_SLOW = marked("the kustomization takes too long to build")


def build(kustomization: Kustomization) -> str:
    """Return the manifests. Raises Failed, Refused, ApiError."""
    return "---\n".join(map(print_yaml, build_objects(kustomization)))


def build_objects(kustomization: Kustomization) -> list[Obj]:
    """Return the objects in the order of the output. Raises Failed, Refused, ApiError."""
    builder, items = Builder(), list[Item]()
    builder.apply(items, kustomization, kustomization.fields.get("kind") == "Component")
    for item in items:
        if item.needs_hash:
            item.rename(f"{item.name}-{content_hash(item.obj)}")
    for item in builder.each(items):
        update_references(item, items)
    builder.check(items)
    return [item.obj for item in sorted(items, key=order) if not is_local(item)]


class Builder:
    """One build, with its limits on time and size. `unmatched` gets each target of a patch that selects no object."""

    def __init__(self, unmatched: Callable[[Obj, list[Item]], None] = lambda target, items: None) -> None:
        self.unmatched = unmatched
        self.deadline = time.thread_time() + SECONDS_MAX

    def each(self, values: Iterable[T]) -> Iterator[T]:
        """Yield the values while there is time left."""
        for value in values:
            if time.thread_time() > self.deadline:
                raise Refused(tr(TOO_SLOW))
            yield value

    def check(self, items: list[Item]) -> None:
        """Refuse more objects or bytes than a manifest may have."""
        if len(items) > DOCUMENTS_MAX:
            raise Refused(tr(TOO_MANY, most=DOCUMENTS_MAX))
        size = 0
        for item in self.each(items):
            if (size := size + len(orjson.dumps(item.obj))) > TEXT_MAX:
                raise Refused(tr(TOO_LARGE, most=TEXT_MAX // 1024))

    def apply(self, items: list[Item], kustomization: Kustomization, is_component: bool) -> None:
        """Add the objects of a kustomization to `items`, and then transform all of them."""
        fields = kustomization.fields
        kind, wanted = fields.get("kind", "Kustomization"), "Component" if is_component else "Kustomization"
        if kind != wanted:
            raise Failed(WRONG_KIND.format(wanted=wanted, path=kustomization.directory, kind=kind))
        if lacking := real_only(fields):
            raise Refused(tr(NOT_BUILT_IN, field=lacking[0]))
        for resource in (*fields.get("resources", ()), *fields.get("bases", ())):
            self.add(items, resource)
        for field, made in (("configMapGenerator", "ConfigMap"), ("secretGenerator", "Secret")):
            for generator in fields.get(field, ()):
                generate(items, made, generator, fields.get("generatorOptions", {}))
                self.check(items)
        for component in fields.get("components", ()):
            if isinstance(component, Source):
                raise Failed(WRONG_KIND.format(wanted="Component", path=component.path, kind="file"))
            self.apply(items, component, True)
        self.transform(items, fields)

    def add(self, items: list[Item], resource: Source | Kustomization) -> None:
        """Add the objects of a file or a base."""
        new: list[Item] = []
        if isinstance(resource, Kustomization):
            self.apply(new, resource, False)
        else:
            documents = documents_of(resource.path, resource.content.decode())
            new = [item_of(resource.path, obj) for obj in self.each(documents)]
        self.check(items + new)
        for item in new:
            if any(str(other) == str(item) for other in items):
                raise Failed(TWICE.format(item=item))
            items.append(item)

    def transform(self, items: list[Item], fields: Obj) -> None:
        """Apply the transformers."""
        self.patch(
            items, [*({"path": each} for each in fields.get("patchesStrategicMerge", ())), *fields.get("patches", ())]
        )
        labels = [*fields.get("labels", ()), {"pairs": fields.get("commonLabels", {}), "includeSelectors": True}]
        for item in items:
            if fields.get("namespace"):
                transformers.set_namespace(item, fields["namespace"])
            transformers.add_affixes(item, fields.get("namePrefix", ""), fields.get("nameSuffix", ""))
            for entry in self.each(labels):
                transformers.add_labels(item, entry)
            transformers.add_annotations(item, fields.get("commonAnnotations", {}))
        self.check(items)
        self.patch(items, fields.get("patchesJson6902", []))
        for entry in self.each(fields.get("replicas", ())):
            transformers.set_replicas(items, entry)
        for item in items:
            for entry in self.each(fields.get("images", ())):
                transformers.set_image(item, entry)
            update_references(item, items)
        self.check(items)

    def patch(self, items: list[Item], entries: list[Obj]) -> None:
        """Apply patches to their targets."""
        for entry in self.each(entries):
            path, documents = patches.patch_documents(entry)
            for patch in self.each(documents):
                if not (targets := patches.targets(items, entry, path, patch)):
                    self.unmatched(entry["target"], items)
                for item in targets:
                    patches.apply_patch(items, item, entry, path, patch)
                    self.check(items)


def order(item: Item) -> tuple[int, str, str, str, str]:
    """Sort as Kustomize does by default: objects come after those that they need."""
    rank = FIRST.index(item.kind) - len(FIRST) if item.kind in FIRST else (item.kind in LAST)
    group, _, version = item.api_version.rpartition("/")
    return rank, f"{group or '~G'}_{version}", item.kind, str(item.obj["metadata"].get("namespace", "~X")), item.name


def is_local(item: Item) -> bool:
    """Report whether an object is marked as input for Kustomize only."""
    return any(found.get(LOCAL_CONFIG, "false") != "false" for found in maps_at(item.obj, "metadata.annotations"))
