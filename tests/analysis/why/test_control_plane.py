"""The control plane: writes that hang, requests that were refused, processes that are silent, leaders that changed."""

from dataclasses import replace
from typing import Any

import pytest

from core.journal.events import Elected, Intervened, Line, RequestAnswered, Waited
from tests.support.analysis.why.asked import asked
from tests.support.web.dashboard.scene import member, past, scene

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
        (
            "Why is it not accepting writes? [fails] A write needs a quorum of 2 of the 3 members, and fewer than "
            "that can reach each other."
        ),
        "etcd-0 is stopped. [fails] etcd-0 was killed by ann, 30 s ago.",
        "etcd-1 is paused.",
        "etcd-2 cannot reach any other member.",
        "[waits] ann is waiting for a response to “create pods” and times out after 7 s.",
        "→ Writes and consistent reads resume once a quorum of members can reach each other and has elected a leader.",
    ):
        assert part in text
    assert worst == "fails"


@pytest.mark.parametrize(
    ("size", "reachable", "says"),
    [(5, 2, "etcd-0 can reach only 1 other member."), (7, 3, "etcd-0 can reach only 2 other members.")],
)
def test_member_of_a_minority_says_how_many_others_it_reaches(size: int, reachable: int, says: str) -> None:
    names = [f"etcd-{number}" for number in range(size)]
    running = [member(name, hears=names[:reachable]) for name in names[:reachable]]
    stopped = [member(name, state="stopped", hears=[]) for name in names[reachable:]]
    assert says in asked(scene(members=running + stopped), "etcd/")[0]


def test_write_waits_while_a_leader_is_elected() -> None:
    text, worst = asked(scene(members=[member(f"etcd-{number}") for number in range(3)]), "etcd/")
    assert "[waits] Enough members can reach each other, and they are electing a leader." in text
    assert worst == "waits"
    assert asked(scene(), "etcd/") == ("", "")


def test_member_that_does_not_count_says_why() -> None:
    text, _ = asked(
        scene(members=[member("etcd-0", "leader"), member("etcd-1"), member("etcd-2", state="stopped")]),
        "member/etcd-2",
    )
    assert text == "Why is it not responding? [fails] etcd-2 is stopped."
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
        f"Why was the request to create pods web rejected? [fails] The request was rejected at the "
        f"validating admission stage ({PLUGIN}): an admission "
        "plugin denied it. [fails] The response: exceeded quota: small.",
    ),
    "by a policy": (
        replace(
            REQUEST,
            code=422,
            refused="validating admission",
            message="no",
            stages=(
                Line("validating admission", "admitted", "PodSecurity baseline:latest"),
                Line("validating admission", "refused: no", "ValidatingAdmissionPolicy limit"),
            ),
        ),
        "ValidatingAdmissionPolicy limit rejected the request at the validating admission stage.",
    ),
    "by no role": (
        replace(REQUEST, code=403, refused="authorization", message="no"),
        "no RBAC role allows ann to do that.",
    ),
    "as a stranger": (
        replace(REQUEST, code=401, refused="authentication", message="no"),
        "the client could not be identified.",
    ),
    "as nonsense": (
        replace(REQUEST, code=400, refused="decode", message="no"),
        "the request body is not a valid object of this kind.",
    ),
    "by a field": (replace(REQUEST, code=422, refused="validation", message="no"), "a field has an invalid value."),
    "by what is there": (
        replace(REQUEST, code=409, refused="registry", message="no"),
        "it conflicts with the stored state.",
    ),
    "by the store": (replace(REQUEST, code=500, refused="etcd", message="no"), "etcd did not accept it."),
    "not at all": (replace(REQUEST, code=201), ""),
}


@pytest.mark.parametrize(("request_", "says"), REFUSALS.values(), ids=REFUSALS)
def test_refused_request_says_by_which_stage(request_: RequestAnswered, says: str) -> None:
    own = past(RequestAnswered("system:kube-scheduler", "get", "pods", refused="registry", message="no"), age=1)
    text, _ = asked(scene(journal=[own, past(request_, age=4)]), "apiserver/")
    assert says in text
    assert bool(says) == bool(text)
    assert (
        "→ The API server does not retry: the client gets the error and can send a corrected request." in text
    ) == bool(says)


SILENT: dict[str, tuple[dict[str, Any], str, str]] = {
    "stopped": (
        {"states": {"scheduler": "stopped"}},
        "scheduler/",
        "Why is it not responding? [fails] The scheduler has been stopped for 1 min. → This does not resolve on "
        "its own: restart it.",
    ),
    "paused": (
        {"states": {"kubelet/worker-1": "paused"}},
        "component/kubelet/worker-1",
        "This does not resolve on its own: resume it.",
    ),
    "with its machine": (
        {"states": {"node/worker-1": "stopped"}},
        "component/kube-proxy/worker-1",
        "Why is it not working? [fails] The machine worker-1 has been stopped",
    ),
    "without a store": (
        {"members": LOST},
        "apiserver/",
        "Why can it not store anything? [fails] The etcd cluster is without quorum",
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
        "Why is it the leader? [holds] It won the election 9 s ago, in term 2, with 2 of 3 votes: etcd-0, "
        "etcd-2. [holds] Of the members that could win, it reached its election timeout first: etcd-0 waited 1.0 "
        "s, etcd-2 would have waited 1.4 s. [holds] The previous leader was etcd-1, elected in term 1. [holds] "
        "etcd-1 was killed, 11 s ago. → It remains leader until a majority of members miss its heartbeats for an "
        "election timeout."
    )
    assert worst == "holds"


def test_first_leader_changed_nothing() -> None:
    first = Elected("etcd-0", 2, 3, ("etcd-0", "etcd-1"), (Waited("etcd-0", 1.0),))
    assert asked(scene(journal=[past(first, age=90)]), "member/etcd-0") == ("", "")
