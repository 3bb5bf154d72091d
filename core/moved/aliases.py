"""Adds the names of earlier releases to a loaded module."""

import logging
import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial, reduce, wraps
from importlib import import_module
from types import ModuleType
from typing import Any

from core.moved.names import RENAMED
from core.moved.parameters import RENAMED_PARAMETERS

logger = logging.getLogger(__name__)

MODULES_WITH_ALIASES = frozenset(f"core.{path}" for path in (*RENAMED, *RENAMED_PARAMETERS))


class AttributeAlias:
    """A descriptor that reads and writes another attribute of the same object or class."""

    def __init__(self, name: str) -> None:
        self._name = name

    def __get__(self, instance: object, owner: type) -> Any:
        return getattr(owner if instance is None else instance, self._name)

    def __set__(self, instance: object, value: object) -> None:
        setattr(instance, self._name, value)


def add_aliases(module: ModuleType) -> None:
    """Make the module's old names, and those of its attributes and parameters, work again."""
    path = module.__name__.removeprefix("core.")
    for function, parameters in RENAMED_PARAMETERS.get(path, {}).items():
        with _skipping_stale_row(module, function):
            _accept_old_parameters(module, function, parameters)
    names = RENAMED.get(path, {})
    for old, new in names.items():
        owner, _, attribute = old.rpartition(".")
        if owner:
            with _skipping_stale_row(module, old):
                alias = _resolve(module, names, None, old) if ":" in new else AttributeAlias(new)
                setattr(getattr(module, owner), attribute, alias)
    vars(module)["__getattr__"] = partial(_resolve, module, names, vars(module).get("__getattr__"))


@contextmanager
def _skipping_stale_row(module: ModuleType, name: str) -> Iterator[None]:
    """Log a row that names a deleted function or class. An exception would fail the import of any old path."""
    try:
        yield
    except (AttributeError, KeyError):
        logger.warning("core/moved has a row for %s.%s, which no longer exists", module.__name__, name)


def _resolve(module: ModuleType, names: Mapping[str, str], fallback: Callable[[str], Any] | None, old: str) -> Any:
    """Look an old name up on use, because its new home may import this module."""
    if old in names:
        home, _, new = names[old].rpartition(":")
        return reduce(getattr, new.split("."), import_module(f"core.{home}") if home else module)
    if fallback:
        return fallback(old)
    raise AttributeError(f"module {module.__name__!r} has no attribute {old!r}")


def _accept_old_parameters(module: ModuleType, path: str, parameters: Mapping[str, str]) -> None:
    *classes, name = path.split(".")
    owner = reduce(getattr, classes, module)
    declared = vars(owner)[name]
    function = getattr(declared, "__func__", declared)  # of a class method or a static method

    @wraps(function)
    def call(*arguments: object, **keywords: object) -> object:
        return function(*arguments, **{parameters.get(key, key): value for key, value in keywords.items()})

    setattr(owner, name, call if declared is function else type(declared)(call))
    for key, importer in list(sys.modules.items()):
        if key.startswith("core.") and vars(importer).get(name) is declared:
            setattr(importer, name, call)
