"""Numbers and sentences as a learner reads them."""

from collections.abc import Sequence

from core.lib.kube.quantities import write_size
from core.lib.language import capitalized as capitalized
from core.lib.language import decimal, marked, tr, trc, trn
from core.lib.language.durations import span

MIB = 1 << 20
PODS_READY = marked("{ready} of {total} Pods ready")
NAMED_MAX = 3
QUOTE_MAX = 400  # characters, which take a quarter of a small pane


def ago(seconds: float | None) -> str:
    """How long something is past; None: it never was."""
    return tr("never") if seconds is None else tr("{span} ago", span=span(seconds))


def sentence(text: str) -> str:
    """From its large letter to its full stop."""
    return f"{capitalized(text)}."


def quoted(message: str) -> str:
    """A real cluster's message stays English; another language sets it off from its own words.

    A long message keeps both ends: the start names the action, and the end has the error.
    """
    if len(message) > QUOTE_MAX:
        message = f"{message[: QUOTE_MAX // 2]} … {message[-QUOTE_MAX // 2 :]}"
    return trc("words of the cluster itself", "{message}", message=message)


def short_list(names: Sequence[str], most: int = NAMED_MAX) -> str:
    """The first few: `a, b, c and 4 more`."""
    named, more = ", ".join(names[:most]), len(names) - most
    return trn("{names} and {count} more", "{names} and {count} more", more, names=named) if more > 0 else named


def amount(resource: str, number: int) -> str:
    """`64 CPU`, `512Mi of memory`, `2 example.com/gpu`; `number` as nodes count: thousandths of a core, bytes, pieces."""
    much = quantity_text(resource, number)
    if resource == "memory":
        return tr("{size} of memory", size=much)
    if is_size(resource):
        return tr("{size} of {resource}", size=much, resource=resource)
    return f"{much} {'CPU' if resource == 'cpu' else resource}"


def quantity_text(resource: str, number: int) -> str:
    """The same where the resource was named already: `3.8`, `512Mi`."""
    if resource == "cpu":
        return decimal(f"{number / 1000:g}")
    return write_size(number // MIB * MIB) if is_size(resource) else str(number)


def is_size(resource: str) -> bool:
    """Whether it is counted in bytes."""
    return resource in ("memory", "ephemeral-storage") or resource.startswith("hugepages-")
