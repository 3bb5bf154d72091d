"""Finds the function of a program by its name.

An executable file in an image names its program. A name with a slash, such as `nginx/connection`, is only started by
another program. Stored processes refer to these names, so do not change one.
"""

from functools import cache
from importlib import import_module

from core.kernel.calls import System
from core.kernel.scheduler import Program
from core.programs import (
    clients,
    control_plane,
    coredns,
    etcdctl,
    files,
    kubeadm,
    kubelet,
    node,
    processes,
    servers,
    shell,
    text,
)
from core.programs.languages import is_language_tool, suggest_description

PROGRAMS: dict[str, str] = {
    name: f"{package.__name__}.{target}"
    for package in (
        shell,
        files,
        processes,
        text,
        clients,
        servers,
        kubelet,
        node,
        control_plane,
        etcdctl,
        kubeadm,
        coredns,
    )
    for name, target in package.PROGRAMS.items()
}
"""Name → `module:function`."""


def find_program(name: str) -> Program:
    """Return a program. One that a real image has and the simulator lacks fails visibly."""
    return _load(PROGRAMS[name]) if name in PROGRAMS else not_simulated


def not_simulated(system: System) -> int:
    """Refuse to run."""
    if is_language_tool(system.name):
        suggest_description(system)
    system.not_simulated(f"the program {system.name}")


@cache
def _load(target: str) -> Program:
    module, _, function = target.partition(":")
    program: Program = getattr(import_module(module), function)
    return program
