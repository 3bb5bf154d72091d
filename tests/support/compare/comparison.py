"""One run: creates the samples on both servers, sends the requests of each kind, and deletes the samples."""

import re
import secrets
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from random import Random

import orjson

from core.lib.kube.definitions import definition_name
from core.lib.kube.objects import Obj
from core.lib.kube.resources import ADMISSION, CRDS, Resource
from tests.support import kinds
from tests.support.compare import cases
from tests.support.compare.differences import Findings, compare
from tests.support.compare.mutations import Mutation, Schemas
from tests.support.compare.servers import Call, Server, stored

NEVER_STORED = ("APIService", "CSINode", "IPAddress", "Namespace", "Node", "ServiceCIDR", "VolumeAttachment")
"""Kinds whose objects would affect the peer's other users. Admission kinds and CRDs are not stored either."""
LAST = ("LimitRange", "ResourceQuota")  # the peer's admission plugins still see them just after their deletion
WITH_PROTOCOL = ("Secret", "Role")  # options and media types are handled alike for all kinds


class Comparison:
    """`size` limits the mutations of a kind, and `seed` chooses them. `cluster_scoped` stores such samples too."""

    def __init__(self, peer: Server, ours: Server, seed: int, size: int, *, cluster_scoped: bool = False) -> None:
        self.peer, self.ours, self.seed, self.size = peer, ours, seed, size
        self.name = f"compare-{secrets.token_hex(3)}"  # of the namespace and of each sample
        self.sent = self.alike = 0
        self.findings = Findings()
        self.cluster_scoped = cluster_scoped

    def run(self, only: Iterable[str] = ()) -> None:
        """Compare the kinds `only`, or all but the admission kinds and CRDs."""
        wanted = set(only)
        with self._stored("/api/v1/namespaces", {"metadata": {"name": self.name}}):
            for server in (self.peer, self.ours):
                path = f"/api/v1/namespaces/{self.name}/serviceaccounts"
                server.send(Call("set up", "POST", path, {"metadata": {"name": "default"}}))
            for example in sorted(kinds.examples(), key=lambda obj: obj["kind"] in LAST):
                row = kinds.row_of(example)
                if row.kind in wanted if wanted else can_be_stored(row) or row.kind in NEVER_STORED:
                    self._compare_kind(row, self._sample(row, example))

    def _sample(self, row: Resource, example: Obj) -> Obj:
        text = re.sub(r'"default"|"whole"', f'"{self.name}"', orjson.dumps(example).decode())
        sample: Obj = orjson.loads(text) if row.kind != "LimitRange" else example
        name = example["metadata"]["name"] if row.kind == "IPAddress" else f"{self.name}-a"
        return sample | {"metadata": {"name": name}}

    def _compare_kind(self, row: Resource, sample: Obj) -> None:
        collection, mutations = cases.collection_of(row, self.name), self._mutations(row)
        self._send(row, cases.creations(collection, sample, mutations))
        if can_be_stored(row) and (row.namespaced or self.cluster_scoped):
            with self._stored(collection, sample):
                self._send(row, cases.changes(row, collection, sample, mutations[::3]))
                if row.kind in WITH_PROTOCOL:
                    self._send(row, cases.protocol(collection, sample))

    def _mutations(self, row: Resource) -> list[Mutation]:
        root = f"apis/{row.api_version}" if row.group else "api/v1"
        schemas = Schemas(self.peer.send(Call("set up", "GET", f"/openapi/v3/{root}")).body["components"]["schemas"])
        random, found = Random(f"{self.seed} {row.kind}"), list(schemas.mutations(definition_name(row)))
        if row.kind not in WITH_PROTOCOL:  # metadata is also validated alike for all kinds, except for the name
            found = [one for one in found if one.path[0] != "metadata" or one.path[1:] == ("name",)]
        return random.sample(found, min(self.size, len(found)))

    @contextmanager
    def _stored(self, collection: str, obj: Obj) -> Iterator[None]:
        with stored(self.peer, collection, obj), stored(self.ours, collection, obj):
            yield

    def _send(self, row: Resource, calls: Iterable[Call]) -> None:
        for call in calls:
            differences = compare(self.peer.send(call), self.ours.send(call))
            self.sent += 1
            self.alike += not differences
            for difference in differences:
                self.findings.add(f"{row.kind} {call.label}", difference)

    def report(self) -> Iterator[str]:
        yield from self.findings.report()
        yield f"{self.sent} requests, {self.alike} identical responses, {len(self.findings.new)} groups of new differences"


def can_be_stored(row: Resource) -> bool:
    """Return whether a sample of this kind is harmless to the peer's other users."""
    return row.kind not in NEVER_STORED and row.group != ADMISSION and row.name != CRDS
