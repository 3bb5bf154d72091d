"""Places the results of a proof at the parts of a draft, in the form that the draft stores. Pure.

A message quotes the author's texts and generated sentences, which `translate_noted` could not tell apart. The record
therefore has each message in every language.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from core.lib.language import ENGLISH, LANGUAGES, Phrase, language, speaking, translate_noted
from core.teaching.material.folders.folder import ExerciseFolder
from core.teaching.scripts.proof import Proof, Result, State, worst

type Record = dict[str, Any]


@dataclass(frozen=True, slots=True)
class PartProof:
    """The state of a step or a scene. `problems` say why it is not proven, and can have several lines each."""

    state: State
    problems: list[str]


@dataclass(frozen=True, slots=True)
class DraftProof:
    """`parts` has every part of the draft. `problems` belong to none of them. `state` is the worst of all."""

    is_current: bool
    parts: dict[str, PartProof]
    problems: list[str]
    state: State = State.NOT_PROVEN

    @property
    def has_failed(self) -> bool:
        """Whether an upload of these files would be refused."""
        return self.state is State.FAILED


def record_of(folder: ExerciseFolder, proof: Proof) -> Record:
    """Return what a draft stores of a proof of its files."""
    keys = [part.key for part in folder.parts]
    by_part: dict[str | None, list[Result]] = {key: [] for key in (*keys, None)}
    for result in proof.results:
        by_part[_key_of(result, folder, keys)].append(result)
    state = worst((each.state for each in proof.results), State.NOT_PROVEN)
    default = State.NOT_REACHED if state is State.FAILED else state  # a drill's ticket has no result of its own
    parts = {
        key: {"state": worst((each.state for each in by_part[key]), default), "problems": _translated(by_part[key])}
        for key in keys
    }
    return {"state": state, "parts": parts, "problems": _translated(by_part[None])}


def read_record(record: Record, keys: Sequence[str], *, is_current: bool) -> DraftProof:
    """Return a stored proof in the current language. A part that it does not know is not proven."""
    parts = {key: record.get("parts", {}).get(key, {}) for key in keys}
    return DraftProof(
        is_current,
        {key: PartProof(_state_of(part), _problems_of(part)) for key, part in parts.items()},
        _problems_of(record),
        _state_of(record),
    )


def _key_of(result: Result, folder: ExerciseFolder, keys: Sequence[str]) -> str | None:
    """The parts of a drill are not its steps."""
    if result.step is not None and result.step < len(keys) and folder.kind != "drill":
        return keys[result.step]
    key = folder.key_at(result.file, result.line) if result.file else None
    return key if key in keys else None


def _translated(results: Iterable[Result]) -> dict[str, list[str]]:
    messages = dict.fromkeys(message for result in results for message in result.messages)
    texts = {}
    for code in LANGUAGES if messages else ():
        with speaking(code):
            texts[code] = [
                each.translated() if isinstance(each, Phrase) else translate_noted(each) for each in messages
            ]
    return texts


def _state_of(record: Record) -> State:
    return State(record.get("state", State.NOT_PROVEN))


def _problems_of(record: Record) -> list[str]:
    problems = record.get("problems", {})
    return list(problems.get(language()) or problems.get(ENGLISH, ()))
