"""Keeps the values of Secrets out of reports and error messages. Pure."""

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from os.path import commonprefix
from typing import Self
from urllib.parse import quote

from core.analysis.resilience.results import Assumption, Incident
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ADMIN
from core.terminal.kubectl.cli.kustomize.items import all_maps, maps_at

HIDDEN = "[redacted]"
LENGTH_MIN = 3  # a shorter value cannot be told from the figures and words of a report
WORD_MAX = 8  # a shorter value is replaced only where it is a whole word
PASSWORD = re.compile(
    r"""://[^\s:/@]*+:([^\s@/]++)@|(?i:pass|password|secret|token|key)["']?[ :=]++["']?([^\s"',;&]++)"""
)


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
                values.update(form for value in _values(obj) for form in _forms(value))
            else:
                name = str(obj["metadata"].get("name"))
                names.update((name, *name.split("-"), str(obj["metadata"].get("namespace", "default"))))
                names.update(map(str, _identifiers(obj)))
                public.update(_image_names(obj))
        hidden = (value for value in values - names if len(value) >= LENGTH_MIN)
        return cls(tuple(sorted(hidden, key=lambda value: (-len(value), value))), tuple(sorted(public, reverse=True)))

    def __call__(self, text: str) -> str:
        """Return the text without the values."""
        for value in self.values:
            names = "|".join(re.escape(name) for name in self.public if value in name and value != name)
            parts = re.split(f"({names})", text) if names else [text]
            text = "".join(part if index % 2 else _without(part, value) for index, part in enumerate(parts))
        return text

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


def _without(text: str, value: str) -> str:
    if len(value) >= WORD_MAX:
        return _without_beginning(text.replace(value, HIDDEN), value)
    return re.sub(rf"(?<![^\W_]){re.escape(value)}(?![^\W_])", HIDDEN, text) if value in text else text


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


def _without_beginning(text: str, value: str) -> str:
    """An explanation shortens a long log line, which can then end inside a value."""
    start = text.rfind(value[:WORD_MAX])
    if start < 0:
        return text
    rest = text[start + len(commonprefix([text[start:], value])) :]  # noqa: RUF071 (these are not paths)
    return text[:start] + HIDDEN + rest if rest.startswith(("…", "...", "”")) else text


def _values(secret: Obj) -> Iterator[str]:
    for name in ("data", "stringData"):
        content = secret.get(name) or {}
        for value in map(str, content.values() if isinstance(content, dict) else [content]):
            yield value
            if name == "data":
                with suppress(ValueError):
                    yield b64decode(value).decode()


def _forms(value: str) -> Iterator[str]:
    """A message can quote a value, encode it, or show only one line or the password in it."""
    encoded = value.encode(errors="replace")
    yield from (value.strip(), json.dumps(value)[1:-1], quote(encoded, safe=""), b64encode(encoded).decode())
    yield from (line for line in map(str.strip, value.splitlines()) if len(line) >= WORD_MAX)
    yield from map("".join, PASSWORD.findall(value))
