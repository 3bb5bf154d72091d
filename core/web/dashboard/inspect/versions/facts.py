"""The versions of an object that are kept, two of them side by side, and the newest line by line."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from difflib import unified_diff
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.readmodel.history import Version, path_of
from core.lib.kube.errors import BadRequest
from core.lib.kube.objects import Obj
from core.lib.language import tr
from core.terminal.kubectl.manifest.serialization import GAP, LINES_MAX, TOO_LONG, Line, signed
from core.terminal.kubectl.target import Target
from core.web.dashboard.inspect.veil import veiled
from core.web.dashboard.inspect.versions.blame import blame, manager_of
from core.web.dashboard.inspect.widgets.yaml import fields_of, text_of

VERSIONS = 60


class Blamed(NamedTuple):
    """A line of the object: the version that made it so, and the manager that owns the field, if there is one."""

    text: str
    version: Version
    manager: str


@dataclass(frozen=True, slots=True)
class Versions:
    """
    known      the newest first, with the object each holds, without its secrets
    older      whether there were more, of which nothing is kept
    one, other the two that are compared, the older first; None when there is one version only
    lines      what is different in them
    blamed     the newest of all, line by line
    """

    target: Target
    known: tuple[tuple[Version, Obj], ...]
    older: bool = False
    one: Version | None = None
    other: Version | None = None
    lines: tuple[Line, ...] = ()
    blamed: tuple[Blamed, ...] = ()


def read(view: ClusterView, subject: str) -> Versions:
    """`subject`: RESOURCE/NAMESPACE/NAME or RESOURCE/NAME; then, after commas, the revisions to compare. Raises
    NothingThere."""
    address, *wanted = subject.split(",")
    try:
        target = Target.at(address, view.registry)
    except BadRequest as error:
        raise NothingThere(error.message) from None
    path = path_of(target.row.name, target.namespace, target.name)
    known = tuple((version, view.served(obj)) for version, obj in own(view.history.versions(path, VERSIONS)))
    if not known:
        raise NothingThere(tr("no versions of {target} are stored", target=target))
    newest, *others = known
    has_older = known[-1][0].version > 1
    if not others:
        return Versions(target, known, has_older, blamed=tuple(lines_of(known)))
    by_revision = {str(version.revision): (version, obj) for version, obj in known}
    chosen = [by_revision[revision] for revision in wanted if revision in by_revision]
    pair = chosen if len(chosen) == 2 else [others[0], newest]
    (one, before), (other, after) = sorted(pair, key=lambda state: state[0].revision)
    return Versions(target, known, has_older, one, other, tuple(compared(before, after)), tuple(lines_of(known)))


def own(versions: Iterable[Version]) -> Iterator[tuple[Version, Obj]]:
    """Those of the object that is there, or was last: before its creation another may have had its name."""
    created = None
    for version in versions:
        obj = version.obj
        if obj is None:
            if created is None:
                continue  # it was deleted
            return
        if created not in (None, version.created):
            return
        created = version.created
        yield version, veiled(obj)


def compared(before: Obj, after: Obj) -> Iterator[Line]:
    """What is different, with two lines around it."""
    old, new = text_of(before).splitlines(), text_of(after).splitlines()
    if max(len(old), len(new)) > LINES_MAX:
        yield Line(GAP, tr(TOO_LONG))
    else:
        yield from signed(unified_diff(old, new, n=2, lineterm=""))


def lines_of(known: tuple[tuple[Version, Obj], ...]) -> Iterator[Blamed]:
    """The newest version as YAML, each line with whoever made it so."""
    mark, (_, obj) = blame(known[::-1]), known[0]
    for text, path in fields_of(obj):
        yield Blamed(text, mark.at(path).version, manager_of(obj, path))
