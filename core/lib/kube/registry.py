"""The resources of one cluster: the built-in ones, and those of its CustomResourceDefinitions.

A registry is derived from the stored definitions alone, so every process arrives at the same one, also for a time in the
past. A built-in resource is always found first, with one dictionary lookup.
"""

from collections.abc import Iterable
from functools import cached_property
from typing import Any

from core.lib.kube.customresources import CustomResource, has_condition, versions_of
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.resources import BY_KIND, BY_PATH, REGISTRY, SERVED, Resource


class Registry:
    """Immutable. It reuses the rows of `previous` whose definitions did not change, and with them their compiled schemas.

    custom   the served versions of all custom resources, ordered by name and then by preference
    """

    def __init__(self, definitions: Iterable[Obj] = (), previous: Registry | None = None) -> None:
        known = previous._versions if previous is not None else {}
        self._versions: dict[str, dict[str, CustomResource]] = {}
        for definition in sorted(definitions, key=lambda obj: obj["metadata"]["name"]):
            name = definition["metadata"]["name"]
            before = next(iter(known.get(name, {}).values()), None)
            is_same = before is not None and serving_state(before.definition) == serving_state(definition)
            if versions := known[name] if is_same else versions_of(definition):
                self._versions[name] = versions
        self.custom = tuple(row for rows in self._versions.values() for row in rows.values() if row.is_served)
        self._by_kind = {(row.api_version, row.kind): row for row in self.custom}

    def find(self, name: str, version: str = "") -> Resource | None:
        """Return the resource named `widgets.example.com` or `pods`.

        `version` selects a version of a custom resource. The default is its storage version if that is served, and
        otherwise its preferred version.
        """
        if (row := REGISTRY.get(name)) is not None:
            return row
        if not version:
            return self.by_name.get(name)
        custom = self._versions.get(name, {}).get(version)
        return custom if custom is not None and custom.is_served else None

    def find_by_path(self, group: str, version: str, plural: str) -> Resource | None:
        """Return the resource that is served at `/apis/group/version/plural`."""
        if (row := BY_PATH.get((group, version, plural))) is not None:
            return row
        row = self.find(f"{plural}.{group}", version)
        return row if isinstance(row, CustomResource) and row.group == group else None

    def find_by_kind(self, api_version: str, kind: str) -> Resource | None:
        """Return the resource of objects with this `apiVersion` and `kind`."""
        return BY_KIND.get((api_version, kind)) or self._by_kind.get((api_version, kind))

    def find_by_group_kind(self, group: str, kind: str) -> Resource | None:
        """Return the default version of a kind, as for the target of a HorizontalPodAutoscaler."""
        return next((row for row in self.by_name.values() if (row.group, row.kind) == (group, kind)), None)

    @cached_property
    def served(self) -> tuple[Resource, ...]:
        """Every version of every resource, as discovery lists them. The built-in ones come first."""
        return (*SERVED, *self.custom)

    @cached_property
    def by_name(self) -> dict[str, Resource]:
        """`REGISTRY`, followed by the default version of each custom resource."""
        found = dict(REGISTRY)
        for row in self.custom:
            if row.spec["storage"] or row.name not in found:
                found[row.name] = row
        return found

    @cached_property
    def by_group(self) -> dict[str, dict[str, list[Resource]]]:
        """Group → version → its served resources."""
        found: dict[str, dict[str, list[Resource]]] = {}
        for row in self.served:
            found.setdefault(row.group, {}).setdefault(row.version, []).append(row)
        return found


def serving_state(definition: Obj) -> tuple[Any, ...]:
    """Return the parts of a definition that decide how its objects are served."""
    return (
        definition["metadata"]["uid"],
        definition["metadata"].get("generation"),
        definition["spec"],
        (definition.get("status") or {}).get("acceptedNames"),
        has_condition(definition, "Established"),
        is_deleting(definition),
    )


BUILT_IN = Registry()
"""The registry of a cluster without CustomResourceDefinitions."""
