"""Finds the outside programs, and passes the ones that `up` has chosen to the other processes of the instance."""

import json
import os
import shutil
from pathlib import Path

from core.lib.instance import instances

CHOSEN = "CLUSTER_VIZ_PROGRAMS"  # a JSON object of paths by name, in the environment and the instance's note
VARIABLES = {"kubectl": "CLUSTER_VIZ_KUBECTL", "helm": "CLUSTER_VIZ_HELM"}


def find_all(name: str, *first: Path) -> list[str]:
    """Return each distinct program of this name, from the folders `first` and then from the PATH."""
    found: dict[str, str] = {}
    for folder in [*map(str, first), *os.get_exec_path()]:
        if path := shutil.which(os.path.abspath(os.path.join(folder, name))):
            found.setdefault(os.path.realpath(path), path)  # a program can depend on the name of its link
    return list(found.values())


def configured(name: str) -> str | None:
    """Return the value of the program's variable, or None if it is not set."""
    return os.environ.get(VARIABLES[name]) if name in VARIABLES else None


def candidates(name: str, installed: Path, *, is_shared: bool = False) -> list[str]:
    """Return the programs to try, in order. A variable rules out all others.

    Users control the input of kubectl and Helm, so a shared instance runs only those that its host has installed or named.
    """
    value = configured(name)
    if value is None and is_shared and name in VARIABLES:
        own = shutil.which(os.path.abspath(installed / name))
        return [own] if own else []
    if value is None:
        return find_all(name, installed)
    path = os.path.expanduser(value)
    return [os.path.abspath(shutil.which(path) or path)] if path else []


def in_use(found: dict[str, list[str]], data: Path) -> dict[str, str]:
    """Return the running instance's choices, or else the first candidates. A command's own variables take precedence."""
    paths = {name: next(iter(each), "") for name, each in found.items()}
    if inherited := os.environ.get(CHOSEN):
        paths.update(json.loads(inherited))
    elif instances.is_running(data):
        noted = json.loads(instances.note_of(data, [CHOSEN]).get(CHOSEN, "{}"))
        paths.update({name: path for name, path in noted.items() if configured(name) is None})
    return paths
