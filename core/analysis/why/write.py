"""Writes blocked: etcd has no quorum or no leader, or its messages are held, or its links or disks are slow."""

from collections.abc import Iterator, Mapping
from typing import Any

from core.analysis.why.answer import Answer, Clause, Next, answer, fails, waits
from core.analysis.why.availability import APISERVER, FailurePoint, outage, panel_of
from core.analysis.why.members import absent, impairments
from core.analysis.why.requests import each_once
from core.analysis.why.subjects import ETCD, Subject
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.journal.events import RequestAnswered
from core.lib.language import marked, tr, trc
from core.models import LOSS, ONE_WAY

NO_QUORUM = Symptom(marked("Why is it not accepting writes?"), marked("{subject} is not accepting writes"))
NO_LEADER = Symptom(marked("Why is it not accepting writes yet?"), marked("{subject} is not accepting writes yet"))
SLOW = Symptom(marked("Why are writes slow?"), marked("{subject} is slow to commit writes"))
LOOKED_AT = 20  # requests


def why(view: View, subject: Subject) -> Answer | None:
    """Which members are missing, whose doing that is, and who waits."""
    unavailability, etcd = outage(view), view.status["etcd"]
    slowdown = etcd.get("slowdown")
    shown = f"{ETCD}/", trc("a proof", "its members")
    if unavailability is None:
        if etcd.get("held"):
            text = tr("Raft messages are held, so no entry reaches a quorum by itself")
            then = Next(tr("a write is committed when you deliver its messages or release them all"), None, f"{ETCD}/")
            return answer(NO_LEADER, waits(text, *shown), *waiting_write(view), then=then)
        if etcd["leader"] is None:
            text = tr("Enough members can reach each other, and they are electing a leader")
            return answer(NO_LEADER, waits(text, *shown), *waiting_write(view))
        return slow(view, slowdown) if slowdown else None
    if unavailability.failure_point == FailurePoint.APISERVER:
        return None  # `silent` reports it for the process itself
    if slowdown:
        return too_slow(view)
    needed = tr(
        "A write needs a quorum of {needed} of the {total} members, and fewer than that can reach each other",
        needed=etcd["needed"],
        total=etcd["total"],
    )
    missing = [clause for row in etcd["members"] for clause in absent(view, row)]
    missing += impairments(view, kinds=(ONE_WAY, LOSS))
    text = tr(
        "writes and consistent reads resume once a quorum of members can reach each other and has elected a leader"
    )
    return answer(NO_QUORUM, fails(needed, *shown), *missing, *waiting_write(view), then=Next(text, None, f"{ETCD}/"))


def slow(view: View, slowdown: Mapping[str, Any]) -> Answer:
    """The fastest majority has a slow disk or an impaired link."""
    members = ", ".join(slowdown["members"])
    if slowdown["seconds"]:
        text = tr(
            "A quorum must store each write, and the fastest one ({members}) needs at least {seconds:g} s",
            members=members,
            seconds=slowdown["seconds"],
        )
    else:
        text = tr("A quorum must store each write, and messages between {members} can be lost or late", members=members)
    causes = impairments(view, among=slowdown["members"])
    return answer(SLOW, waits(text, f"{ETCD}/", trc("a proof", "its members")), *causes, *waiting_write(view))


def too_slow(view: View) -> Answer:
    """A majority is connected, but cannot keep a leader."""
    text = tr(
        "A leader steps down unless a quorum responds within its election timeout of 1 s, and no quorum is that fast"
    )
    missing = [clause for row in view.status["etcd"]["members"] for clause in absent(view, row)]
    then = Next(tr("writes resume once the links and disks of a quorum are fast enough"), None, f"{ETCD}/")
    first = fails(text, f"{ETCD}/", trc("a proof", "its members"))
    return answer(NO_QUORUM, first, *missing, *impairments(view), *waiting_write(view), then=then)


def waiting_write(view: View) -> Iterator[Clause]:
    """The newest request that waits for the store."""
    for request in each_once(view.journal(RequestAnswered, most=LOOKED_AT)):
        event = request.event
        if event.waits:
            asks = {"actor": event.actor, "request": f"{event.verb} {event.resource}"}
            if event.patience:
                text = tr(
                    "{actor} is waiting for a response to “{request}” and times out after {seconds:g} s",
                    seconds=event.patience,
                    **asks,
                )
            else:
                text = tr("{actor} is waiting for a response to “{request}”", **asks)
            yield waits(text, panel_of(APISERVER), trc("a proof", "its requests"), view.now - request.age)
            return
