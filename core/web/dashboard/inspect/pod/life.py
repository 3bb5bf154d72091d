"""A pod's life as a line: what happened to it, and between two events how long it waited, and for what.

It is read off the versions of its object, which record who wrote it and when; and of its Events when its images were
there. What is older than these the object's own stamps tell.
"""

from collections.abc import Callable, Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from core.analysis.readmodel.history import Version
from core.analysis.readmodel.pod_states import FAILED, tone_of
from core.lib.kube.events import about, first_seen, times_seen
from core.lib.kube.objects import Obj, is_deleting, is_true, revision_of
from core.lib.kube.pods import container_statuses, is_finished, is_ready, node_of, phase_of, serving_containers
from core.lib.kube.podsummary import summary
from core.lib.language import marked, tr, trc
from core.web.dashboard.inspect.follow.words import writer
from core.web.dashboard.inspect.widgets.strips import Piece, Strip, strip, window_seconds
from core.web.dashboard.templatetags.formatting import lasting

VERSIONS = 200
FIRST_SHOWN, LAST_SHOWN = 5, 9  # events; what is between them is counted
SHOWN_WAIT_MIN = 0.05  # seconds
RESTS = "CrashLoopBackOff"  # shown by the wait before the next start


class Turn(NamedTuple):
    """A kind of event: its tone, and what the time before it was a wait for."""

    tone: str
    waited: str = ""


CREATED, SCHEDULED, SANDBOX, PULLED, STARTED = (
    Turn("mute"),
    Turn("mute", marked("{time} for the scheduler to choose a node")),
    Turn("mute", marked("{time} for the kubelet to set up the sandbox and network")),
    Turn("mute", marked("{time} to pull the image")),
    Turn("mute", marked("{time} for the runtime to create the container")),
)
READY, PROBED = (
    Turn("ok", marked("{time} for the kubelet to report the status")),
    Turn("ok", marked("{time} for the probes to succeed")),
)
UNREADY, FAILS, ENDED, DONE = Turn("wait"), Turn("bad"), Turn("bad"), Turn("done")
AGAIN = Turn("wait", marked("{time} in back-off before the restart"))
ASKED = Turn("gone")
ORDER = (CREATED, SCHEDULED, SANDBOX, PULLED)
"""Of what one version tells at once."""


class Lived(NamedTuple):
    """It happened `age` seconds ago; `wait` indicates how long the time before was, and what it went by with."""

    age: float
    what: str
    tone: str
    wait: str = ""


class Life(NamedTuple):
    """The line; how many events after the first ones are left out; and the STATUS of the pod over the last `seconds`."""

    first: tuple[Lived, ...] = ()
    left_out: int = 0
    last: tuple[Lived, ...] = ()
    seconds: float = 0.0
    strip: Strip | None = None


NO_LIFE = Life()


class Happened(NamedTuple):
    """By the revision that recorded it; `turn` is its kind."""

    revision: int
    age: float
    what: str
    turn: Turn


State = tuple[Version, Obj]


def life(versions: Sequence[Version], events: Sequence[Obj], age_of: Callable[[str | None], float | None]) -> Life:
    """Of the `versions` of its key, newest first, and the Events about it; `age_of` reads a stamp."""
    states = _own(versions)
    if not states:
        return NO_LIFE
    found = [*_born(states[0], age_of), *_pulled(events, states, age_of)]
    for (_, before), (version, after) in zip([(states[0][0], {}), *states], states, strict=False):
        found += [Happened(version.revision, version.age, what, turn) for what, turn in _turns(before, after, version)]
    found.sort(key=lambda one: (one.revision, ORDER.index(one.turn) if one.turn in ORDER else len(ORDER)))
    line = list(_line(found))
    cut = len(line) > FIRST_SHOWN + LAST_SHOWN
    first, last = (line[:FIRST_SHOWN], line[-LAST_SHOWN:]) if cut else (line, [])
    pieces = _pieces(states)
    seconds = window_seconds([-piece.start for piece in pieces[1:]], states[0][0].age)
    left_out = len(line) - len(first) - len(last)
    status = strip(tr("status"), pieces, -seconds, 0.0)
    return Life(tuple(first), left_out, tuple(last), seconds, status)


def _own(versions: Sequence[Version]) -> list[State]:
    """Its states, oldest first, without those of an earlier pod of its name."""
    found: list[State] = []
    for version in versions:
        obj = version.obj
        if obj is None or (found and obj["metadata"]["uid"] != found[-1][1]["metadata"]["uid"]):
            break
        found.append((version, obj))
    return found[::-1]


def _born(first: State, age_of: Callable[[str | None], float | None]) -> Iterator[Happened]:
    """Who made it; when the version that records it is compacted, only when."""
    version, obj = first
    if version.version <= 1:
        yield Happened(version.revision, version.age, tr("created by {who}", who=writer(version.actor).name), CREATED)
    else:
        yield Happened(0, age_of(obj["metadata"].get("creationTimestamp")) or version.age, tr("Pod created"), CREATED)


