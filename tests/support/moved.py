"""Imports the helpers in `tests.support` by their earlier paths, such as `tests.world`, for the tests of extensions."""

from collections.abc import Sequence
from functools import partial
from importlib import import_module
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from types import ModuleType

from core.moved import MovedModuleFinder, new_path

# The other folders kept their names, or follow the package of `core` that has the same name.
MOVED_HELPERS = {
    "addons": "linux.programs.addons",
    "customresources": "kubernetes.apiserver.customresources",
    "drills": "teaching.labs.drills",
    "gateway": "kubernetes.cloud.gateway",
    "http": "kubernetes.apiserver.http",
    "load": "linux.kernel.load",
    "nodes": "linux.programs.node",
    "resilience.web": "web.reports",
    "streams": "simulator.engine.streams",
    "webhooks": "kubernetes.apiserver.webhooks",
}


def candidates(path: str) -> list[str]:
    """Return the paths below `tests` at which the helper `tests.PATH` can be."""
    folder, dot, rest = path.partition(".")
    listed = [new + path.removeprefix(old) for old, new in MOVED_HELPERS.items() if f"{path}.".startswith(f"{old}.")]
    package = (new_path(f"core.{folder}") or folder).removeprefix("core.")
    return [*(f"support.{each}" for each in (*listed, package + dot + rest, path)), f"e2e.{path}"]


class MovedHelperFinder(MovedModuleFinder):
    """It comes last, so that an old folder that still has a user's tests remains a package of its own."""

    def find_spec(self, path: str, _search: Sequence[str] | None, _target: object = None) -> ModuleSpec | None:
        if not path.startswith("tests.") or path.startswith(("tests.support.", "tests.e2e.")):
            return None
        for candidate in candidates(path.removeprefix("tests.")):
            try:
                spec = find_spec(f"tests.{candidate}")
            except ModuleNotFoundError:
                continue
            if spec:
                is_package = spec.submodule_search_locations is not None
                return ModuleSpec(path, self, origin=spec.origin, loader_state=spec.name, is_package=is_package)  # type: ignore[arg-type]
        return None

    def exec_module(self, module: ModuleType) -> None:
        """An old package has an empty search path, or Python would load its modules twice."""
        assert module.__spec__ is not None
        if hasattr(module, "__path__"):
            vars(module)["__getattr__"] = partial(getattr, import_module(module.__spec__.loader_state))
        else:
            super().exec_module(module)
