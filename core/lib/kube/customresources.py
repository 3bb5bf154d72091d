"""The resources that a CustomResourceDefinition defines: one `CustomResource` for each of its versions.

All versions have the name of the definition (`widgets.example.com`) and serve the same objects.
Reference: apiextensions-apiserver `pkg/apiserver/customresource_handler.go`.
"""

import re
from dataclasses import dataclass, field
from functools import cached_property

from core.lib.kube.objects import Obj, is_deleting, revision_of
from core.lib.kube.resources import REGISTRY, Resource

VERBS = ("delete", "deletecollection", "get", "list", "patch", "create", "update", "watch")
TERMINATING_VERBS = ("delete", "deletecollection", "get", "list", "watch")
"""Both in the order of discovery."""

VERSION = re.compile(r"v([0-9]{1,18})(?:(beta|alpha)([0-9]{1,18}))?")
STABILITY = {None: 0, "beta": 1, "alpha": 2}


@dataclass(frozen=True, eq=False, kw_only=True)
class CustomResource(Resource):
    """One version of a custom resource. A registry keeps the instance until the definition changes.

    definition   the CustomResourceDefinition
    spec         this version's entry in its `spec.versions`
    versions     all versions of the definition by name, including those that are not served
    """

    definition: Obj = field(repr=False)
    spec: Obj = field(repr=False)
    versions: dict[str, CustomResource] = field(repr=False)

    @cached_property
    def singular(self) -> str:
        """The accepted singular name."""
        return str(self.definition["status"]["acceptedNames"].get("singular", ""))

    @cached_property
    def list_kind(self) -> str:
        """The accepted kind of a list."""
        return str(self.definition["status"]["acceptedNames"].get("listKind") or f"{self.kind}List")

    @cached_property
    def schema(self) -> Obj:
        """The version's `openAPIV3Schema`."""
        return (self.spec.get("schema") or {}).get("openAPIV3Schema") or {}

    @cached_property
    def scale(self) -> Obj:
        """The paths of the scale subresource; empty if the version has none."""
        return (self.spec.get("subresources") or {}).get("scale") or {}

    @cached_property
    def storage_version(self) -> CustomResource:
        """The version in which objects are written."""
        return next(row for row in self.versions.values() if row.spec["storage"])

    @cached_property
    def revision(self) -> int:
        """Every object that was written after this revision was written under this definition."""
        return revision_of(self.definition)

    @property
    def is_served(self) -> bool:
        """Whether the API has a path for this version."""
        return bool(self.spec["served"])

    @property
    def is_terminating(self) -> bool:
        """Whether the definition is being deleted."""
        return is_deleting(self.definition)

    @cached_property
    def deprecation_warning(self) -> str:
        """The warning for every request to this version; empty unless it is deprecated."""
        if not self.spec.get("deprecated"):
            return ""
        if "deprecationWarning" in self.spec:
            return str(self.spec["deprecationWarning"])
        warning = f"{self.api_version} {self.kind} is deprecated"
        for row in self.versions.values():
            if row.is_served and not row.spec.get("deprecated") and priority(row.version) < priority(self.version):
                return f"{warning}; use {row.api_version} {self.kind}"
        return warning


def versions_of(definition: Obj) -> dict[str, CustomResource]:
    """Return the versions of a definition, most preferred first. Empty unless the API server serves the definition."""
    if not has_condition(definition, "Established") or is_shadowed(definition):
        return {}
    spec, names = definition["spec"], definition["status"]["acceptedNames"]
    versions: dict[str, CustomResource] = {}
    for entry in sorted(spec["versions"], key=lambda entry: priority(entry["name"])):
        subresources = entry.get("subresources") or {}
        versions[entry["name"]] = CustomResource(
            spec["group"],
            entry["name"],
            names["kind"],
            spec["names"]["plural"],
            spec["scope"] == "Namespaced",
            tuple(names.get("shortNames") or ()),
            tuple(names.get("categories") or ()),
            tuple(name for name in ("status", "scale") if name in subresources),
            VERBS,
            storage=f"{spec['group']}/{spec['names']['plural']}",
            definition=definition,
            spec=entry,
            versions=versions,
        )
    return versions


def is_shadowed(definition: Obj) -> bool:
    """Return whether a built-in resource has the definition's name. The definition then has no effect."""
    return definition["metadata"]["name"] in REGISTRY


def has_condition(definition: Obj, kind: str) -> bool:
    """Return whether a condition of the definition is true."""
    conditions = (definition.get("status") or {}).get("conditions") or ()
    return any(entry.get("type") == kind and entry.get("status") == "True" for entry in conditions)


def priority(version: str) -> tuple[int, int, int, str]:
    """Return a sort key that puts the preferred version first: v2, v1, v1beta2, v1beta1, v1alpha1, then other names."""
    found = VERSION.fullmatch(version)
    if found is None:
        return len(STABILITY), 0, 0, version
    return STABILITY[found[2]], -int(found[1]), -int(found[3] or 0), ""


def has_conversion_webhook(definition: Obj) -> bool:
    """Return whether a webhook converts between the versions of a definition."""
    return bool(definition["spec"].get("conversion", {}).get("strategy") == "Webhook")
