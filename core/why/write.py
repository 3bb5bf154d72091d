"""Write hanging: etcd confirms nothing, so whoever writes waits; and whoever reads, for that asks a majority too."""

from collections.abc import Iterator

from core.journal.events import RequestAnswered
from core.language import marked, tr, trc
from core.why.answer import Answer, Clause, Next, answer, fails, waits
from core.why.members import absent
from core.why.requests import each_once
from core.why.silence import APISERVER, Barrier, outage, panel_of
from core.why.subjects import ETCD, Thing
from core.why.symptoms import Symptom
from core.why.view import View

NO_QUORUM = Symptom(marked("Why can it write nothing?"), marked("{subject} can write nothing"))
NO_LEADER = Symptom(marked("Why can it write nothing yet?"), marked("{subject} can write nothing yet"))
LOOKED_AT = 20  # requests


def why(view: View, thing: Thing) -> Answer | None:
    """Which members are missing, whose doing that is, and who waits."""
    silence, etcd = outage(view), view.status["etcd"]
    if silence is None:
        return electing(view) if etcd["leader"] is None else None
    if silence.barrier == Barrier.APISERVER:
        return None  # `silent` says it of the process itself
    needed = tr(
        "A write counts once {needed} of {total} members hold it, and fewer answer each other",
        needed=etcd["needed"],
        total=etcd["total"],
    )
    missing = [clause for row in etcd["members"] for clause in absent(view, row)]
    return answer(
        NO_QUORUM,
        fails(needed, f"{ETCD}/", trc("a proof", "its members")),
        *missing,
        *hanging(view),
        then=Next(
            tr("writes go on when enough members answer each other again, and have elected a leader"), None, f"{ETCD}/"
        ),
    )


def electing(view: View) -> Answer:
    """Enough members are there, and none leads yet."""
    text = tr("Enough members answer each other, and they elect a leader just now")
    return answer(NO_LEADER, waits(text, f"{ETCD}/", trc("a proof", "its members")), *hanging(view))


def hanging(view: View) -> Iterator[Clause]:
    """The newest request that waits for the store."""
    for request in each_once(view.journal(RequestAnswered, most=LOOKED_AT)):
        event = request.event
        if event.waits:
            asks = {"actor": event.actor, "request": f"{event.verb} {event.resource}"}
            if event.patience:
                text = tr(
                    "{actor} waits for an answer to {request}, and gives up after {seconds:g} s",
                    seconds=event.patience,
                    **asks,
                )
            else:
                text = tr("{actor} waits for an answer to {request}", **asks)
            yield waits(text, panel_of(APISERVER), trc("a proof", "its requests"), view.now - request.age)
            return
