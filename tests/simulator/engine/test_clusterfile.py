"""A cluster as a file: what was written is read again, and whatever is wrong with a file is said, not done."""

import gzip
import io
import json
import random
import zlib
from contextlib import suppress
from itertools import islice
from pathlib import Path

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from core.journal.events import CallTyped
from core.lib.kube.errors import ApiError
from core.lib.kube.failed_calls import FailedCall
from core.models import ApiToken, ChaosExperiment, Cluster, Prediction, Revision, TimedFault
from core.simulator.engine.history.clusterfile import BadFile, Header, examine, read, read_header, write
from core.simulator.engine.history.clusterfile.layout import OF_THE_CLUSTER, PARTS, VERSION, fields_of
from core.simulator.engine.history.forks import pack, unpack
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.engine.lifecycle.status import cluster_status
from core.simulator.engine.lifecycle.upgrade_nodes import upgrade_nodes
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.faults import act
from tests.support.builders import make_pod
from tests.support.kubernetes.controllers.workloads.autoscalers import make_hpa
from tests.support.machine import ROOT
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)


@played_once
def troubled():
    """With something in every part: a fault, a pod that runs, one that cannot, and a member that is down."""
    world = World(workers=2)
    world.create("pods", make_pod("web").obj())
    world.create("pods", make_pod("odd").asks(cpu="1000").obj())
    world.run(30)
    act(world.cluster, "kill", "etcd-2", now=world.clock.now)
    act(world.cluster, "partition", "node/worker-2", "apiserver", now=world.clock.now)
    world.run(2)
    return world


@pytest.fixture
def world():
    world = troubled()
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True)
    return world


@pytest.fixture
def lines(world):
    """The file's lines as values, to be damaged."""
    return [json.loads(line) for line in gzip.decompress(pack(world.cluster)).splitlines()]


def packed(lines):
    return io.BytesIO(gzip.compress(b"".join(json.dumps(line).encode() + b"\n" for line in lines), 1))


def plain(found):
    """The values of each part by column, without the numbers that a database gives."""
    return {
        model: [{name: spelled(value) for name, value in row.items() if name in fields_of(model)} for row in table]
        for model, table in found.parts.items()
    }


def spelled(value):
    """PostgreSQL has spaces in its JSON."""
    return json.loads(value) if str(value)[:1] in ("{", "[") else value


def test_header_alone_agrees_with_the_whole_file(lines):
    header, whole = read(packed(lines))
    alone, state = read_header(packed(lines[:1]))
    assert (alone, state.time, state.parts) == (header, whole.time, {})
    assert state.cluster.with_values(created_at=None) == whole.cluster.with_values(created_at=None)


@pytest.mark.quick
def test_every_part_of_a_cluster_is_in_the_file():
    assert set(PARTS.values()) == set(checkpoint.PARTS) - {ChaosExperiment, Prediction, TimedFault}
    kept_by_reset = {"revision", "compacted", "journal_seq"}
    assert set(OF_THE_CLUSTER) - kept_by_reset == set(checkpoint.RESTORED_COLUMNS) - {"signing_key"}


def test_what_was_written_is_read_again(world):
    found = checkpoint.take(world.cluster, without=frozenset({ChaosExperiment, Prediction, TimedFault}))
    header, again = read(io.BytesIO(write(found, Header("test", "because"))))
    assert header == Header("test", "because")
    assert again.time == found.time
    assert plain(again) == plain(found)
    examine(again)


def test_a_file_may_hold_a_new_object_that_was_never_committed():
    world = World()
    status = cluster_status(world.cluster)["etcd"]
    for follower in {member["name"] for member in status["members"]} - {status["leader"]}:
        act(world.cluster, "kill", follower, now=world.clock.now)
    with pytest.raises(ApiError):
        world.create("pods", make_pod("lost").obj())
    found = checkpoint.take(world.cluster)
    assert any(row["key"].endswith("/lost") and row["revision"] is None for row in found.parts[Revision])
    examine(found)


