"""The text above the editor's outcome: for input that cannot be read, for what was applied or tried, for what was
saved."""

from collections import Counter
from collections.abc import Sequence

from core.lib.language import marked, tr, trn
from core.terminal.kubectl.manifest.applying import REFUSED, UNKNOWN, FieldConflict, Outcome
from core.terminal.kubectl.manifest.documents import InvalidManifest, LineError
from core.terminal.kubectl.manifest.editing import ConcurrentChange, Saved
from core.web.dashboard.inspect.panel import Why, well, wrong

UNCHANGED = marked("Nothing to save: the object is unchanged.")
VERDICTS = {
    # what became of a document → the same for the reader, and what would become of it
    "created": (marked("created"), marked("would be created")),
    "configured": (marked("configured"), marked("would be configured")),
    "unchanged": (marked("unchanged"), marked("would be unchanged")),
    REFUSED: (marked("rejected"), marked("would be rejected")),
    UNKNOWN: (marked("not checked"), marked("could not be checked")),
}


def unreadable(error: InvalidManifest) -> Why:
    """Of a text that nobody was asked about."""
    return wrong(
        trn(
            "Nothing was applied: fix {count} error first.",
            "Nothing was applied: fix {count} errors first.",
            len(error.faults),
        )
    )


def verdict(outcome: Outcome, *, is_try: bool = False) -> str:
    """`created`, `would be created`."""
    became, would = VERDICTS[outcome.verdict]
    return tr(would if is_try else became)


def judged(outcomes: Sequence[Outcome], *, is_try: bool) -> list[tuple[Outcome, str]]:
    """Each with its verdict; a dry run is refused indeed."""
    return [(one, verdict(one, is_try=is_try and one.target is not None)) for one in outcomes]


def applied(outcomes: Sequence[Outcome], *, is_try: bool) -> Why:
    """How many of the documents were created, configured, refused."""
    (first, *others) = outcomes
    refused = sum(outcome.verdict == REFUSED for outcome in outcomes)
    if not others:
        name = first.target or first.document.row.kind
        summary = f"{name} {verdict(first, is_try=is_try)}"
    else:
        summary = ", ".join(f"{count} {word}" for word, count in Counter(map(verdict, outcomes)).items())
    sentence = tr("Dry run: {outcome}.", outcome=summary) if is_try else f"{summary}."
    return Why(sentence, is_wrong=bool(refused))


def owned(conflict: FieldConflict) -> LineError:
    """Return the editor's message for a line that sets a field of another manager."""
    return LineError(
        conflict.line, tr("{field} is managed by {manager}", field=conflict.field, manager=conflict.manager)
    )


def saved(outcome: Saved) -> Why:
    """What became of an edited object."""
    if outcome.meanwhile:
        return wrong(meanwhile(outcome.meanwhile))
    if outcome.faults:
        return wrong(
            trn(
                "Not saved: fix {count} error and save again.",
                "Not saved: fix {count} errors and save again.",
                len(outcome.faults),
            )
        )
    return well(tr("Saved.") if outcome.lines else tr(UNCHANGED))


def meanwhile(found: ConcurrentChange) -> str:
    """Somebody was faster."""
    who = found.author or tr("another client")
    paths = ", ".join(clash.path for clash in found.clashes)
    if paths:
        return tr(
            "Not saved yet: {who} changed the object while you were editing. The editor merged both changes and "
            "kept your values where they conflict: {paths}. Review the result and save again.",
            who=who,
            paths=paths,
        )
    return tr(
        "Not saved yet: {who} changed the object while you were editing. The editor merged both changes. "
        "Review the result and save again.",
        who=who,
    )
