"""Applies the filter for confidential values to the parts of a report, and to error messages."""

from collections.abc import Callable, Iterable
from dataclasses import asdict, dataclass, field, replace
from typing import Self, TypeVar, cast

import orjson

from core.analysis.readmodel.aliases import aliases_for
from core.analysis.resilience.results import Assumption, Experiment, Incident, Report, Row
from core.analysis.resilience.serialization import decoded
from core.lib.confidential import ConfidentialValues
from core.lib.confidential.names import words_of
from core.lib.kube.objects import Obj
from core.lib.kube.requests import ADMIN

T = TypeVar("T", bound=Row | Report | Experiment)

HIDDEN = "[redacted]"


@dataclass(frozen=True, slots=True)
class Redactor:
    """Writes `HIDDEN` in place of each value."""

    values: ConfidentialValues = field(default_factory=ConfidentialValues, repr=False)

    @classmethod
    def of(cls, objects: Iterable[Obj]) -> Self:
        """Collect the values of the Secrets among `objects`, which can be invalid."""
        return cls(ConfidentialValues.of(objects, words_of(ADMIN.name)))

    def __call__(self, text: str) -> str:
        """Return the text without the values."""
        return self.values.mask(text, mask=HIDDEN)

    def names(self, result: T) -> T:
        """Return a finished result with aliases for the values in the names of objects."""
        aliases = aliases_for(self.values.in_names)
        return rewritten(result, aliases.in_text) if aliases else result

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


def rewritten[T: Row | Report | Experiment](result: T, rewrite: Callable[[str], str]) -> T:
    """Return a result after a change to its JSON text."""
    return cast("T", decoded(orjson.loads(rewrite(orjson.dumps(asdict(result)).decode())), type(result)))
