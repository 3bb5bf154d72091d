"""Finds where a container has a setting from: a variable, an argument, or a line of a ConfigMap or Secret."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.references.model import Field, Kind, State
from core.analysis.references.names import CONFIGMAPS, SECRETS
from core.analysis.references.table import references_of
from core.analysis.why.answer import Clause
from core.analysis.why.containers import ContainerReport
from core.analysis.why.mismatches import with_correction, with_field
from core.analysis.why.nginx_paths import SITES, TEMPLATES
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.lib.language import tr


class Origin(NamedTuple):
    """A field that a container reads.

    text      its whole value now; None if a Secret has it, or if it is not set
    variable, file   how the container gets it; neither is set for an argument
    line      of the file, or 0
    """

    field: Field
    text: str | None
    variable: str = ""
    file: str = ""
    line: int = 0

    @property
    def label(self) -> str:
        """What a sentence calls it."""
        if self.variable:
            return tr("the variable {name}", name=self.variable)
        if self.line:
            return tr("line {number} of {file}", number=self.line, file=self.file)
        return tr("the file {name}", name=self.file) if self.file else tr("the container's command")

    @property
    def is_stored(self) -> bool:
        """Whether it is in a ConfigMap or Secret, whose changes restart nothing."""
        return self.field.resource in (CONFIGMAPS, SECRETS)


def variables_of(view: View, pod: Subject, container: ContainerReport) -> dict[str, Origin]:
    """Return the variables that a container's spec sets."""
    found = {each.variable: each for each in _stored(view, pod, container, Kind.VARIABLE)}
    for index, entry in enumerate(container.spec.get("env") or ()):
        if not entry.get("valueFrom"):
            field = pod.field_at(*container.path, "env", index, "value")
            found[entry["name"]] = Origin(field, entry.get("value") or "", entry["name"])
    return found


def files_of(view: View, pod: Subject, container: ContainerReport) -> dict[str, Origin]:
    """Return the files that a container has from ConfigMaps and Secrets, by path."""
    return {each.file: each for each in _stored(view, pod, container, Kind.MOUNT)}


def _stored(view: View, pod: Subject, container: ContainerReport, kind: Kind) -> Iterator[Origin]:
    for reference in references_of(view, kind, sources=[pod.source], reads_nodes=False):
        is_own = reference.source.path[:3] == container.path and reference.state != State.BROKEN
        for key in (each._replace(value="") for each in reference.found[:1] if is_own and each.path):
            is_readable = key.resource == CONFIGMAPS and key.path[0] == "data"
            text = view.objects.get(*key.address)["data"][key.path[1]] if is_readable else None  # type: ignore[index]
            name = reference.source.value
            yield Origin(key, text, variable=name) if kind == Kind.VARIABLE else Origin(key, text, file=name)


def at_place(view: View, pod: Subject, container: ContainerReport, place: str) -> Origin | None:
    """Return the origin of a server's `place`, unless it is part of the image."""
    if place.startswith("$"):
        variables = variables_of(view, pod, container)
        return next((variables[each[1:]] for each in place.split(" ") if each[1:] in variables), None)
    file, _, line = place.rpartition(":")
    files = files_of(view, pod, container) if line.isdecimal() else {}
    found = files.get(file) or files.get(f"{TEMPLATES}{file.removeprefix(SITES)}.template")
    return found and found._replace(line=int(line))


def containing(view: View, pod: Subject, container: ContainerReport, pattern: re.Pattern[str]) -> list[Origin]:
    """Return the variables, arguments and files in which a pattern occurs."""
    found = [each for each in variables_of(view, pod, container).values() if pattern.search(each.text or "")]
    for part in ("command", "args"):
        words = enumerate(container.spec.get(part) or ())
        found += [Origin(pod.field_at(*container.path, part, i), word) for i, word in words if pattern.search(word)]
    for origin in files_of(view, pod, container).values():
        lines = (number for number, line in enumerate((origin.text or "").split("\n"), 1) if _has(line, pattern))
        found += [origin._replace(line=number) for number in list(lines)[:1]]
    return found


def _has(line: str, pattern: re.Pattern[str]) -> bool:
    return not line.lstrip().startswith("#") and pattern.search(line) is not None


def word_pattern(word: str) -> re.Pattern[str]:
    """Return a pattern for a whole host name, address or option."""
    return re.compile(rf"(?<![\w.-]){re.escape(word)}(?![\w-]|\.\w)", re.IGNORECASE)


def with_origin(view: View, clause: Clause, origin: Origin, advice: str, wanted: str = "", found: str = "") -> Clause:
    """Make an origin the field to edit."""
    if origin.is_stored:
        advice += " " + tr("Then restart the Pods, so that they read the change.")
        clause = clause._replace(cited=(*clause.cited, origin.field.address))
    return with_field(view, clause, origin.field, wanted, found, advice)


def with_replacement(clause: Clause, origin: Origin, pattern: re.Pattern[str], new: str) -> Clause:
    """Add the correction that replaces a pattern in an origin, if it occurs there."""
    if origin.text is None or not pattern.search(origin.text):
        return clause
    lines = origin.text.split("\n")
    for index in [origin.line - 1] if 0 < origin.line <= len(lines) else range(len(lines)):
        lines[index] = pattern.sub(lambda _: new, lines[index])
    text = "\n".join(lines)
    return clause if text == origin.text else with_correction(clause, origin.field, text)
