"""Formats durations, times and values for display. Python code and templates use the same functions."""

import re
from collections.abc import Callable
from contextvars import ContextVar
from typing import Any

import orjson
from django import template
from django.utils.html import escape
from django.utils.safestring import SafeString, mark_safe
from django.utils.text import Truncator

from core.analysis.why import formatting
from core.lib.language import durations, tr, trc

register = template.Library()
VALUE_MAX = 80  # characters

find_clock_offset: ContextVar[Callable[[], float]] = ContextVar("find_clock_offset", default=float)
"""`core.web.dashboard.live_drill_clock` sets it for a request."""

span = register.filter(durations.span)
ago = register.filter(formatting.ago)
capitalized = formatting.capitalized


@register.filter
def lasting(seconds: float) -> str:
    """Format a short duration: `23 ms`, `0.4 s`, `4 min 48 s`. Less than a millisecond gives an empty string."""
    return durations.duration(seconds) if seconds >= 0.001 else ""


@register.simple_tag
def clock_offset() -> float:
    """Return the age of the cluster at which the page's clock shows zero."""
    return find_clock_offset.get()()


@register.filter
def clock(seconds: float) -> str:
    """Format seconds since the cluster started, as the page's clock shows them: `00:04:12`, or `−00:00:30` before zero."""
    shown = int(max(0, seconds) - clock_offset())
    whole = abs(shown)
    return f"{'−' if shown < 0 else ''}{whole // 3600:02}:{whole // 60 % 60:02}:{whole % 60:02}"


@register.filter
def last_sentence(text: str) -> str:
    """Return the last sentence of a plain text. A period after a single letter belongs to an abbreviation."""
    return re.split(r"(?<=[.!])(?<![\s.][^\W\d]\.)\s+(?=[A-ZÄÖÜ]\w* \w)", str(text))[-1]


@register.filter
def with_code(text: str) -> SafeString:
    """Show what a plain text has between backticks as code."""
    return mark_safe(re.sub(r"`([^`]+)`", r"<code>\1</code>", escape(str(text))))


@register.filter
def breakable(name: str) -> SafeString:
    """Let a long name wrap after `/` and `:` instead of inside a word."""
    return mark_safe(re.sub("([/:])", r"\1<wbr>", escape(str(name))))


@register.filter
def after_workload(suffix: str) -> str:
    """Return what follows the workload in a Pod's short name, as `afterWorkload` in static/js/words.js does."""
    return f"-{suffix}" if re.match(r"\d{1,4}\b", suffix) else f" {suffix}"


@register.filter
def json_text(value: Any) -> str:
    """Format a value as JSON for an attribute. The template escapes it."""
    return orjson.dumps(value).decode()


@register.filter
def held(value: Any) -> str:
    """Format the value of a field on one line. For a whole object, report only that it exists."""
    if value is None:
        return tr("nothing")
    return (
        trc("of an object: it exists", "there")
        if isinstance(value, dict) and "metadata" in value
        else Truncator(str(value)).chars(VALUE_MAX)
    )
