"""A panel's text for a failing control loop of the simulator: which error, since when, when it is tried again."""

from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr, trn
from core.web.dashboard.inspect.panel import Why, wrong
from core.web.dashboard.templatetags.formatting import span


@dataclass(frozen=True, slots=True)
class Failure:
    """A loop that fails, or the whole cluster when `loop` is empty. Times are seconds of the cluster: ago, and from now.

    key    the object it fails on, when it works on others; `keys` counts on how many it fails
    """

    component: str
    node: str
    loop: str
    key: str
    keys: int
    error: str
    tries: int
    age: float
    next_try: float


def failures_of(view: ClusterView, component: str, node: str = "", loop: str = "") -> tuple[Failure, ...]:
    """Return the failures of a component or of one of its loops, including a failure of the whole cluster."""
    found = (
        Failure(
            **{name: row[name] for name in ("component", "node", "loop", "key", "keys", "error", "tries")},
            age=view.now - row["since"],
            next_try=row["next_try"] - view.now,
        )
        for row in view.status["failures"]
    )
    return tuple(failure for failure in found if concerns(failure, component, node, loop))


def concerns(failure: Failure, component: str, node: str, loop: str) -> bool:
    """Whether it is a failure of that process, of that loop if one is named, or of the whole cluster."""
    if not failure.loop:
        return True
    return (failure.component, failure.node) == (component, node) and loop in ("", failure.loop)


def why_failed(failures: tuple[Failure, ...]) -> Why | None:
    """The sentence on top of a panel about the first of them; None when nothing fails."""
    if not failures:
        return None
    failure, more = failures[0], len(failures) - 1
    sentences = [
        tr(
            "Why is it failing? {what}: {error}. This is an error in the simulator, not a simulated fault.",
            what=subject(failure),
            error=failure.error,
        ),
        tried(failure),
    ]
    if more:
        sentences.append(trn("{count} other loop is also failing.", "{count} other loops are also failing.", more))
    return wrong(" ".join(sentences))


def tried(failure: Failure) -> str:
    """How often, and when again."""
    if failure.next_try <= 0:
        return tr("Attempts so far: {tries}. The next retry is due now.", tries=failure.tries)
    return tr(
        "Attempts so far: {tries}. The next retry is in {span}.", tries=failure.tries, span=span(failure.next_try)
    )


def subject(failure: Failure) -> str:
    """What does not work, and for how long."""
    since = span(failure.age)
    if not failure.loop:
        return tr("The Celery worker has not run any control loop for {span}", span=since)
    if failure.key:
        keys = failure.key
        if failure.keys > 1:
            keys = trn("{key} and {count} more", "{key} and {count} more", failure.keys - 1, key=failure.key)
        return tr(
            "The {loop} loop has been failing on {keys} for {span} but still reconciles other objects",
            loop=failure.loop,
            keys=keys,
            span=since,
        )
    return tr(
        "The {loop} loop has not run for {span}, although the other loops are running", loop=failure.loop, span=since
    )