def test_a_file_holds_the_raft_messages_in_flight_unless_they_are_invalid():
    world = World(workers=1)
    act(world.cluster, "hold", "etcd", now=world.clock.now)
    with pytest.raises(ApiError):
        world.create("pods", make_pod("held").obj())
    copy = unpack(io.BytesIO(pack(world.cluster)), "other")
    messages = cluster_status(copy)["etcd"]["in_flight"]
    assert [message["type"] for message in messages] == ["MsgApp", "MsgApp"]
    receiver = copy.members.get(name=messages[0]["to"])
    receiver.memory["inbox"][0][-9] = [[1, 10**6, 10**6]]  # entries that leave a gap
    receiver.save()
    with pytest.raises(BadFile, match="the messages in flight to the member are invalid"):
        examine(checkpoint.take(copy))


def test_what_the_program_itself_wrote_is_never_refused():
    world = World(workers=3)
    for example in sorted({path.resolve() for path in (ROOT / "docs" / "examples").glob("*.yaml")}):  # one is a link
        world.apply(example)
    world.create("horizontalpodautoscalers.autoscaling", make_hpa("new"))  # whose metrics are null at first
    world.run(40)
    act(world.cluster, "kill", "node/worker-1", now=world.clock.now)
    world.run(400)
    examine(read(io.BytesIO(pack(world.cluster)))[1])


def test_a_file_is_a_cluster_that_goes_on(world):
    copy = unpack(io.BytesIO(pack(world.cluster)), "other")
    world.clock.time = copy.clock_base
    driver = Driver(Host(copy.pk, world.clock, "other"))
    driver.host.server.cache.catch_up()
    web = driver.host.server.cache.get("pods", "default", "web")
    driver.drive(until=world.now + 60)
    after = driver.host.server.cache.get("pods", "default", "web")
    assert after["status"]["containerStatuses"] == web["status"]["containerStatuses"]


def test_files_of_this_version_can_still_be_opened(request, rewrite):
    """When this fails, rows hold something else than they did: raise VERSION, and write the file anew with --rewrite."""
    path = Path(__file__).with_name(f"version-{VERSION}.cvz")
    if rewrite:
        path.write_bytes(pack(request.getfixturevalue("world").cluster))
    with path.open("rb") as file:
        examine(read(file)[1])


@pytest.mark.parametrize("version", range(1, VERSION))
def test_files_of_earlier_versions_can_still_be_opened(version):
    with Path(__file__).with_name(f"version-{version}.cvz").open("rb") as file:
        examine(upgrade_nodes(read(file)[1]))


def test_a_file_has_every_field(lines):
    assert set(lines[0]["cluster"]) == set(OF_THE_CLUSTER)
    fields = {line["part"]: line["fields"] for line in lines[1:] if isinstance(line, dict)}
    assert fields == {name: list(fields_of(model)) for name, model in PARTS.items()}


@pytest.mark.parametrize("leniencies", ["job-selector,no-such-name", None])
def test_the_leniencies_of_an_earlier_file_are_discarded(lines, leniencies):
    lines[0]["version"] = 4
    lines[0]["cluster"]["leniencies"] = leniencies
    assert read_header(packed(lines))[0].name == "test"
    assert b"leniencies" not in gzip.decompress(pack(unpack(packed(lines), "other")))


def test_what_opens_a_cluster_is_made_anew(world):
    Cluster.objects.filter(pk=world.cluster.pk).update(signing_key="PRIVATE KEY")
    file = pack(world.cluster)
    assert b"PRIVATE KEY" not in gzip.decompress(file)
    copy = unpack(io.BytesIO(file), "other")
    assert copy.signing_key == ""
    assert ApiToken.objects.filter(cluster=copy).count() == 1


def test_nothing_is_left_of_a_file_that_contradicts_itself(lines):
    at = next(
        number for number, line in enumerate(lines) if isinstance(line, dict) and line.get("part") == "components"
    )
    lines[at]["rows"] += 1
    lines.insert(at + 1, lines[at + 1])
    with pytest.raises(BadFile, match="two rows have the same"):
        unpack(packed(lines), "other")
    assert Cluster.names() == ["test"]


def header(**changed):
    def damage(lines):
        lines[0] |= changed

    return damage


