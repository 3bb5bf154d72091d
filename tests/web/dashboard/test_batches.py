"""What happened, as batches and sentences."""

from typing import Any

import pytest

from core.journal.events import Dropped, Intervened, RaftMessage, RequestAnswered
from core.journal.events.base import JournalEvent
from core.journal.reading import Entry, RawEntry
from core.kubernetes.apiserver.store.stored import Stored
from core.kubernetes.apiserver.store.watchcache import Event
from core.lib.kube.objects import Key, Obj
from core.lib.language import speaking
from core.models.fields import dump_json, load_json
from core.web.dashboard.feed.batches import BRIEF, FULL, Position, batch
from core.web.dashboard.feed.gists import gist
from core.web.dashboard.feed.lineage import Lineage
from core.web.dashboard.feed.telling import entry_fields, journal_of
from tests.support.journal.examples import EXAMPLES


def change(resource: str, obj: Obj, revision: int, kind: Any = "MODIFIED") -> Event:
    key = Key(obj["metadata"]["namespace"], obj["metadata"]["name"])
    return Event(kind, resource, key, Stored(b"", revision, obj), None, revision, "system:tester", 0, 100.4)


def changed(name: str, revision: int, node: str = "", kind: str = "MODIFIED") -> Event:
    obj = {
        "metadata": {"name": name, "namespace": "default"},
        "spec": {"nodeName": node, "containers": []},
        "status": {},
    }
    return change("pods", obj, revision, kind)


def made_of(changes: list[Event], *happenings: JournalEvent) -> dict[str, Any]:
    """The batch of these changes and of entries numbered from 1."""
    entries = [RawEntry.of(Entry(number, 1.0, happening)) for number, happening in enumerate(happenings, 1)]
    return batch(changes, entries, Position(99, len(entries)), Lineage())


def test_every_state_of_an_object_travels_in_order() -> None:
    made = made_of([changed("a", 1), changed("b", 2), changed("a", 3, "worker-1")])
    entry_fields = [(row[1], row[2]["node"], row[4]) for row in made["objects"]]
    assert entry_fields == [("default/a", "", 1), ("default/b", "", 2), ("default/a", "worker-1", 3)]
    assert made["counts"] == [(100, 3, 0)]


def test_of_a_flood_the_last_write_of_an_object_wins() -> None:
    made = made_of([changed(name, revision) for revision, name in enumerate("ab" * FULL.states, 1)])
    assert [(row[1], row[4]) for row in made["objects"]] == [
        ("default/a", 2 * FULL.states - 1),
        ("default/b", 2 * FULL.states),
    ]


def test_deleted_object_travels_as_null() -> None:
    made = made_of([changed("a", 2, kind="DELETED")])
    assert made["objects"] == [["pods", "default/a", None, "system:tester", 2]]


MESSAGE = RaftMessage("MsgApp", "etcd-0", "etcd-1", 1)


def test_what_a_flood_left_out_is_told_as_a_number() -> None:
    fault = Intervened("kill", "etcd-0")
    made = made_of([], *[MESSAGE] * (FULL.fine + 7), Dropped("raft.message", 10), fault)
    *_, killed, dropped = made["journal"]
    assert killed["say"] == "etcd-0 was killed"
    assert (dropped["k"], dropped["of"], dropped["count"]) == ("dropped", "raft.message", 17)
    assert len(made["journal"]) == FULL.fine + 2


def test_the_end_of_a_wait_is_told_in_the_thickest_flood() -> None:
    flood = [RequestAnswered("root", "create", "pods")] * (FULL.fine + 5)
    waits = RequestAnswered("root", "create", "pods", waits="etcd")
    answered = RequestAnswered("root", "create", "pods", of=4, waited=1.0)
    *_, one, other, dropped = made_of([], *flood, waits, answered)["journal"]
    assert (one["waits"], other["of"], dropped["count"]) == ("etcd", 4, 5)


POSITIONS = {
    "good": ("12.7", Position(12, 7)),
    "no dot": ("12", None),
    "empty": ("", None),
    "words": ("a.b", None),
    "negative": ("-1.2", None),
}


@pytest.mark.parametrize(("text", "position"), POSITIONS.values(), ids=POSITIONS)
def test_position_is_read_or_refused(text: str, position: Position | None) -> None:
    assert Position.parse(text) == position


