"""Lessons in Raft: a paragraph, then commands and exactly what each printed.

    # What is shown and why.

    add 3
    ----
    ok

    elect 1
    ----
    1 is leader in term 1

Commands work on bare members without a clock or a database. Rewrite the outputs with
`pytest tests/kubernetes/etcd/test_transcripts.py --rewrite`, and read the difference before believing it.
"""

from collections import deque
from collections.abc import Callable
from pathlib import Path

from core.kubernetes.etcd.raft import Configuration, HardState, Log, Message, Raft, Role, Type
from tests.support.scenarios.files import scenario_files

LINE = "----"
SEED = "lesson 0"  # decides the election timeouts


class Stage:
    """Members, the messages between them, and what is cut or stopped."""

    def __init__(self) -> None:
        self.members: dict[int, Raft] = {}
        self.stopped: set[int] = set()
        self.cuts: set[tuple[int, int]] = set()  # sender, receiver
        self.wire: deque[Message] = deque()
        self.printed: list[str] = []

    def run(self, command: str) -> str:
        verb, *words = command.split()
        self.printed = []
        COMMANDS[verb](self, [int(word) for word in words])
        return "\n".join(self.printed) or "ok"

    def add(self, words: list[int]) -> None:
        """add COUNT: so many members, all followers with empty logs."""
        ids = range(1, words[0] + 1)
        self.members = {id: Raft(id, ids, seed=SEED) for id in ids}

    def log(self, words: list[int]) -> None:
        """log ID TERM COUNT …: give a member a log, as if earlier terms had left it so."""
        id, *pairs = words
        log = Log()
        for term, count in zip(pairs[::2], pairs[1::2], strict=True):
            log.append(term, count)
        old = self.members[id]
        self.members[id] = Raft(id, old.voters, seed=SEED, log=log, term=log.last_term)

    def elect(self, words: list[int]) -> None:
        """elect ID: it campaigns and all goes as it should, told in a line. For lessons about what comes later."""
        self.campaign(words)
        self.deliver([])
        self.printed = [line for line in self.printed if " is leader " in line]

    def campaign(self, words: list[int]) -> None:
        """campaign ID: its election timeout has passed."""
        self._at(words[0], self.members[words[0]].campaign)

    def propose(self, words: list[int]) -> None:
        """propose ID COUNT: a client writes."""
        self._ask(words[0], lambda raft: raft.propose(words[1]), "takes no writes")

    def read(self, words: list[int]) -> None:
        """read ID NUMBER: a client wants a linearizable read."""
        self._ask(words[0], lambda raft: raft.read_index(words[1]), "cannot know what is committed")

    def transfer(self, words: list[int]) -> None:
        """transfer ID TO: the leader is asked to hand over."""
        self._at(words[0], lambda: self.members[words[0]].transfer_leader(words[1]))

    def join(self, words: list[int]) -> None:
        """join ID NEW: a member with an empty disk is started, and the leader takes it in as a learner."""
        id, new = words
        self.members[new] = Raft(new, (), seed=SEED)
        self._change(id, self.members[id].configuration.with_learner(new))

    def promote(self, words: list[int]) -> None:
        """promote ID LEARNER: the leader gives it a vote."""
        self._change(words[0], self.members[words[0]].configuration.with_voter(words[1]))

    def remove(self, words: list[int]) -> None:
        """remove ID OTHER: the leader takes somebody out of the group, itself perhaps."""
        self._change(words[0], self.members[words[0]].configuration.without(words[1]))

    def _change(self, id: int, wanted: Configuration) -> None:
        self._ask(id, lambda raft: raft.reconfigure(wanted), "begins no change now")

    def tick(self, words: list[int]) -> None:
        """tick ID COUNT: time passes at one member."""
        for _ in range(words[1]):
            self._at(words[0], self.members[words[0]].tick)

    def wait(self, words: list[int]) -> None:
        """wait COUNT: time passes everywhere and messages arrive; only what the members become is told."""
        for _ in range(words[0]):
            for id in [id for id in self.members if id not in self.stopped]:
                self._at(id, self.members[id].tick)
            self.deliver([])
        self._leave_out_talk()

    def deliver(self, words: list[int]) -> None:
        """deliver [ROUNDS]: messages arrive, until nobody says anything more (or so many rounds)."""
        rounds = words[0] if words else 100
        while self.wire and rounds:
            rounds -= 1
            for _ in range(len(self.wire)):
                self._arrive(self.wire.popleft())

    def settle(self, words: list[int]) -> None:
        """settle: as `deliver`, but only what the members become is told, not what they say."""
        self.deliver([])
        self._leave_out_talk()

    def _leave_out_talk(self) -> None:
        self.printed = [line for line in self.printed if " is " in line or " lives by " in line]

    def twice(self, words: list[int]) -> None:
        """twice: the network repeats all that is on its way."""
        self.wire.extend(tuple(self.wire))

    def backwards(self, words: list[int]) -> None:
        """backwards: what was said last arrives first."""
        self.wire.reverse()

    def lose(self, words: list[int]) -> None:
        """lose: all that is on its way is lost."""
        self.wire.clear()

    def isolate(self, words: list[int]) -> None:
        """isolate ID …: cut all wires of these members."""
        for id in words:
            for other in self.members:
                self.cuts |= {(id, other), (other, id)}

    def cut(self, words: list[int]) -> None:
        """cut ID OTHER: cut the wire between the two."""
        self.cuts |= {(words[0], words[1]), (words[1], words[0])}

    def mute(self, words: list[int]) -> None:
        """mute ID: it hears the others, but nobody hears it."""
        self.cuts |= {(words[0], other) for other in self.members}

    def heal(self, words: list[int]) -> None:
        """heal: all wires are whole."""
        self.cuts.clear()

    def kill(self, words: list[int]) -> None:
        """kill ID: the process is gone, its disk stays."""
        self.stopped.add(words[0])

    def restart(self, words: list[int], *, wiped: bool = False) -> None:
        """restart ID: from its disk."""
        (id,) = words
        old = self.members[id]
        hard: HardState = old.hard_state
        log = Log() if wiped else old.log
        self.members[id] = Raft(
            id, old.voters, seed=SEED, log=log, term=hard.term, vote=hard.vote, blank=hard.blank or wiped
        )
        self.stopped.discard(id)

    def wipe(self, words: list[int]) -> None:
        """wipe ID: start again on an empty disk."""
        self.restart(words, wiped=True)

    def compact(self, words: list[int]) -> None:
        """compact ID INDEX: forget the log up to there."""
        self.members[words[0]].log.compact(words[1])

    def status(self, words: list[int]) -> None:
        """status: every member in a line."""
        for id, raft in self.members.items():
            role = "stopped" if id in self.stopped else "blank" if raft.blank else raft.role
            self.printed.append(f"{id} {role:13} term {raft.term}  commit {raft.log.commit}  log {self._log(raft)}")

    def _log(self, raft: Raft) -> str:
        terms = " ".join(f"{term}:{first}-{last}" for term, first, last in raft.log.runs) or "empty"
        edge = raft.log.snapshot_index
        return f"snapshot to {edge}, {terms}" if edge else terms

    def _ask(self, id: int, action: Callable[[Raft], object], refusal: str) -> None:
        answers: list[object] = []
        self._at(id, lambda: answers.append(action(self.members[id])))
        if not answers[0]:
            self.printed.append(f"{id} {refusal}")

    def _at(self, id: int, action: Callable[[], object]) -> None:
        raft = self.members[id]
        before = (raft.role, raft.term, raft.configuration)
        action()
        self._tell(id, before)

    def _tell(self, id: int, before: tuple[Role, int, Configuration]) -> None:
        raft = self.members[id]
        if (raft.role, raft.term) != before[:2]:
            self.printed.append(f"{id} is {raft.role} in term {raft.term}")
        if raft.configuration != before[2]:
            self.printed.append(f"{id} lives by {self._group(raft.configuration)}")
        ready = raft.ready()
        if ready is None:
            return
        if ready.snapshot:
            self.printed.append(
                f"{id} takes a snapshot that ends in entry {ready.snapshot[0]} of term {ready.snapshot[1]}"
            )
        if ready.entries:
            self.printed.append(f"{id} appends {self._entries(ready.entries)}")
        if ready.committed:
            self.printed.append(f"{id} commits up to {ready.committed[1]}")
        for read in ready.reads:
            self.printed.append(f"{id} may answer read {read.context} at {read.index}")
        self.wire.extend(ready.messages)

    def _arrive(self, message: Message) -> None:
        ends = (message.sender, message.receiver)
        lost = ends in self.cuts or self.stopped & set(ends)
        self.printed.append(f"{message.sender}→{message.receiver} {self._say(message)}{' (lost)' if lost else ''}")
        if not lost:
            raft = self.members[message.receiver]
            before = (raft.role, raft.term, raft.configuration)
            raft.step(message)
            self._tell(message.receiver, before)

    def _group(self, held: Configuration) -> str:
        learners = f", learners {' '.join(map(str, held.learners))}" if held.learners else ""
        return f"voters {' '.join(map(str, held.voters))}{learners}"

    def _entries(self, entries: tuple[tuple[int, int, int], ...]) -> str:
        return ", ".join(f"{first}-{last} of term {term}" for term, first, last in entries)

    def _say(self, message: Message) -> str:
        said = f"{message.type} term {message.term}"
        if message.type in (Type.APP, Type.VOTE, Type.PRE_VOTE, Type.SNAP):
            said += f" after {message.index}@{message.log_term}"
        if message.type is Type.APP:
            said += f" entries [{self._entries(message.entries)}] commit {message.commit}"
        if message.type is Type.APP_RESP:
            said += f" at {message.index}"
        if message.reject:
            said += " refused"
            if message.hint:
                said += f", try {message.hint}"
        return said


