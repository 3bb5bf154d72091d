"""The simulation with faults that take time: delayed links and slow disks, with or without PreVote.

Time is counted in steps; a member ticks about once in ten. A slow disk keeps each `Ready` and its messages until the
fsync ends, while the member goes on. A crash loses whatever was not synced.
"""

from collections import deque
from collections.abc import Sequence
from types import ModuleType

from core.kubernetes.etcd import raft
from core.kubernetes.etcd.raft import Message, Ready
from tests.support.kubernetes.etcd.simulation import Disk, Simulation

DELAYS = (3, 10, 30, 200)  # steps: from half a tick to more than an election timeout


class SlowSimulation(Simulation):
    def __init__(self, seed: int, core: ModuleType = raft, disk: type[Disk] = Disk) -> None:
        self.time = 0
        self.delays: dict[tuple[int, int], int] = {}  # by direction
        self.fsync: dict[int, int] = {}
        self.delayed: list[tuple[int, Message]] = []  # with the time of arrival
        self.unsynced: dict[int, deque[tuple[int, Ready]]] = {}  # with the time at which the fsync ends
        self.lost_writes = 0
        super().__init__(seed, core, disk)
        self.set_pre_vote(self.random.random() < 0.7)
        self.events += [self.delay_links, self.slow_disk, self.speed_up]
        self.weights += [*(self.random.choice((0.05, 0.1, 0.3)) for _ in range(2)), self.random.choice((0.2, 0.5))]

    def set_pre_vote(self, is_on: bool) -> None:
        self.pre_vote = is_on
        for node in filter(None, self.nodes.values()):
            node.pre_vote = is_on

    def delay_links(self) -> None:
        """Each direction gets its own delay, so messages on different links overtake one another."""
        id = self.victim()
        for other in self.ids:
            for link in ((id, other), (other, id)):
                self.delays[link] = self.random.choice((0, *DELAYS))

    def slow_disk(self) -> None:
        self.fsync[self.victim()] = self.random.choice(DELAYS)

    def speed_up(self) -> None:
        self.delays.clear()
        self.fsync.clear()

    def step(self) -> None:
        self.pass_time(1)
        super().step()

    def pass_time(self, steps: int) -> None:
        self.time += steps
        for id, waiting in self.unsynced.items():
            while waiting and waiting[0][0] <= self.time:
                self.finish_fsync(id, waiting.popleft()[1])
        if self.delayed:
            self.wire += [message for due, message in self.delayed if due <= self.time]
            self.delayed = [(due, message) for due, message in self.delayed if due > self.time]

    def persist(self, id: int, ready: Ready) -> None:
        waiting = self.unsynced.setdefault(id, deque())
        if waiting or (ready.must_sync and id in self.fsync):
            waiting.append((self.time + (self.fsync.get(id, 0) if ready.must_sync else 0), ready))
        else:
            super().persist(id, ready)

    def send(self, id: int, messages: Sequence[Message]) -> None:
        if not self.unsynced[id]:
            self.post(messages)

    def finish_fsync(self, id: int, ready: Ready) -> None:
        self.disks[id].save(ready)
        self.post(ready.messages)

    def post(self, messages: Sequence[Message]) -> None:
        for message in messages:
            if delay := self.delays.get((message.sender, message.receiver)):
                self.delayed.append((self.time + delay, message))
            else:
                self.wire.append(message)

    def stop(self, id: int) -> None:
        super().stop(id)
        self.lost_writes += len(self.unsynced.pop(id, ()))

    def compact(self) -> None:
        """The simulation compacts a disk directly, which requires the disk to be current."""
        if not any(self.unsynced.values()):
            super().compact()

    def wipe(self) -> None:
        """Whether a wipe is safe is read from the disks, and only the wire is cleared of the member's messages."""
        if not self.delayed and not any(self.unsynced.values()):
            super().wipe()

    def heal(self, timeouts: int = 10) -> None:
        self.speed_up()
        self.set_pre_vote(True)
        self.pass_time(max(DELAYS))
        super().heal(timeouts)