def in_part(name, change):
    """Change the line before a part, and its first row: `change(opening, row)`."""

    def damage(lines):
        at = next(number for number, line in enumerate(lines) if isinstance(line, dict) and line.get("part") == name)
        change(lines[at], lines[at + 1])

    return damage


def value(part, field, new):
    def change(opening, row):
        row[opening["fields"].index(field)] = new

    return in_part(part, change)


def deep(levels):
    found = {}
    for _ in range(levels):
        found = {"a": found}
    return found


DAMAGES = {
    "another format": (header(format="tar"), "this is not a cluster-viz cluster file"),
    "a newer version": (header(version=99), "the file has format version 99"),
    "an unknown field of the cluster": (lambda lines: lines[0]["cluster"].update(owner=1), "unknown field 'owner'"),
    "a removed field": (lambda lines: lines[0]["cluster"].update(leniencies=""), "unknown field 'leniencies'"),
    "a clock that races": (lambda lines: lines[0]["cluster"].update(speed=1e9), "the clock speed 1e"),
    "an unknown part": (
        in_part("faults", lambda opening, row: opening.update(part="tokens")),
        "unknown section 'tokens'",
    ),
    "an unknown column": (in_part("members", lambda opening, row: opening["fields"].append("x")), "unknown field 'x'"),
    "a missing column": (in_part("members", lambda opening, row: opening["fields"].remove("name")), "name is missing"),
    "more rows than told": (
        in_part("members", lambda opening, row: opening.update(rows=1)),
        "expected the start of a section",
    ),
    "a text for a number": (value("members", "term", "1"), "term must be an integer"),
    "a number too large": (value("members", "node_id", 2**40), "node_id must be an integer from 0 to 2147483647"),
    "a state that there is not": (value("components", "state", "asleep"), "state must be one of: running"),
    "a log with a gap": (value("members", "runs", [[1, 5, 9]]), "its log has gaps"),
    "a member's odd memory": (value("members", "memory", {"role": "king"}), "is invalid"),
    "a component of no kind": (value("components", "kind", "toaster"), "unknown control plane component"),
    "an object under another's key": (value("objects", "key", "/registry/pods/a/b"), "is not the key of"),
    "an object of no kind": (value("objects", "resource", "toasters"), "'toasters' is not a stored resource"),
    "an object that is none": (value("objects", "value", "text"), "value must be an object"),
    "an object of another kind": (value("objects", "value", {"kind": "Toaster", "metadata": {}}), "is not of kind "),
    "an object that nests deep": (value("objects", "value", deep(100)), "depth"),
    "JSON that nests for ever": (value("objects", "value", deep(600)), "is nested too deeply"),
    "a revision to come": (value("objects", "revision", 10**9), "which does not exist"),
    "a happening of no kind": (value("journal", "kind", "party"), "unknown kind"),
    "a happening told wrongly": (
        value("journal", "data", {"member": 7, "role": 1, "term": ""}),
        "the record is invalid",
    ),
    "a container of nowhere": (value("containers", "node", "moon"), "node 'moon' does not exist"),
    "a container that is none": (value("containers", "data", {}), "the record is invalid"),
    "the end of the file": (lambda lines: lines.pop(), "truncated"),
    "history without the present": (
        in_part("revisions", lambda opening, row: row.__setitem__(opening["fields"].index("revision"), None)),
        "a change must have a key|is missing",
    ),
}


@pytest.mark.parametrize(("damage", "said"), DAMAGES.values(), ids=DAMAGES)
def test_damage_is_told_in_one_sentence(lines, damage, said):
    damage(lines)
    with pytest.raises(BadFile, match=said) as error:
        unpack(packed(lines), "other")
    assert "\n" not in str(error.value)
    assert Cluster.names() == ["test"]


def test_a_bomb_is_not_unpacked():
    file = gzip.compress(bytes(64 * 1024 * 1024))
    with pytest.raises(BadFile, match="line 1 is too long"):
        read(io.BytesIO(file))


@pytest.mark.parametrize(
    "file", [b"", b"\n", b"PK\3\4", gzip.compress(b"", mtime=0), gzip.compress(b"[]\n", mtime=0), b"\x1f\x8b\x08"]
)
def test_what_is_no_cluster_is_not_taken_for_one(file):
    with pytest.raises(BadFile):
        read(io.BytesIO(file))