def _pulled(
    events: Sequence[Obj], states: Sequence[State], age_of: Callable[[str | None], float | None]
) -> Iterator[Happened]:
    """When an image was there: before its container started, whenever that was written down. Its stamp has no fractions, and
    belongs between the versions around it."""
    for event in events:
        if event.get("reason") != "Pulled" or times_seen(event) > 1:
            continue
        name = (about(event).get("fieldPath") or "").partition("{")[2].rstrip("}")
        starts = (
            version.revision
            for version, pod in states
            if "running" in (container_statuses(pod).get(name, {}).get("state") or {})
        )
        revision = min(revision_of(event), next(starts, revision_of(event)))
        before = min((version.age for version, _ in states if version.revision < revision), default=0.0)
        after = max((version.age for version, _ in states if version.revision >= revision), default=0.0)
        reported_age = age_of(first_seen(event)) or 0.0
        is_there = "already present" in event.get("message", "")
        what = tr("image already present") if is_there else tr("image pulled")
        yield Happened(revision, max(after, min(before, reported_age)), what, PULLED)


def _turns(before: Obj, after: Obj, version: Version) -> Iterator[tuple[str, Turn]]:
    """What a version shows that the one before did not."""
    if node_of(after) and not (before and node_of(before)):
        yield tr("scheduled to {node}", node=node_of(after)), SCHEDULED
    if _became(before, after, "PodReadyToStartContainers"):
        address = after["status"].get("podIP")
        what = tr("sandbox created with IP {address}", address=address) if address else tr("sandbox created")
        yield what, SANDBOX
    olds = container_statuses(before)
    for name, report in container_statuses(after).items():
        yield from _container(name, olds.get(name, {}), report)
    if is_ready(after) and not (before and is_ready(before)):
        yield tr("ready to receive traffic from Services"), PROBED if _is_probed(after) else READY
    elif before and is_ready(before) and not is_ready(after) and _runs(after):
        who = writer(version.actor)
        is_kubelet = who.place.startswith("node/")
        what = tr("no longer ready") if is_kubelet else tr("marked not ready by the {who}", who=who.name)
        yield what, UNREADY
    if is_deleting(after) and not (before and is_deleting(before)):
        yield tr("deletion requested by {who}", who=writer(version.actor).name), ASKED
    if is_finished(after) and not (before and is_finished(before)):
        if phase_of(after) == "Succeeded":
            yield trc("of a pod", "completed"), DONE
        else:
            yield tr("failed permanently"), FAILS


def _container(name: str, before: Obj, after: Obj) -> Iterator[tuple[str, Turn]]:
    """Its ends come before its next start: one version may tell of both."""
    end, known = _end(after), _end(before)
    if end and end != known:
        code, reason = end.get("exitCode", 0), end.get("reason", "")
        ended = tr("{name} exited with code {code}", name=name, code=code)
        yield f"{ended} ({reason})" if code and reason else ended, ENDED if code else DONE
    trouble = ((after.get("state") or {}).get("waiting") or {}).get("reason", "")
    if trouble in FAILED - {RESTS} and trouble != ((before.get("state") or {}).get("waiting") or {}).get("reason"):
        yield f"{name}: {trouble}", FAILS
    start, last = ((one.get("state") or {}).get("running") for one in (after, before))
    if start is not None and start != last:
        if count := after.get("restartCount", 0):
            yield tr("{name} restarted (restart {count})", name=name, count=count), AGAIN
        else:
            yield tr("{name} started", name=name), STARTED


def _is_probed(pod: Obj) -> bool:
    """Whether somebody asks it before it is called ready."""
    return any({"readinessProbe", "startupProbe"} & container.keys() for container in serving_containers(pod["spec"]))


def _runs(pod: Obj) -> bool:
    """Whether all its containers do: otherwise the panel shows that one ended."""
    return all("running" in (report.get("state") or {}) for report in container_statuses(pod).values())


def _end(report: Obj) -> Obj | None:
    state, last_state = report.get("state") or {}, report.get("lastState") or {}
    found: Obj | None = state.get("terminated") or last_state.get("terminated")
    return found


def _became(before: Obj, after: Obj, kind: str) -> bool:
    return is_true(after, kind) and not (before and is_true(before, kind))


def _line(found: Sequence[Happened]) -> Iterator[Lived]:
    """With the waits between them."""
    last = None
    for one in found:
        passed = max(0.0, last - one.age) if last is not None else 0.0
        shows_wait = one.turn.waited and passed >= SHOWN_WAIT_MIN
        yield Lived(one.age, one.what, one.turn.tone, tr(one.turn.waited, time=lasting(passed)) if shows_wait else "")
        last = one.age


def _pieces(states: Sequence[State]) -> list[Piece]:
    """Its STATUS as kubectl has it, and whether Services send to it; seconds before now, as negative numbers."""
    statuses = [(-version.age, *_word(obj)) for version, obj in states]
    runs = [(next(run)[0], word, tone) for (word, tone), run in groupby(statuses, key=lambda one: one[1:])]
    ends = [start for start, *_ in runs[1:]] + [0.0]
    pieces = []
    for (start, word, tone), end in zip(runs, ends, strict=True):
        span = lasting(end - start) or trc("how long it lasted", "an instant")
        text = trc("how long it lasted", "{status} for {span}", status=word, span=span)
        pieces.append(Piece(start, end, tone, text))
    return pieces


def _word(pod: Obj) -> tuple[str, str]:
    word = summary(pod).word
    if word == "Running" and not is_ready(pod):
        return tr("{status}, not ready", status=word), "wait"
    return word, tone_of(word)
