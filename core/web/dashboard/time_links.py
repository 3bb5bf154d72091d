"""Links to a time in a cluster's history: `?at=221.48`, in seconds on the cluster's clock.

Times are rounded up to two decimals, so the linked state includes the event that the link is about.
"""

import math

from django.http import HttpRequest

from core.models import Cluster

HUNDREDTHS = 100
NOISE = 1e-3  # hundredths: seconds since 1970 are floats, and their differences end in dust


def time_link(time: float, started: float, here: str = "") -> str:
    """The link to the virtual `time` in a cluster that began at `started`, with the panel `here` open, if there is one.

    In a template: `<a href="{{ time|time_link:cluster.started }}#pod/default/web">`.
    """
    return f"?at={seconds_on_clock(time, started):.2f}" + (f"#{here}" if here else "")


def seconds_on_clock(time: float, started: float) -> float:
    """Convert a virtual time to the value of `?at=`."""
    return max(0, math.ceil((time - started) * HUNDREDTHS - NOISE)) / HUNDREDTHS


def time_asked(request: HttpRequest, cluster: Cluster) -> float | None:
    """Return the virtual time in the request's `?at=`, or None for the present."""
    seconds = number_in(request, "at")
    return None if seconds is None else cluster.started + seconds


def number_in(request: HttpRequest, name: str) -> float | None:
    """Return a query parameter as a finite number, or None."""
    try:
        found = float(request.GET.get(name, ""))
    except ValueError:
        return None
    return found if math.isfinite(found) else None
