"""The example clusters on the home page.

Each example is a YAML file in `starts/`, and `STARTS` orders them. The first document has the title, description,
cluster size and suggestions, which are translated when they are shown. The others are the cluster's initial objects.

Start with: `starts/guestbook.yaml`.
"""

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import yaml

from core.lib.apimachinery.plainyaml import LOADER
from core.lib.instance.paths import COMMAND
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.language import noted, tr
from core.models import Cluster, SavedCheckpoint
from core.simulator.engine.creation import clusters, prepared
from core.simulator.engine.creation.beginning import Beginning
from core.simulator.engine.history import checkpoints
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.engine.lifecycle.shape import NameTaken
from core.terminal.kubectl.manifest.resources import requests_for

STARTS = ("guestbook", "shop", "election", "quorum", "node", "rollout", "storage")
APPLICATIONS = ("shop", "guestbook")  # the examples that `cluster create --app` installs
BLANK = "blank"
WELCOME = "welcome"  # the main button of a static site opens it; the home page does not list it
MANAGE = re.compile(r"^(python |\./)manage\.py")  # replaced by the command that the user has

REJECTED = noted("the API server rejected one of the initial objects, {object}: {error}")


@dataclass(frozen=True, slots=True)
class Try:
    """Something to do in a cluster, what to watch for, and the same as a command (`NAME` stands for the cluster's)."""

    do: str
    see: str
    command: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Start(Beginning):
    """A starting point: its card, what can be tried, and what is in it."""

    slug: str
    title: str
    about: str
    tries: tuple[Try, ...]


class UnknownStart(ValueError):
    """There is no such starting point; the message lists the choices."""


@cache
def start_named(slug: str) -> Start:
    """Raises UnknownStart."""
    if slug not in (*STARTS, BLANK, WELCOME):
        raise UnknownStart(
            tr("unknown starting point {name!r}; choose from: {names}", name=slug, names=", ".join(STARTS))
        )
    path = Path(__file__).with_name("starts") / f"{slug}.yaml"
    card, *objects = yaml.load_all(path.read_text(), LOADER)
    for entry in card["tries"]:
        entry["command"] = MANAGE.sub(COMMAND, entry.get("command", ""))
    tries = tuple(Try(**entry) for entry in card.pop("tries"))
    return Start(slug=slug, **card, tries=tries, objects=tuple(objects))


def all_starts() -> list[Start]:
    """In the order of the gallery."""
    return [start_named(slug) for slug in STARTS]


def free_name(wanted: str) -> str:
    """`wanted`, or with the first number that makes it nobody's: lab, lab-2, lab-3."""
    taken = set(Cluster.objects.filter(name__startswith=wanted).values_list("name", flat=True))
    number = 2
    name = wanted
    while name in taken:
        name, number = f"{wanted}-{number}", number + 1
    return name


def begin(start: Beginning, name: str, seed: int = 1, *, is_prepared: bool = False) -> Cluster:
    """A new cluster `name` with what the start has in it; none when that cannot be. Raises clusters.BadCluster."""
    is_prepared = is_prepared and not any(map(prepared.may_contain, start.objects))
    cluster = clusters.create(name, **start.arguments(), seed=seed, is_prepared=is_prepared)
    install(cluster, start.objects)
    return cluster


def begin_with_free_name(start: Beginning, wanted: str, seed: int = 1) -> Cluster:
    """Like `begin`, but try the next free name if another request takes one first. Raises clusters.BadCluster."""
    while True:
        with suppress(NameTaken):
            return begin(start, free_name(wanted), seed)


def install(cluster: Cluster, objects: tuple[Obj, ...]) -> None:
    """Give a new cluster its initial objects. If one is rejected, delete the cluster and raise clusters.BadCluster."""
    try:
        if objects:
            furnish(cluster, objects)
    except clusters.BadCluster:
        clusters.delete(cluster)
        raise
    if cluster.is_kubeadm and objects:  # its first checkpoint was saved before it had them
        SavedCheckpoint.objects.filter(cluster=cluster).delete()
        checkpoints.keep(cluster, checkpoints.Why.BEGUN)


def furnish(cluster: Cluster, objects: Sequence[Obj]) -> None:
    """Create the objects. Raises clusters.BadCluster for the first one that is rejected."""
    responses = server_of(cluster.pk).execute(requests_for(objects))
    for obj, response in zip(objects, responses, strict=True):
        if isinstance(response, ApiError):
            raise clusters.BadCluster(rejection(obj, response))


def rejection(obj: Obj, error: ApiError) -> str:
    """Return the message for an initial object that the API server has rejected."""
    return REJECTED.format(object=title_of(obj), error=error.message)


def title_of(obj: Obj) -> str:
    """Return the kind and the name of an object that has not been validated."""
    metadata = obj["metadata"]
    return f"{obj['kind']} {metadata.get('name') or metadata.get('generateName', '')}".strip()