def test_a_small_file_with_a_wrong_checksum_is_called_damaged():
    file = bytearray(gzip.compress(b"{}\n"))
    file[-8] ^= 1
    with pytest.raises(BadFile, match="damaged"):
        read(io.BytesIO(file))


def corrupted(whole):
    """Yield copies with one bit flipped, except the one in 3,000 that still decompresses to the same content."""
    content, draw = gzip.decompress(whole), random.Random(7)
    while True:
        file = bytearray(whole)
        file[draw.randrange(10, len(file))] ^= 1 << draw.randrange(8)
        with suppress(OSError, EOFError, zlib.error):
            if gzip.decompress(file) == content:
                continue
        yield file


def test_bytes_that_changed_on_the_way_are_noticed(world):
    whole = pack(world.cluster)
    for file in islice(corrupted(whole), 60):
        with pytest.raises(BadFile):
            read(io.BytesIO(file))
    for length in (1, 9, len(whole) // 2, len(whole) - 1):
        with pytest.raises(BadFile):
            read(io.BytesIO(whole[:length]))
    with pytest.raises(BadFile):
        read(io.BytesIO(whole + b"more"))


VALUES = st.one_of(
    st.none(), st.booleans(), st.integers(-(2**70), 2**70), st.floats(), st.text(max_size=5), st.just([]), st.just({})
)


@pytest.mark.soak
@settings(max_examples=60, deadline=None, suppress_health_check=list(HealthCheck))
@given(data=st.data())
def test_no_damage_makes_a_half_cluster_or_one_that_cannot_be_looked_at(lines, data):
    """Any value anywhere is replaced: either the file is refused and nothing is there, or the cluster can be driven."""
    damaged = json.loads(json.dumps(lines))
    place = damaged
    key = data.draw(st.integers(0, len(damaged) - 1))
    while isinstance(place[key], list | dict) and place[key] and data.draw(st.integers(0, 9)):
        place = place[key]
        key = data.draw(st.sampled_from(sorted(place) if isinstance(place, dict) else range(len(place))))
    place[key] = data.draw(VALUES)
    try:
        copy = unpack(packed(damaged), "other")
    except BadFile:
        assert Cluster.names() == ["test"]
        return
    try:
        assert cluster_status(copy)["etcd"]["members"]
    finally:
        copy.delete()


@pytest.mark.parametrize("value", [7, "text", []])
def test_the_settings_of_a_component_must_be_an_object(value):
    world = World(workers=0, members=1)
    world.cluster.components.filter(target="controller-manager").update(settings=value)
    with pytest.raises(BadFile, match="the record is invalid"):
        examine(checkpoint.take(world.cluster))


@pytest.mark.parametrize(
    ("valid", "damage"),
    [
        ({"reason": "no-file", "about": "/a/b", "detail": "/a"}, {"about": ""}),
        ({"reason": "unreadable", "about": "/a", "detail": "101:101"}, {"detail": "nginx"}),
        ({"reason": "delayed", "about": "1e+06"}, {"about": "nan"}),
        ({"reason": "built-in"}, {"about": "soon"}),
        ({"stop": "command-exited"}, {"client": ""}),
    ],
)
def test_a_failed_call_must_be_one_that_can_be_explained(valid, damage):
    world, call = World(workers=0, members=1), FailedCall("default/a", "http-error", "")._replace(**valid)
    server_of(world.cluster.pk).record_typed(CallTyped((call,)))
    examine(checkpoint.take(world.cluster))
    server_of(world.cluster.pk).record_typed(CallTyped((call._replace(**damage),)))
    with pytest.raises(BadFile, match="the record is invalid"):
        examine(checkpoint.take(world.cluster))


@pytest.mark.parametrize("count", ["many", -1, 2**63])
def test_a_members_count_of_leader_changes_must_be_a_count(count):
    world = World(workers=0, members=1)
    member = world.cluster.members.get()
    member.memory["leader_changes"] = count
    member.save()
    with pytest.raises(BadFile, match="the member's Raft state is invalid"):
        examine(checkpoint.take(world.cluster))
