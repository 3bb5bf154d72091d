"""Reads the form that starts a run."""

from typing import Any

from django.http import HttpRequest

from core.analysis.resilience.results import BASELINE, Options
from core.lib.language import marked, tr
from core.web.common.uploads import BadForm

UPLOAD_MAX = 4 << 20  # bytes of all files
NUMBERS = {
    "rate": (marked("Requests per second"), 1, 1000),
    "nodes": (marked("Worker nodes"), 1, 12),
    "zones": (marked("Zones"), 1, 3),
    "seed": (marked("Seed"), 0, 999_999_999),
}
"""The label and the range of each numeric option."""


def options_of(request: HttpRequest) -> Options:
    """Return the options. A field that is missing has its default. Raises BadForm."""
    numbers: dict[str, Any] = {}
    for name, (label, least, most) in NUMBERS.items():
        if not (text := request.POST.get(name, "").strip()):
            continue
        if not text.isdecimal() or len(text) > len(str(most)) or not least <= int(text) <= most:
            raise BadForm(
                tr("{label}: enter a whole number from {least} to {most}", label=tr(label), least=least, most=most)
            )
        numbers[name] = int(text)
    return Options(**numbers, advice="skip-advice" not in request.POST)


def fields_of(options: Options, *, is_upload: bool) -> list[tuple[str, str, int, int, int | str]]:
    """Return each field with its value from a run. The number of nodes stays empty unless the user chose it."""
    values: dict[str, int | str] = {
        name: min(max(getattr(options, name), least), most) for name, (_, least, most) in NUMBERS.items()
    }
    is_chosen = options.baseline == BASELINE and options.nodes != Options(zones=options.zones).nodes
    if not (is_upload and is_chosen):
        values["nodes"] = ""
    return [(name, *NUMBERS[name], value) for name, value in values.items()]
