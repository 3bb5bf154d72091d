"""Translates between a controller's loop, its fault target, and its item in `--controllers`."""

from difflib import get_close_matches

from core.lib.kube.controlplane import CONTROLLER_PREFIX
from core.lib.language import noted
from core.linux.programs.control_plane.controller_manager import CONTROLLERS, SPELLINGS
from core.simulator.faults.acts import NothingToDo

NAMES = {loop: name for name, (_, loop) in CONTROLLERS.items() if loop}
"""Each control loop's name in Kubernetes, without `-controller`."""

UNKNOWN = noted("there is no controller {name!r}; choose from: {known}")
MISSPELLED = noted("unknown controller {name!r}; did you mean {target}?")
NOT_IN_MANAGER = noted("the simulated kube-controller-manager does not run {name}; choose from: {names}")


def controller_target(text: str) -> str:
    """Return `controller/LOOP` for any name of that controller. Raises NothingToDo."""
    given = text.removeprefix(CONTROLLER_PREFIX)
    name = NAMES.get(given) or SPELLINGS.get(given) or given
    choices = ", ".join(sorted(NAMES))
    if name not in CONTROLLERS:
        similar = get_close_matches(given.lower().removesuffix("-controller"), NAMES, 1, 0.8)
        if similar:
            raise NothingToDo(MISSPELLED.format(name=given, target=CONTROLLER_PREFIX + similar[0]))
        raise NothingToDo(UNKNOWN.format(name=given, known=choices))
    _, loop = CONTROLLERS[name]
    if not loop:
        raise NothingToDo(NOT_IN_MANAGER.format(name=given, names=choices))
    return CONTROLLER_PREFIX + loop


def flag_item(loop: str) -> str:
    """Return the shortest name that `--controllers` accepts for a control loop."""
    name = NAMES[loop]
    alias, _ = CONTROLLERS[name]
    return alias or f"{name}-controller"


def flag_without(loops: list[str]) -> str:
    """Return the flag that enables all controllers except these."""
    items = ["*", *(f"-{flag_item(loop)}" for loop in loops if loop in NAMES)]
    return f"--controllers={','.join(items)}"
