"""The layers and cache entries of one build. They are stored together, when the build ends."""

from dataclasses import replace

import orjson

from core.kubernetes.runtime.built.layers import layer_from_text, layer_text
from core.kubernetes.runtime.built.manifest import Step, digest_of
from core.kubernetes.runtime.built.registry import Registry
from core.linux.kernel.inodes import FILE, Tree
from core.linux.programs.accounts import DATABASE_MAX, GROUP, PASSWD
from core.simulator.engine.nodes.image_store import STORE_MAX, ImageStore, Kind, StoreFull
from core.terminal.workstation.docker.configuration import StageState


class BuildCache(Registry):
    """Reads through to the cluster's store. `records` are not stored yet. Use the methods in a slice."""

    def __init__(self, store: ImageStore) -> None:
        self._store = store
        self._layers: dict[str, Tree] = {}
        self.records: dict[tuple[str, str], str] = {}

    def layer(self, digest: str) -> Tree:
        """Return the files and whiteouts of a layer."""
        if digest not in self._layers:
            text = self._store.get(digest, Kind.LAYER) or "{}"
            self.records[Kind.LAYER, digest_of(text)] = text  # another terminal may prune it before the build ends
            self._layers[digest] = layer_from_text(text)
        return self._layers[digest]

    def find(self, key: str) -> Step | None:
        """Return the result of an earlier step with the same inputs."""
        text = self._store.get(key, Kind.CACHE)
        return Step(**orjson.loads(text)) if text else None

    def add(self, key: str, instruction: str, changes: Tree, now: float) -> Step:
        """Make a layer of a step's changes. Raises StoreFull."""
        text = layer_text(changes)
        step = Step(instruction, now, digest_of(text), sum(each.size for each in changes.values() if each.kind == FILE))
        if len(text) + sum(map(len, self.records.values())) > STORE_MAX:
            raise StoreFull
        self._layers[step.layer] = changes
        self.records |= {(Kind.LAYER, step.layer): text, (Kind.CACHE, key): orjson.dumps(step).decode()}
        return step

    def apply(self, state: StageState, key: str, step: Step) -> None:
        """Put a layer on a stage's image. The keys of all later steps depend on it."""
        files = self.layer(step.layer)
        accounts = {path: files[path].data[:DATABASE_MAX] for path in (PASSWD, GROUP) if path in files}
        state.manifest = replace(state.manifest, accounts=state.manifest.accounts | accounts)
        state.cache_key = key_of(key, step.layer)
        state.add_step(step)


def key_of(*inputs: object) -> str:
    """Return the cache key for the inputs of a step."""
    return digest_of(orjson.dumps(inputs, default=list, option=orjson.OPT_SORT_KEYS).decode())
