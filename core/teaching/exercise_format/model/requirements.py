"""The optional programs of the server that an exercise can require with `requires`."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from django.conf import settings

from core.lib.instance import paths
from core.lib.language import noted
from core.simulator.engine.creation.clusters import BadCluster
from core.teaching.parsing.fields import Fields
from core.teaching.scripts.script import Script


class Requirement(NamedTuple):
    """`setting` holds the program's path, and `advice` says what to do if it is empty."""

    setting: str
    advice: str


NO_HELM = noted(
    "this exercise requires Helm, which this server does not have; its administrator can run "
    "“{command} install_clients”, and then restart cluster-viz",
    command=paths.COMMAND,
)
NOT_OFFERED = noted("this needs an installation of cluster-viz, and does not run in a browser alone")
REQUIREMENTS = {"helm": Requirement("HELM", NO_HELM)}


def read_requirements(card: Fields) -> tuple[str, ...]:
    """Return the programs that a card requires, and report the unknown ones."""
    programs = card.texts("requires", [])
    for program in programs:
        if program not in REQUIREMENTS:
            card.report(f"unknown program {program!r}; choose from: {', '.join(REQUIREMENTS)}", "requires")
    return tuple(program for program in programs if program in REQUIREMENTS)


def installation_advice(programs: Sequence[str], name: str = "", group: str = "exercises") -> str:
    """Return what to install before an exercise or a demo with these programs can start, or an empty string."""
    if settings.NEEDS_INSTALLATION[group].get(name) or (programs and "clients" not in settings.FEATURES):
        return NOT_OFFERED
    requirements = (REQUIREMENTS[program] for program in programs)
    return next((each.advice for each in requirements if not getattr(settings, each.setting)), "")


def check_installed(programs: Sequence[str], name: str = "") -> None:
    """Raise BadCluster, with what to install, if the exercise cannot start here."""
    if advice := installation_advice(programs, name):
        raise BadCluster(advice)


def needs_server(script: Script, programs: Sequence[str]) -> bool:
    """Return whether a script runs one of the programs. They need a running server, which a proof does not have."""
    lines = "\n".join(exchange.command for exchange in script.commands)
    return any(re.search(rf"(?:^\$?|[;&|(]) *{program} ", lines, re.MULTILINE) for program in programs)
