"""Reading a log in pieces, as `kubectl logs -f` does."""

from dataclasses import replace

import pytest

from core.kubernetes.kubelet.serving import read_log
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import RemovedLogs
from core.kubernetes.runtime.removed_logs import keep_end_of_log
from core.lib.kube.podlogs import LogOptions
from tests.support.linux.kernel.node import Node
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World

pytestmark = pytest.mark.quick


class Follower:
    """Follows the log of an idle container, into which the test writes."""

    def __init__(self, **options):
        self.node = Node(strict=False)
        self.container = self.node.idle()
        self.options = LogOptions(**options)

    def write(self, text):
        self.node.kernel.write_log(self.container.task, 1, text)
        self.node.tasks.flush()

    def read(self, late=0.0):
        self.piece = read_log(self.node.disk, self.container.id, self.options, self.node.now + late)
        self.options = replace(self.options, after=self.piece.cursor)
        return self.piece.data


def test_a_line_that_is_saved_after_its_time_arrives_once():
    log = Follower()
    log.write("one\n")
    assert log.read(late=5) == b"one\n"
    log.write("two\n")
    assert (log.read(late=6), log.read(late=7)) == (b"two\n", b"")


def test_a_line_without_a_newline_is_continued_without_a_second_timestamp():
    log = Follower(timestamps=True)
    log.write("wait\xc3")
    assert log.read() == b"2026-01-01T00:00:00.000000000Z wait\xc3"
    log.node.run(1)
    log.write("\xa4\nnext")
    assert log.read() == b"\xa4\n2026-01-01T00:00:01.000000000Z next"


@pytest.mark.parametrize(
    ("tail", "first"), [(0, b""), (1, b"119\n"), (60, b"".join(b"%d\n" % n for n in range(60, 120)))]
)
def test_the_tail_limits_only_the_first_piece(tail, first):
    log, lines = Follower(tail=tail), "".join(f"{number}\n" for number in range(120))
    log.write(lines)
    assert log.read() == first
    log.write(lines)
    assert log.read() == lines.encode()


def test_the_limit_of_bytes_counts_all_pieces():
    log = Follower(limit_bytes=6)
    log.write("one\n")
    assert (log.read(), log.piece.ended) == (b"one\n", False)
    log.write("two\n")
    assert (log.read(), log.piece.ended) == (b"tw", True)


def test_no_chunk_is_loaded_while_nothing_is_new(monkeypatch):
    log = Follower()
    log.write("line\n" * 500)
    assert log.read() == b"line\n" * 500
    monkeypatch.setattr(type(log.node.disk), "log_chunks", None)
    assert log.read() == b""


def test_the_lines_of_a_lazy_loop_arrive_once():
    log = Follower(tail=2)
    log.container = log.node.start("busybox", "sh", "-c", "while true; do echo tick; sleep 1; done")
    log.node.run(10.5)
    log.node.tasks.flush()
    assert [log.read(late).count(b"\n") for late in (10_000, 10_000, 10_003, 10_100)] == [2, 0, 3, 97]


@pytest.mark.django_db
@pytest.mark.parametrize("lines", [1, 400])
def test_kubectl_prints_the_last_lines_of_a_deleted_pod(lines):
    world = World(members=1, workers=1)
    script = f'trap "seq {lines}; exit 0" TERM; echo hi; sleep 999 & wait'
    on_workstation(world, f"kubectl run s --image=busybox -- sh -c '{script}'; sleep 2")
    output, _ = on_workstation(world, "kubectl logs -f s & sleep 2; kubectl delete pod s > /dev/null; wait")
    assert output.split() == ["hi", *map(str, range(1, lines + 1))]


def test_a_node_keeps_a_limited_part_of_removed_logs():
    disk = Disk("worker-1")
    for id in "abc":
        keep_end_of_log(disk, id, [[0, "line\n"]] * 600, 600, 0)
    assert {id: len(lines) for id, lines in disk.note(RemovedLogs).lines.items()} == {"c": 600, "b": 400}
    keep_end_of_log(disk, "d", [], 0, 200)
    assert disk.note(RemovedLogs) == RemovedLogs()
