"""Which processes were told of changes: taken down while informers deliver, when somebody watches the cluster."""

from collections.abc import Container, Iterable, Iterator

from core.journal.events import WatchDelivered
from core.kubernetes.client.transport import WatchEvent

NAMED_MAX = 60  # processes on nodes that are named when they are told the same; of more only the number is told

ALSO_MAX = 200  # earlier changes that are named beside the newest


class Delivery:
    """One catching up of a process's informers. False as long as nobody was told of anything.

    deaf   processes whose handlers run but which cannot hear: paused, or on a node that is cut off
    """

    def __init__(self, unreachable: Container[str] = ()) -> None:
        self._unreachable = unreachable
        self._received: dict[int, tuple[WatchEvent, set[str]]] = {}  # by revision: who was told of that change

    def __bool__(self) -> bool:
        return bool(self._received)

    def record(self, watchers: Iterable[str], event: WatchEvent) -> None:
        """These processes, named as a fault names them, are told of `event`."""
        for watcher in watchers:
            if watcher not in self._unreachable:
                if (received := self._received.get(event.revision)) is None:
                    received = self._received[event.revision] = event, set()
                received[1].add(watcher)

    def journal_events(self) -> Iterator[WatchDelivered]:
        """What was told to the same watchers is one happening, with the newest of the changes."""
        by_watchers: dict[tuple[str, ...], list[WatchEvent]] = {}
        for received, by in self._received.values():
            by_watchers.setdefault(tuple(sorted(by)), []).append(received)
        for watchers, events in sorted(by_watchers.items(), key=lambda one: one[1][-1].revision):
            event, also = events[-1], tuple(earlier.revision for earlier in events[:-1][-ALSO_MAX:])
            on_nodes = sum("/" in watcher for watcher in watchers)
            if on_nodes > NAMED_MAX:
                others = tuple(watcher for watcher in watchers if "/" not in watcher)
                yield WatchDelivered(event.revision, event.resource, others, on_nodes=on_nodes, also=also)
            else:
                yield WatchDelivered(event.revision, event.resource, watchers, also=also)
