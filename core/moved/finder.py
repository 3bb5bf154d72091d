"""Imports a module by its old path."""

import sys
from collections.abc import Sequence
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from importlib.util import find_spec
from types import CodeType, ModuleType

from core.moved.aliases import MODULES_WITH_ALIASES, add_aliases
from core.moved.modules import MOVED


def new_path(path: str) -> str | None:
    """Return the current path of the module that was at `path`, or None if that module has not moved."""
    if not path.startswith(("core.", "cluster_viz.")):
        return None
    parts = path.removeprefix("core.").split(".")
    for length in range(len(parts), 0, -1):
        if target := MOVED.get(".".join(parts[:length])):
            moved = ".".join(("core", target, *parts[length:]))
            return new_path(moved) or moved
    return None


class AliasingLoader(SourceFileLoader):
    """Loads a module by its current path."""

    def exec_module(self, module: ModuleType) -> None:
        """Run the module, and add its old names."""
        super().exec_module(module)
        add_aliases(module)


class MovedModuleFinder:
    """The finder and loader for old paths. It comes first, or Python would load a moved package's modules twice."""

    _adds_aliases = False

    def find_spec(self, path: str, _search: Sequence[str] | None, _target: object = None) -> ModuleSpec | None:
        """Return the spec for an old path or for a module that needs its old names, and otherwise None."""
        target = new_path(path)
        if target and (spec := find_spec(target)):
            return ModuleSpec(path, self, origin=spec.origin, loader_state=target)  # type: ignore[arg-type]
        if self._adds_aliases and path in MODULES_WITH_ALIASES and (spec := PathFinder.find_spec(path, _search)):
            spec.loader = AliasingLoader(path, str(spec.origin))
            return spec
        return None

    def create_module(self, _spec: ModuleSpec) -> None:
        """Use the default, empty module. `exec_module` replaces it."""

    def exec_module(self, module: ModuleType) -> None:
        """Register the moved module under the old path."""
        assert module.__spec__ is not None
        if not self._adds_aliases:
            self._adds_aliases = True
            for path in sorted(MODULES_WITH_ALIASES.intersection(sys.modules)):
                add_aliases(import_module(path))
        sys.modules[module.__name__] = import_module(module.__spec__.loader_state)

    def get_code(self, path: str) -> CodeType | None:
        """Return the code that `python -m` runs for an old path."""
        spec = self.find_spec(path, None)
        return SourceFileLoader(path, str(spec.origin)).get_code(path) if spec else None
