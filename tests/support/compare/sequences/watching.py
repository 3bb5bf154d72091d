"""Follows the peer's objects with watches, which costs much less than listing each kind after each step."""

from collections import Counter
from collections.abc import Iterable
from threading import Thread

import orjson

from core.lib.kube.objects import Obj
from core.lib.kube.resources import Resource
from tests.support.compare.cases import collection_of
from tests.support.compare.servers import Peer

WATCH_SECONDS = 86_400


class Watcher:
    """`changes` counts the writes in each namespace, except those of Events, which a retrying controller repeats."""

    def __init__(self, peer: Peer, rows: Iterable[Resource]) -> None:
        self.changes: Counter[str] = Counter()
        self._objects: dict[tuple[str, str], dict[str, Obj]] = {}
        self._threads = {row.name: Thread(target=self._follow, args=[peer, row], daemon=True) for row in rows}
        for thread in self._threads.values():
            thread.start()

    def read(self, row: Resource, namespace: str) -> list[Obj]:
        assert self._threads[row.name].is_alive(), f"the peer ended the watch of {row.name}"
        return list(self._objects.get((row.name, namespace), {}).values())

    def _follow(self, peer: Peer, row: Resource) -> None:
        url = peer.url + collection_of(row, "").replace("/namespaces/", "")
        with peer.session.get(
            f"{url}?watch=1&resourceVersion=0&timeoutSeconds={WATCH_SECONDS}", stream=True
        ) as response:
            for event in map(orjson.loads, response.iter_lines(chunk_size=None)):
                meta = event["object"]["metadata"]
                objects = self._objects.setdefault((row.name, meta["namespace"]), {})
                if event["type"] == "DELETED":
                    objects.pop(meta["name"], None)
                else:
                    objects[meta["name"]] = event["object"]
                self.changes[meta["namespace"]] += row.kind != "Event"
