"""Compiles a pattern into a nondeterministic automaton, and follows all of its paths at once."""

from collections.abc import Iterable, Iterator
from string import ascii_letters, digits

from core.lib.apimachinery.re2.syntax import Assertion, Characters, Choice, PatternError, Repeat, Tree, parse
from core.lib.apimachinery.steps import counting, paid, spend
from core.lib.kube.remembering import remembered

STATES_MAX = 20_000
LENGTH_MAX = 20_000
CACHED_SIZE_MAX = 1_000
ACCEPT = 0
WORD = frozenset(ascii_letters + digits + "_")

Thread = tuple[int, int]
"""A state, and the position in the text at which its match began."""


class Pattern:
    """A compiled regular expression. Its methods raise StepLimitExceeded."""

    def __init__(self, source: str) -> None:
        if len(source) > LENGTH_MAX:
            raise PatternError("expression too large", source)
        self.source = source
        self._tests: list[Characters | Assertion | None] = [None]
        self._targets: list[tuple[int, ...]] = [()]
        self._start = self._add(parse(source), ACCEPT)

    @property
    def size(self) -> int:
        """The number of states and characters, to which the work of compiling is proportional."""
        return len(self._tests) + len(self.source)

    def matches(self, text: str) -> bool:
        """Return whether the pattern matches anywhere in `text`."""
        with counting():
            spend(len(text) // 2)
            transitions: dict[tuple[frozenset[int], str, str], tuple[frozenset[int], str]]
            transitions = paid().setdefault(self, {})
            states, before = frozenset[int](), ""
            for character in text:
                key = (states, before, character)
                if key not in transitions:
                    threads = self._expand(((state, 0) for state in (self._start, *states)), before, character)
                    if ACCEPT in threads:
                        return True
                    spend(30)  # for the memory of the transition
                    following = frozenset(state for state, _ in self._advance(threads, character))
                    transitions[key] = following, "a" if character in WORD else "\n" if character == "\n" else " "
                elif len(states) > 16:
                    spend(len(states) // 16)
                states, before = transitions[key]
            return ACCEPT in self._expand(((state, 0) for state in (self._start, *states)), before, "")

    def find_all(self, text: str) -> Iterator[str]:
        """Yield the successive matches. The leftmost wins, and of those the one that Perl would prefer."""
        at, last_end = 0, -1
        while at <= len(text) and (span := self._find(text, at)):
            start, end = span
            if end > last_end:
                yield text[start:end]
            at, last_end = max(end, start + 1), end

    def _find(self, text: str, begin: int) -> tuple[int, int] | None:
        found, waiting = None, list[Thread]()
        for at in range(begin, len(text) + 1):
            if found is None:
                waiting.append((self._start, at))
            elif not waiting:
                break
            character = text[at : at + 1]
            threads = self._expand(waiting, text[at - 1] if at else "", character)
            if ACCEPT in threads:
                found = threads[ACCEPT], at
            waiting = self._advance(threads, character) if character else []
        return found

    def _expand(self, threads: Iterable[Thread], before: str, after: str) -> dict[int, int]:
        """Follow the transitions that consume nothing. Return each state's start position, in order of preference."""
        reached: dict[int, int] = {}
        for first, start in threads:
            stack = [first]
            while stack:
                state = stack.pop()
                if state not in reached:
                    reached[state] = start
                    test = self._tests[state]
                    if test is None or (isinstance(test, Assertion) and _holds(test.kind, before, after)):
                        stack += self._targets[state][::-1]
        spend(8 + 3 * len(reached))
        return reached

    def _advance(self, threads: dict[int, int], character: str) -> list[Thread]:
        """Consume a character. Threads that rank below a complete match end."""
        following, steps = [], 0
        for state, start in threads.items():
            if state == ACCEPT:
                break
            test = self._tests[state]
            if isinstance(test, Characters):
                steps += (1 + len(test.ranges) // 4 + 4 * len(test.parts)) * (4 if test.ignores_case else 1)
                if character in test:
                    following.append((self._targets[state][0], start))
            if steps > 1000:
                spend(steps)
                steps = 0
        spend(steps)
        return following

    def _state(self, test: Characters | Assertion | None, *targets: int) -> int:
        if len(self._tests) >= STATES_MAX:
            raise PatternError("expression too large", self.source)
        self._tests.append(test)
        self._targets.append(targets)
        return len(self._tests) - 1

    def _add(self, tree: Tree, target: int) -> int:
        """Add the states that match `tree` and continue at `target`. Return the first."""
        if isinstance(tree, Repeat):
            return self._add_repeat(tree, target)
        if not isinstance(tree, Choice):
            return self._state(tree, target)
        entries = []
        for sequence in tree.alternatives:
            entry = target
            for part in reversed(sequence):
                entry = self._add(part, entry)
            entries.append(entry)
        entry = entries.pop() if len(entries) > 1 else self._state(None, entries.pop())
        while entries:
            entry = self._state(None, entries.pop(), entry)
        return entry

    def _add_repeat(self, tree: Repeat, target: int) -> int:
        order = 1 if tree.is_greedy else -1
        entry = self._state(None, target)
        if tree.most is None:
            self._targets[entry] = (self._add(tree.body, entry), target)[::order]
        else:
            for _ in range(tree.most - tree.least):
                entry = self._state(None, *(self._add(tree.body, entry), target)[::order])
        for _ in range(tree.least):
            entry = self._add(tree.body, entry)
        return entry


def _holds(kind: str, before: str, after: str) -> bool:
    if kind in "bB":
        return ((before in WORD) != (after in WORD)) == (kind == "b")
    neighbor = before if kind in "A^" else after
    return not neighbor or (kind in "^$" and neighbor == "\n")


def compile(source: str) -> Pattern:
    """Raises PatternError and StepLimitExceeded."""
    patterns: dict[str, Pattern] = paid()
    if source not in patterns:
        try:
            pattern = _cached(source) or Pattern(source)
        except PatternError:
            spend(5 * STATES_MAX)
            raise
        spend(8 * pattern.size)
        patterns[source] = pattern
    return patterns[source]


@remembered(256, CACHED_SIZE_MAX)
def _cached(source: str) -> Pattern | None:
    pattern = Pattern(source)
    return pattern if pattern.size <= CACHED_SIZE_MAX else None
