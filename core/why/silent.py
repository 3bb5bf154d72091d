"""Component silent: a process that others wait for does not run, or cannot be heard."""

from core.language import marked, tr, trc
from core.models import State
from core.why.answer import Answer, Next, answer, fails
from core.why.deeds import deed
from core.why.members import absent
from core.why.silence import APISERVER, CUT, Silence, outage, silence_of
from core.why.subjects import MEMBER, Thing, part_at
from core.why.symptoms import SILENT, Symptom
from core.why.view import View

STORELESS = Symptom(marked("Why can it keep nothing?"), marked("{subject} can keep nothing"))
UNHEARD = Symptom(marked("Why is it not heard?"), marked("{subject} is not heard"))
HEALED = {
    State.STOPPED: marked("nothing by itself: it stays so until somebody restarts it"),
    State.PAUSED: marked("nothing by itself: it stays so until somebody resumes it"),
    CUT: marked("nothing by itself: it stays so until somebody joins the wire"),
}


def why(view: View, thing: Thing) -> Answer | None:
    """What is between it and the others, and whose doing that is."""
    if thing.kind == MEMBER:
        row = next(row for row in view.status["etcd"]["members"] if row["name"] == thing.address.partition("/")[2])
        found = tuple(absent(view, row))
        return answer(SILENT, *found) if found else None
    part = part_at(view, thing.address)
    silence = outage(view) if thing.kind == APISERVER else part and silence_of(view, part.target)
    if not silence:
        return None
    if silence.subject != thing.address:
        symptom = STORELESS if thing.kind == APISERVER else UNHEARD
        return answer(symptom, fails(silence.sentence, silence.subject), because=silence.subject)
    return answer(
        SILENT,
        fails(silence.sentence, thing.address, trc("a proof", "its state")),
        *deed(view, silence.target),
        then=mended(silence),
    )


def mended(silence: Silence) -> tuple[Next, ...]:
    """Here nothing of that heals by itself."""
    heals = HEALED.get(silence.state, marked("nothing by itself: it stays so until somebody heals it"))
    return (Next(tr(heals), None, silence.subject),)
