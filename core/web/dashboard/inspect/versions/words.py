"""Who had a hand in an object."""

from core.analysis.readmodel.history import Version
from core.analysis.why.formatting import short_list
from core.lib.language import marked, tr
from core.web.dashboard.inspect.follow.words import CLIENT, Author, writer
from core.web.dashboard.inspect.panel import Why, well
from core.web.dashboard.inspect.versions.facts import Versions
from core.web.dashboard.templatetags.formatting import ago

TONES = {"apiserver": "api", "scheduler": "sch", "controllers": "ctl", CLIENT: "person"}
"""Where an author stands on the diagram → the colour of its lines; all others are on nodes."""
MANAGED = marked(
    "Each block shows which client last changed those lines, and at which revision. If a field manager "
    "such as kubectl is shown, it owns the field: another manager that applies a different value gets a "
    "conflict unless it forces the change."
)
WRITTEN = {
    # (whether its first version is kept, whether there are several authors) → who wrote it
    (True, True): marked("Which clients wrote this object? It was created by {first} and then changed by {others}."),
    (True, False): marked("Which clients wrote this object? Only {first}, which created it."),
    (False, True): marked(
        "Which clients wrote this object? In the versions that are still stored, first {first} and then {others}."
    ),
    (False, False): marked("Which clients wrote this object? In the versions that are still stored, only {first}."),
}


def why(found: Versions) -> Why:
    """The sentence on top."""
    first, *others = dict.fromkeys(writer(version.actor).name for version, _ in reversed(found.known))
    is_whole = found.known[-1][0].version <= 1
    return well(tr(WRITTEN[is_whole, bool(others)], first=first, others=short_list(others)))


def tone(author: Author) -> str:
    """Of a line."""
    return TONES.get(author.place, "node")


def option(version: Version) -> str:
    """A version in the list to choose from."""
    return f"{version.revision} · {writer(version.actor).name}, {ago(version.age)}"
