"""Keeps the values of Secrets out of reports and error messages. Pure."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from typing import Self

from core.analysis.resilience.results import Assumption, Incident
from core.lib.kube.masking import forms_of, masked, values_of
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ADMIN
from core.terminal.kubectl.cli.kustomize.items import all_maps, maps_at

HIDDEN = "[redacted]"
LENGTH_MIN = 3  # a shorter value cannot be told from the figures and words of a report


@dataclass(frozen=True, slots=True)
class Redactor:
    """Replaces each of `values` in a text, except inside the `public` names, in which anyone could fill the gap."""

    values: tuple[str, ...] = field(default=(), repr=False)
    public: tuple[str, ...] = (ADMIN.name,)

    @classmethod
    def of(cls, objects: Iterable[Obj]) -> Self:
        """Collect the values of the Secrets among `objects`, which can be invalid.

        A value that is also the name of an object, such as the user name `postgres`, stays: hiding it would reveal it.
        The same goes for ports, selectors and container names, without which a patch would not work.
        """
        values: set[str] = set()
        names: set[str] = set()
        public = {ADMIN.name}
        for obj in objects:
            if obj.get("kind") == "Secret":
                values.update(form for value in values_of(obj) for form in forms_of(value))
            else:
                name = str(obj["metadata"].get("name"))
                names.update((name, *name.split("-"), str(obj["metadata"].get("namespace", "default"))))
                names.update(map(str, _identifiers(obj)))
                public.update(_image_names(obj))
        hidden = (value for value in values - names if len(value) >= LENGTH_MIN)
        return cls(tuple(sorted(hidden)), tuple(sorted(public, reverse=True)))

    def __call__(self, text: str) -> str:
        """Return the text without the values."""
        return masked(text, self.values, HIDDEN, self.public)

    def notes(self, notes: Iterable[Assumption]) -> tuple[Assumption, ...]:
        """Return each distinct message without the values."""
        return tuple(replace(note, text=self(note.text)) for note in dict.fromkeys(notes))

    def incident(self, incident: Incident) -> Incident:
        """Return an incident without the values, which the logs of containers can contain."""
        return replace(
            incident,
            title=self(incident.title),
            advice=self(incident.advice),
            cause=self(incident.cause),
            explanation=tuple(map(self, incident.explanation)),
            timeline=tuple(replace(entry, text=self(entry.text)) for entry in incident.timeline),
            translations={
                code: {self(english): self(text) for english, text in texts.items()}
                for code, texts in incident.translations.items()
            },
        )


def _image_names(obj: Obj) -> Iterator[str]:
    for image in (str(each["image"]) for each in all_maps(obj) if "image" in each):
        name = image.removeprefix("docker.io/").removeprefix("library/")
        yield from (image, name, name.rsplit(":", 1)[0])


def _identifiers(obj: Obj) -> Iterator[object]:
    for labels in maps_at(obj, "spec.selector.matchLabels"):
        yield from (*labels, *labels.values())
        yield from (word for key in labels for word in re.split("[./]", str(key)))
    for path in ("spec.ports", "spec.template.spec.containers", "spec.template.spec.containers.ports"):
        for item in maps_at(obj, path):
            yield from (item[key] for key in ("name", "port", "targetPort", "containerPort") if key in item)
