"""The workers, as tables: facts in, words out."""

import time
from dataclasses import replace

import pytest
from django.test import Client

from core.models import RoleState
from core.web.dashboard.inspect.workers import facts, words
from core.web.dashboard.inspect.workers.facts import Crew, Driver
from core.web.dashboard.inspect.workers.panel import figures, process, queues, worker_row
from tests.support.web.dashboard.inspect.workers import AT_WORK, CREW, POST
from tests.support.world import World

GONE = replace(AT_WORK, is_running=False)

WORKERS = {
    "runs": (AT_WORK, "worker@h1:7"),
    "gone": (GONE, "process 7 has exited"),
    "stepped": (replace(AT_WORK, post=replace(POST, host="stepper", pid=None), is_running=None), "stepped manually"),
    "never driven": (replace(AT_WORK, post=replace(POST, host="", pid=None), is_running=None), "no worker yet"),
    "elsewhere": (replace(AT_WORK, is_running=None), "worker@h1:7 (on h1, not visible from "),
}


@pytest.mark.parametrize(("driver", "says"), WORKERS.values(), ids=WORKERS)
def test_worker(driver: Driver, says: str) -> None:
    assert words.worker(driver).startswith(says)


DUE = {
    None: "when something changes",
    float("inf"): "when the cluster resumes",
    0.0: "now",
    0.9: "now",
    3.2: "in 3 s",
    4000: "in 1 h 6 min",
}


@pytest.mark.parametrize(("due", "says"), DUE.items())
def test_due(due: float | None, says: str) -> None:
    assert words.due(due) == says


WHYS = {
    "at work": (CREW, "One Celery worker runs this cluster.", False),
    "paused": (replace(CREW, is_paused=True), "Why are they idle? The cluster is paused.", False),
    "gone": (replace(CREW, drivers=(GONE,)), "No worker is running it: process 7 has exited.", True),
    "gone elsewhere": (
        replace(CREW, drivers=(replace(GONE, is_own=False),)),
        "One Celery worker runs this cluster.",
        False,
    ),
    "no broker": (
        replace(CREW, broker=None, drivers=(GONE,)),
        "Redis is not responding, so the workers get no wake-ups.",
        True,
    ),
}


@pytest.mark.parametrize(("crew", "says", "is_wrong"), WHYS.values(), ids=WHYS)
def test_crew_says_why_nothing_moves(crew: Crew, says: str, is_wrong: bool) -> None:
    assert says in words.why(crew).text
    assert words.why(crew).is_wrong is is_wrong


def test_queue_says_what_waits_and_whose_it_is() -> None:
    assert queues(CREW) == [
        ("nodes", "0 clusters waiting", ""),
        ("nodes.h1", "2 clusters waiting", "serves this cluster, woken just now"),
    ]
    assert queues(replace(CREW, broker=None)) == []


def test_only_what_is_seen_to_run_can_be_killed() -> None:
    rows = {name: process(CREW, name) for name in words.PROCESSES}
    assert {name: command for name, _, command, _ in rows.values()} == {
        "worker": "kill -9 7",
        "web": "kill -9 13",
        "beat": "kill -9 12",
        "redis": "kill -9 5",
    }
    assert "The supervisor restarts it after 0.2 s, or after up to 5 s if it keeps crashing." in rows["beat"][3]
    assert "No supervisor manages this process, so you must restart it yourself." in rows["worker"][3]
    assert "Its clusters stop until a worker loads them from the database." in rows["worker"][3]
    assert process(replace(CREW, pids={}), "worker")[2:] == ("", "")


PROCESSES = {
    "worker": "a Celery worker that runs the control plane and the nodes of its clusters",
    "web": "a process that serves the dashboard (Daphne) and the Kubernetes API (Uvicorn)",
    "beat": "Celery beat: schedules a sweep for pending work every 3 s",
    "redis": "the Celery broker, worker wake-ups and the Channels layer",
}


@pytest.mark.parametrize(("name", "what"), PROCESSES.items())
def test_process_says_what_it_is(name: str, what: str) -> None:
    assert process(CREW, name)[:2] == (name, what)


def test_worker_and_broker_in_numbers() -> None:
    assert worker_row(AT_WORK)[2:] == ("worker@h1:7", False, 2, "1 min 30 s ago", "1 s ago", "in 3 s")
    assert worker_row(replace(AT_WORK, since=None, driven=None))[5:7] == ("not recorded", "never")
    assert figures(CREW) == (("Redis", "6.2.9, up for 1 min"), ("last sweep", "4 s ago"))
    assert figures(replace(CREW, swept=None))[1] == ("last sweep", "none recorded")
    assert figures(replace(CREW, broker=None)) == (("Redis", "not responding"),)


@pytest.mark.django_db(transaction=True)
class TestOfACluster:
    def test_the_cluster_itself_comes_first(self) -> None:
        World("other")
        found = facts.drivers(World("lab").cluster, 0.0)
        assert [one.is_own for one in found] == [True, False]

    def test_panel_and_text_twin_answer_whatever_the_rows_say(self, client: Client) -> None:
        world = World("lab")
        for owner in ("", "h:1:2", "stepper:1", "a:b:c:d:e", "<b>:7:1"):
            RoleState.objects.filter(cluster=world.cluster).update(
                owner=owner, due_at=1e300, driven_at=-1e300, claimed_at=time.time()
            )
            for path in ("inspect/workers/", "text/"):
                answer = client.get(f"/clusters/lab/{path}")
                assert answer.status_code == 200
                assert "<b>:7" not in answer.content.decode()