Command = Callable[[Stage, list[int]], None]
COMMANDS: dict[str, Command] = {
    "add": Stage.add,
    "log": Stage.log,
    "elect": Stage.elect,
    "campaign": Stage.campaign,
    "propose": Stage.propose,
    "read": Stage.read,
    "transfer": Stage.transfer,
    "join": Stage.join,
    "promote": Stage.promote,
    "remove": Stage.remove,
    "tick": Stage.tick,
    "wait": Stage.wait,
    "deliver": Stage.deliver,
    "settle": Stage.settle,
    "twice": Stage.twice,
    "backwards": Stage.backwards,
    "lose": Stage.lose,
    "isolate": Stage.isolate,
    "cut": Stage.cut,
    "mute": Stage.mute,
    "heal": Stage.heal,
    "kill": Stage.kill,
    "restart": Stage.restart,
    "wipe": Stage.wipe,
    "compact": Stage.compact,
    "status": Stage.status,
}


def replay(text: str) -> str:
    """The transcript with the outputs of today."""
    stage = Stage()
    blocks = []
    for block in text.strip().split("\n\n"):
        command, _, _ = block.partition(f"\n{LINE}")
        blocks.append(block if block.startswith("#") else f"{command}\n{LINE}\n{stage.run(command)}")
    return "\n\n".join(blocks) + "\n"


def lessons() -> list[Path]:
    return scenario_files("raft/*.txt")
