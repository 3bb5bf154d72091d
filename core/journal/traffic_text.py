"""Formats the outcome and the latency of requests for the reader."""

from core.journal.events import Outcome, Span
from core.lib.language import decimal, marked, tr

OUTCOMES: dict[str, str] = {
    Outcome.SUCCESS: marked("succeeded"),
    Outcome.ERROR: marked("HTTP error"),
    Outcome.REFUSED: marked("connection refused"),
    Outcome.TIMEOUT: marked("timed out"),
    Outcome.UNREACHABLE: marked("no route to host"),
    Outcome.CLOSED: marked("connection closed"),
}


def latency_text(millis: float) -> str:
    """Return a latency with its unit."""
    return decimal(
        f"{millis:.1f} ms" if millis < 10 else f"{millis:.0f} ms" if millis < 1000 else f"{millis / 1000:.1f} s"
    )


def result_text(call: Span) -> str:
    """Return how a failed call ended."""
    if call.outcome == "unresolved":
        return tr("DNS lookup failed")
    return f"HTTP {call.status}" if call.status else tr(OUTCOMES.get(call.outcome, call.outcome))
