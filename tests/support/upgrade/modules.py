"""Loads a module with its released names, which the modules of a test process never get."""

from importlib.util import find_spec, module_from_spec

from core.moved import new_path
from core.moved.aliases import add_aliases


def released_module(path):
    """Return a private copy of the module that an old path imports."""
    spec = find_spec(new_path(path))
    module = module_from_spec(spec)
    spec.loader.exec_module(module)
    add_aliases(module)
    return module
