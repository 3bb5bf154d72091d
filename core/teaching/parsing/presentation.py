"""How the page arranges itself for a lab step: the panes, the diagram's level of detail, and what is highlighted."""

from dataclasses import dataclass, replace
from typing import Self

from core.lib.kube.page_addresses import parse_address
from core.lib.kube.resources import REGISTRY
from core.teaching.expressions.compiling import CUSTOM
from core.teaching.parsing.changed_objects import changed_objects
from core.teaching.parsing.fields import Fields
from core.web.dashboard.parts.names import parts_problem

LAYOUTS = ("diagram", "terminal", "editor", "ticket")
EDITORS = ("nano",)
LEVELS = ("overview", "components", "internals", "application", "objects", "traffic", "connections", "permissions")
OMISSIONS = (
    *("etcd-members", "etcd", "apiserver", "scheduler", "controllers"),
    *("node-components", "node-usage", "system-pods", "container-details"),
)
"""What the Cluster view can leave out. `static/js/layout/omitted.js` decides when it does, or `open-node.css`."""
CONTAINER_DETAILS = {"sandbox", "layers", "limits"}
SUBJECT_KINDS = (
    *("etcd", "member", "apiserver", "controllers", "controller", "scheduler", "node", "component"),
    *("pod", "container", "service", "claim", "volume", "object", "workloads", "services", "volumes"),
    *("storageclass", "autoscaler", "by-hand"),
)
"""The kinds of subject that the diagram draws at some level. `static/js/model/subjects.js` finds them there."""


@dataclass(frozen=True, slots=True)
class Presentation:
    """An empty `layout` or `level` leaves the choice to the page. `highlight` lists subjects such as `node/worker-1`."""

    layout: str = ""
    level: str = ""
    highlight: tuple[str, ...] = ()
    parts: tuple[str, ...] = ()
    focus: tuple[str, ...] = ()
    editor: str = ""
    edit_at: str = ""
    omit: tuple[str, ...] = ()
    reconciliation: str = ""
    browse: str = ""  # the address at which the Browser pane opens

    @classmethod
    def read(cls, fields: Fields) -> Self:
        """Read the fields of a step. Raises BadLab."""
        return cls(
            _choice(fields, "layout", LAYOUTS),
            _choice(fields, "level", LEVELS),
            _subjects(fields, "highlight"),
            _parts(fields),
            _subjects(fields, "focus"),
            _choice(fields, "editor", EDITORS),
            fields.take("edit_at", str, "").strip(),
            _omissions(fields),
            _reconciliation(fields),
            _browse(fields),
        )

    def with_defaults(self, lab: Self) -> Self:
        """Take each field that the step leaves empty from the fields in `lab.yaml`."""
        return type(self)(
            self.layout or lab.layout,
            self.level or lab.level,
            self.highlight or lab.highlight,
            self.parts or lab.parts,
            self.focus or lab.focus,
            self.editor or lab.editor,
            self.edit_at or lab.edit_at,
            self.omit or lab.omit,
            self.reconciliation or lab.reconciliation,
            self.browse or lab.browse,
        )

    @property
    def omitted(self) -> tuple[str, ...]:
        """Return the names in `omit`. The gauges stay if the step points at a field of a node, such as `#cpu`."""
        needs_usage = any(each.startswith("node/") and each.partition("#")[2] for each in self.highlight + self.focus)
        shown = {"none", "node-usage"} if needs_usage else {"none"}
        if any(CONTAINER_DETAILS & set(each.partition("#")[2].split("+")) for each in self.highlight):
            shown.add("container-details")
        return tuple(name for name in self.omit if name not in shown)

    def with_default_focus(self, text: str) -> Self:
        """Without a `focus`, use the highlights and the objects that the commands and manifests in `text` change."""
        if self.level == "traffic":  # the map also has to show what still works
            return self
        subjects = dict.fromkeys([*self.highlight, *changed_objects(text)])
        return replace(self, focus=self.focus or tuple(subjects))


def _choice(fields: Fields, name: str, choices: tuple[str, ...]) -> str:
    value = fields.take(name, str, "")
    if value and value not in choices:
        fields.report(f"{name!r} must be one of {', '.join(choices)}, not {value!r}", name)
    return value


def _subjects(fields: Fields, name: str) -> tuple[str, ...]:
    subjects = fields.texts(name, [])
    for subject in subjects:
        if problem := subject_problem(subject, is_focus=name == "focus"):
            fields.report(f"{name!r}: {problem}", name)
    return subjects


def _parts(fields: Fields) -> tuple[str, ...]:
    parts = fields.texts("parts", [])
    if problem := parts_problem(parts):
        fields.report(f"'parts': {problem}", "parts")
    return parts


def _omissions(fields: Fields) -> tuple[str, ...]:
    names = fields.texts("omit", [])
    unknown = [name for name in names if name not in OMISSIONS]
    if unknown and names != ("none",):
        fields.report(f"'omit' must be [none] or a list of {', '.join(OMISSIONS)}, not {unknown[0]!r}", "omit")
    return names


def names_reconciliation(text: str) -> bool:
    """Return whether a text names a loop and an object, as in `replicaset deployments/default/web`."""
    words = text.split()
    return len(words) == 2 and "/" in words[1]


def _reconciliation(fields: Fields) -> str:
    text = " ".join(fields.take("reconciliation", str, "").split())
    if text and not names_reconciliation(text):
        example = "replicaset deployments/default/web"
        fields.report(f"'reconciliation' needs a loop and an object, as in {example!r}", "reconciliation")
    return text


def address_problem(address: str) -> str:
    """Return why the Browser pane cannot load `address`, or an empty string."""
    return "" if parse_address(address) else f"{address!r} is not an address such as 'web' or 'shop.example.com/cart'"


def _browse(fields: Fields) -> str:
    address = fields.take("browse", str, "").strip()
    if address and (problem := address_problem(address)):
        fields.report(f"'browse': {problem}", "browse")
    return address


def subject_problem(subject: str, *, is_focus: bool = False) -> str:
    """Return why the diagram cannot highlight `subject`, or an empty string. A focus can be a packet or the registry."""
    kind, slash, path = subject.partition("/")
    kinds = (*SUBJECT_KINDS, "tunnel")  # a tunnel has no panel
    if kind not in kinds and not (is_focus and (kind == "packet" or subject == "registry/")):
        return f"{subject!r} has the unknown kind {kind!r}; use one of {', '.join(kinds)}"
    if not slash or subject.split() != [subject]:
        return f"{subject!r} must have a slash and no spaces, as in 'scheduler/' or 'node/worker-1'"
    resource = path.partition("/")[0]
    if kind == "object" and "*" not in resource and resource not in REGISTRY and not CUSTOM.fullmatch(resource):
        return (
            f"the diagram does not draw the resource {resource!r}; write its plural and group, as in 'deployments.apps'"
        )
    return ""
