"""The values of a mark in words, for the text view and the open parts."""

from core.lib.language import tr, trn
from core.lib.language.durations import span
from core.web.dashboard.marks.model import Caption, Gauge, Slots, Ticks, Timer


def caption_of(mark: Caption, now: float) -> str:
    """Return the label and the value at the cluster time `now`."""
    text = mark.text
    if isinstance(mark, Timer):
        text = text.replace("{time}", span(max(0, mark.due - now)))
    elif isinstance(mark, Slots) and not text:
        text = _count(mark)
    separator = " " if ":" in text else ": "
    return mark.label + separator + text if mark.label else text


def details_of(mark: Caption) -> str:
    """Return what only the drawing shows: the bounds, or the results."""
    if isinstance(mark, Ticks):
        return tr("{count} of {total} succeeded", count=sum(mark.results), total=len(mark.results))
    return ", ".join(each.label for each in mark.bounds if each.label) if isinstance(mark, Slots | Gauge) else ""


def _count(slots: Slots) -> str:
    if not slots.count:
        return trn("{count} Pod", "{count} Pods", len(slots.pods))
    ready = sum(pod.state == "ready" for pod in slots.pods)
    unready = sum(pod.state != "ended" for pod in slots.pods) - ready
    return tr(
        "{ready} ready, {unready} not ready, {desired} desired", ready=ready, unready=unready, desired=slots.count
    )