GISTS = {
    "evicted": ("TaintManagerEviction", "Marking for deletion Pod default/web", "is being evicted"),
    "not evicted after all": (
        "TaintManagerEviction",
        "Cancelling deletion of Pod default/web",
        "eviction canceled",
    ),
    "stopped": ("Killing", "Stopping container nginx", "container stopping"),
    "killed for its probe": (
        "Killing",
        "Container nginx failed liveness probe, will be restarted",
        "container failed its liveness probe and is being stopped",
    ),
    "a node": ("NodeNotReady", "Node worker-1 status is now: NodeNotReady", "is not ready"),
    "a pod of such a node": ("NodeNotReady", "Node is not ready", "its node is not ready"),
    "known again after a restart": (
        "RegisteredNode",
        "Node worker-1 event: Registered Node worker-1 in Controller",
        "registered with the node controller",
    ),
    "pulls": ("Pulling", 'Pulling image "nginx:1.27"', "pulling image nginx:1.27"),
    "failed again": (
        "BackOff",
        "Back-off restarting failed container nginx in pod web_default(1)",
        "container nginx failed again: backing off before the next restart",
    ),
    "an image that does not come": ("BackOff", 'Back-off pulling image "x"', 'Back-off pulling image "x"'),
    "somebody's own Event": ("Started", "the backup started", "the backup started"),
    "no message": ("Odd", "", "Odd"),
    "a volume that comes": ("ProvisioningSucceeded", "Successfully provisioned volume pvc-1", "volume provisioned"),
    "a volume that another node has": (
        "FailedAttachVolume",
        'Multi-Attach error for volume "pvc-1" Volume is already used by pod(s) web',
        "cannot attach its volume: it is attached to another node",
    ),
    "a volume that does not come": (
        "FailedMount",
        "Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[data], failed to",
        "still waiting for volume data",
    ),
    "told by its own entry": ("Scheduled", "Successfully assigned default/web to worker-1", ""),
}


@pytest.mark.parametrize(("reason", "message", "words"), GISTS.values(), ids=GISTS)
def test_an_event_comes_to_what_its_message_says(reason: str, message: str, words: str) -> None:
    assert gist(reason, message) == words


def test_events_that_find_no_room_are_counted() -> None:
    def event(number: int) -> Event:
        meta = {"name": f"e{number}", "namespace": "default"}
        return change("events", {"metadata": meta, "reason": "Started", "message": "x"}, number, "ADDED")

    entry_fields = made_of([event(number) for number in range(FULL.events + 3)])["journal"]
    assert len(entry_fields) == FULL.events + 1
    assert entry_fields[-1]["say"] == "3 more Events; see the panels of their objects"


@pytest.mark.parametrize("code", ["en", "de"])
def test_stored_json_reaches_the_browser_as_its_typed_event_would(code: str) -> None:
    entries = [Entry(number, 1.5, event) for number, event in enumerate(EXAMPLES) if not isinstance(event, Dropped)]
    stored = [RawEntry(seq, time, type(event), load_json(dump_json(event.to_wire()))) for seq, time, event in entries]
    with speaking(code):
        passed_on = journal_of(stored, Lineage(), FULL.fine)
        assert passed_on == [entry_fields(entry, Lineage()) for entry in entries]
    assert [event["actor"] for event in passed_on] == [entry.event.who for entry in entries]


def test_brief_batch_has_the_newest_state_of_every_object_and_counts_what_it_leaves_out() -> None:
    changes = [changed(name, revision) for revision, name in enumerate("ab" * BRIEF.states, 1)]
    entries = [RawEntry.of(Entry(number, 1.0, MESSAGE)) for number in range(BRIEF.fine + 2)]
    made = batch(changes, entries, Position(99, 99), Lineage(), detail=BRIEF)
    assert [row[4] for row in made["objects"]] == [len(changes) - 1, len(changes)]
    assert (len(made["journal"]), made["journal"][-1]["count"]) == (BRIEF.fine + 1, 2)


def test_batch_leaves_no_parsed_version_in_the_watch_cache() -> None:
    pod = changed("a", 1, "worker-1")
    stored = Stored(dump_json(pod.object).encode(), 1)
    assert made_of([pod._replace(now=stored)]) == made_of([pod])
    assert stored.peek() is not stored.peek()
    assert stored.peek() == stored.object
    assert stored.peek() is stored.object


@pytest.mark.parametrize(
    ("kind", "actor", "before", "count"),
    [
        ("MODIFIED", "system:kube-scheduler", "", 1),
        ("MODIFIED", "system:kube-controller-manager", "worker-1", 0),
        ("MODIFIED", "system:node:worker-1", "worker-1", 0),
        ("ADDED", "system:node:worker-1", None, 1),
        ("DELETED", "system:kube-controller-manager", "worker-1", 0),
    ],
)
def test_only_the_change_that_gives_a_pod_its_node_is_a_binding(
    kind: str, actor: str, before: str | None, count: int
) -> None:
    then = None if before is None else changed("a", 1, before).now
    made = made_of([changed("a", 2, "worker-1", kind)._replace(actor=actor, then=then)])
    assert [event["k"] for event in made["journal"]] == ["bound"] * count
