"""Records which components received each watch event, so that the dashboard can draw the deliveries."""

from collections.abc import Container, Iterable, Iterator

from core.journal.events import WatchDelivered
from core.kubernetes.client.transport import WatchEvent

NAMED_MAX = 60  # node components listed as receivers of one event; above this, only their number is recorded

ALSO_MAX = 200  # earlier revisions listed with the newest one


class Delivery:
    """The receivers of the watch events in one call of `Informers.catch_up`. It is false while it is empty.

    Components in `unreachable`, which are paused or on a partitioned node, are not recorded.
    """

    def __init__(self, unreachable: Container[str] = ()) -> None:
        self._unreachable = unreachable
        self._received: dict[int, tuple[WatchEvent, set[str]]] = {}  # revision → event, receivers

    def __bool__(self) -> bool:
        return bool(self._received)

    def record(self, watchers: Iterable[str], event: WatchEvent) -> None:
        """Record that the components `watchers`, such as `kubelet/worker-1`, received `event`."""
        for watcher in watchers:
            if watcher not in self._unreachable:
                if (received := self._received.get(event.revision)) is None:
                    received = self._received[event.revision] = event, set()
                received[1].add(watcher)

    def journal_events(self) -> Iterator[WatchDelivered]:
        """Yield one journal event for each set of watchers, with the newest change that they received."""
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
