"""The control plane: writes that hang, requests that were refused, processes that are silent, leaders that changed."""

from dataclasses import replace
from typing import Any

import pytest

from core.journal.events import Elected, Intervened, Line, RequestAnswered, Waited
from tests.dashboard.scene import member, past, scene
from tests.why.asked import asked

ALONE = ["etcd-2"]
LOST = [
    member("etcd-0", state="stopped", hears=[]),
    member("etcd-1", state="paused", hears=[]),
    member("etcd-2", hears=ALONE),
]
REQUEST = RequestAnswered("ann", "create", "pods", namespace="default", name="web", client="kubectl")
WAITS = replace(REQUEST, waits="etcd", patience=7.0)


def test_write_hangs_while_too_few_members_answer_each_other() -> None:
    journal = [past(Intervened("kill", "etcd-0", by="ann"), age=30), past(WAITS, age=2, seq=5)]
    text, worst = asked(scene(members=LOST, journal=journal), "etcd/")
    for part in (
        "Why can it write nothing? [fails] A write counts once 2 of 3 members hold it, and fewer answer each other.",
        "etcd-0 is stopped. [fails] etcd-0 was killed by ann, 30 s ago.",
        "etcd-1 is paused.",
        "etcd-2 hears nobody.",
        "[waits] ann waits for an answer to create pods, and gives up after 7 s.",
        "→ Writes go on when enough members answer each other again, and have elected a leader.",
    ):
        assert part in text
    assert worst == "fails"


def test_write_waits_while_a_leader_is_elected() -> None:
    text, worst = asked(scene(members=[member(f"etcd-{number}") for number in range(3)]), "etcd/")
    assert "[waits] Enough members answer each other, and they elect a leader just now." in text
    assert worst == "waits"
    assert asked(scene(), "etcd/") == ("", "")


def test_member_that_does_not_count_says_why() -> None:
    text, _ = asked(
        scene(members=[member("etcd-0", "leader"), member("etcd-1"), member("etcd-2", state="stopped")]),
        "member/etcd-2",
    )
    assert text == "Why is it silent? [fails] etcd-2 is stopped."
    assert asked(scene(), "member/etcd-2") == ("", "")


PLUGIN = "ResourceQuota"
REFUSALS = {
    "by admission": (
        replace(
            REQUEST,
            code=403,
            refused="validating admission",
            message="exceeded quota: small",
            stages=(Line("validating admission", "no", PLUGIN),),
        ),
        f"Why was it refused to create pods web? [fails] Stage validating admission refused it ({PLUGIN}): an admission "
        "plugin has something against it. [fails] It said: exceeded quota: small.",
    ),
    "by no role": (replace(REQUEST, code=403, refused="authorization", message="no"), "no role lets ann do that."),
    "as a stranger": (replace(REQUEST, code=401, refused="authentication", message="no"), "nobody knows who asked."),
    "as nonsense": (replace(REQUEST, code=400, refused="decode", message="no"), "what was sent is no such object."),
    "by a field": (replace(REQUEST, code=422, refused="validation", message="no"), "a field is not as it has to be."),
    "by what is there": (
        replace(REQUEST, code=409, refused="registry", message="no"),
        "it does not fit what is stored.",
    ),
    "by the store": (replace(REQUEST, code=500, refused="etcd", message="no"), "etcd did not take it."),
    "not at all": (replace(REQUEST, code=201), ""),
}


@pytest.mark.parametrize(("request_", "says"), REFUSALS.values(), ids=REFUSALS)
def test_refused_request_says_by_which_stage(request_: RequestAnswered, says: str) -> None:
    own = past(RequestAnswered("system:kube-scheduler", "get", "pods", refused="registry", message="no"), age=1)
    text, _ = asked(scene(journal=[own, past(request_, age=4)]), "apiserver/")
    assert says in text
    assert bool(says) == bool(text)
    assert ("→ Nothing by itself: whoever asked is told, and asks differently or leaves it." in text) == bool(says)


SILENT: dict[str, tuple[dict[str, Any], str, str]] = {
    "stopped": (
        {"states": {"scheduler": "stopped"}},
        "scheduler/",
        "Why is it silent? [fails] The scheduler has been stopped for 1 min. "
        "→ Nothing by itself: it stays so until somebody restarts it.",
    ),
    "paused": ({"states": {"kubelet/worker-1": "paused"}}, "component/kubelet/worker-1", "until somebody resumes it."),
    "with its machine": (
        {"states": {"node/worker-1": "stopped"}},
        "component/kube-proxy/worker-1",
        "Why is it not heard? [fails] The machine worker-1 has been stopped",
    ),
    "without a store": (
        {"members": LOST},
        "apiserver/",
        "Why can it keep nothing? [fails] The etcd group has been without a quorum",
    ),
    "at work": ({}, "controllers/", ""),
}


@pytest.mark.parametrize(("around", "address", "says"), SILENT.values(), ids=SILENT)
def test_silent_process_says_what_is_in_the_way(around: dict[str, Any], address: str, says: str) -> None:
    text, _ = asked(scene(**around), address)
    assert says in text
    assert bool(says) == bool(text)


def test_new_leader_says_who_led_before_and_who_ended_that() -> None:
    journal = [
        past(Elected("etcd-1", 1, 3, ("etcd-0", "etcd-1"), (Waited("etcd-1", 1.1),)), age=90),
        past(Intervened("kill", "etcd-1"), age=11),
        past(Elected("etcd-0", 2, 3, ("etcd-0", "etcd-2"), (Waited("etcd-0", 1.0), Waited("etcd-2", 1.4))), age=9),
    ]
    members = [member("etcd-0", "leader"), member("etcd-1", state="stopped"), member("etcd-2")]
    text, worst = asked(scene(members=members, journal=journal), "member/etcd-0")
    assert text == (
        "Why is it leader? [holds] It asked for votes in term 2 and got 2 of 3, 9 s ago: etcd-0, etcd-2. "
        "[holds] Of those that could win it asked first: etcd-0 waited 1.0 s, etcd-2 would have waited 1.4 s. "
        "[holds] etcd-1 led before, from term 1 on. [holds] etcd-1 was killed, 11 s ago. "
        "→ It leads until a majority has not heard it for an election's time-out."
    )
    assert worst == "holds"


def test_first_leader_changed_nothing() -> None:
    first = Elected("etcd-0", 2, 3, ("etcd-0", "etcd-1"), (Waited("etcd-0", 1.0),))
    assert asked(scene(journal=[past(first, age=90)]), "member/etcd-0") == ("", "")
