"""What there is to explain, as a question and as a statement; and those symptoms that several questions find."""

from collections.abc import Mapping
from typing import NamedTuple

from core.lib.language import marked, tr


class Symptom(NamedTuple):
    """Two `marked` messages, for no rule makes one of the other in every language.

    question    with which a chain begins: `Why is it Pending?`
    statement   where it is the reason of something else: `{subject} is Pending`
    values      of their other places
    """

    question: str
    statement: str
    values: Mapping[str, object] = {}

    def asked(self) -> str:
        """The question, for the reader."""
        return tr(self.question, **self.values)

    def statement_about(self, subject: str) -> str:
        """The statement, for the reader."""
        return tr(self.statement, subject=subject, **self.values)


NOT_READY = Symptom(marked("Why is it not ready?"), marked("{subject} is not ready"))
NOT_WORKING = Symptom(marked("Why is it not working?"), marked("{subject} is not working"))
NOT_RESPONDING = Symptom(marked("Why is it not responding?"), marked("{subject} is not responding"))
NOT_DELETED = Symptom(marked("Why has it not been deleted yet?"), marked("{subject} has not been deleted yet"))
UNREADABLE = Symptom(marked("Why is there no explanation?"), marked("{subject} cannot be read"))
STALE_STATUS = Symptom(marked("Why is its status stale?"), marked("{subject} has a stale status"))


def in_status(status: str) -> Symptom:
    """Of a pod, by the word that kubectl has for it: `CrashLoopBackOff`."""
    return Symptom(marked("Why is it {status}?"), marked("{subject} is {status}"), {"status": status})
