"""What a proof finds. A proof yields notes, which a command prints and a page collects in a `Proof`. Pure."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum
from typing import NamedTuple, Self

from core.lib.language import Phrase, phrase

PLACE = re.compile(r"([^\s:]+)(?::(\d+))?: (.*)", re.DOTALL)
NOT_PROVEN = "not proven:"  # starts the text of such a note

OTHER_PROBLEM = phrase("The proof has found a problem: {problem}")
WITH_OUTPUT = phrase("{sentence} Its output is:\n{output}")
COMMAND_FAILED = phrase("The command `{command}` fails, or does not print what is expected.")
CONDITION_UNMET = phrase("The condition of `{command}` is never met.")


class State(StrEnum):
    """The state of a step, from the best to the worst. Only FAILED keeps an exercise from being installed."""

    PROVEN = "proven"
    NOT_REACHED = "not_reached"
    NOT_PROVEN = "not_proven"
    FAILED = "failed"


class Result(NamedTuple):
    """What a proof has found at a line of a file.

    step      the index of a lab's step or of a demo's scene; None in a drill, and for the exercise as a whole
    messages  for an author who does not see the files; each is a phrase or a `noted` sentence
    """

    state: State
    file: str = ""
    line: int = 1
    step: int | None = None
    messages: tuple[str, ...] = ()


class Note(NamedTuple):
    """A problem that a check has found, or a part of its transcript. `text` is for the command line, and can be empty."""

    text: str
    is_problem: bool = True
    result: Result | None = None

    @classmethod
    def failed(cls, text: str, *messages: str, step: int | None = None) -> Self:
        """Return a problem. It stands at the place with which `text` starts, as in `lesson.md:12: …`."""
        file, line, problem = split_place(text)
        messages = messages or (OTHER_PROBLEM.format(problem=problem),)
        return cls(text, True, Result(State.FAILED, file, line, step, messages))

    @classmethod
    def proven(cls, file: str, line: int, step: int | None = None) -> Self:
        """Return the note about a step that is solvable."""
        return cls("", False, Result(State.PROVEN, file, line, step))

    @classmethod
    def not_proven(cls, text: str, file: str, line: int, *messages: str, step: int | None = None) -> Self:
        """Return the note about something that the proof cannot play."""
        return cls(text, False, Result(State.NOT_PROVEN, file, line, step, messages))


@dataclass(frozen=True, slots=True)
class Proof:
    """The notes of one proof that have a result, in order."""

    notes: tuple[Note, ...]

    @classmethod
    def of(cls, notes: Iterable[Note]) -> Self:
        """Collect notes. Each problem gets a result, and a repeated note counts once."""
        complete = (Note.failed(note.text) if note.is_problem and not note.result else note for note in notes)
        return cls(tuple(dict.fromkeys(note for note in complete if note.result)))

    @property
    def results(self) -> list[Result]:
        """All results."""
        return [note.result for note in self.notes if note.result]

    def with_state(self, state: State) -> list[Note]:
        """Return the notes whose result has this state."""
        return [note for note in self.notes if note.result and note.result.state is state]


def worst(states: Iterable[State], default: State) -> State:
    """Return the state of a step that has several results, or `default` if it has none."""
    return max(states, key=list(State).index, default=default)


def split_place(text: str) -> tuple[str, int, str]:
    """Return the file, the line and the rest of a problem. The file is empty if the problem names none."""
    found = PLACE.fullmatch(text)
    if found is None or "." not in found[1]:
        return "", 1, text
    return found[1], int(found[2] or 1), found[3]


def command_message(problem: str) -> Phrase:
    """Reword the error of a script's command, which quotes the command and then its output."""
    first, *rest = split_place(problem)[2].split("\n    ")
    found = re.match(r"`(.*)` (exited with status|did not print|printed) ", first, re.DOTALL)
    if found is None:
        return OTHER_PROBLEM.format(problem=split_place(problem)[2])
    if found[1].startswith(("within ", "let ")):
        return CONDITION_UNMET.format(command=found[1])
    sentence = COMMAND_FAILED.format(command=found[1])
    output = "\n".join(line for line in rest if not line.startswith(("If you expect ", "An expected line ")))
    return WITH_OUTPUT.format(sentence=sentence, output=output) if output else sentence
