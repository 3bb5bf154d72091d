"""The history of a game day's run. The copy that was measured is gone afterward, so the result stores its history."""

import zlib
from base64 import b64decode, b64encode
from itertools import groupby

import orjson

from core.teaching.game_days.budget import Result
from core.web.dashboard.history.charts import Chart, Point
from core.web.dashboard.history.document import standalone, translated
from core.web.dashboard.history.markers import Marker, tone_of
from core.web.dashboard.lanes import Document, Period, as_document

STORED = ("lanes", "charts", "diffs", "omitted")


def pack_history(period: Period) -> str:
    """Return the history of a run, with times from its start. It is compressed, because most pages do not read it."""
    history = standalone(period)
    origin = history["start"]
    for lane in history["lanes"]:
        for change in lane["changes"]:
            change["at"] = round(change["at"] - origin, 2)
    for chart in history["charts"]:
        chart["points"] = [(start - origin, end - origin, *values) for start, end, *values in chart["points"]]
    return b64encode(zlib.compress(orjson.dumps({name: history[name] for name in STORED}))).decode()


def run_history(result: Result, name: str, seconds: int) -> Document:
    """Return what the History view shows of a run. A result without a stored history has only its budget and faults."""
    fields = orjson.loads(zlib.decompress(b64decode(result.history))) if result.history else {}
    fields["charts"] = [_budget_chart(result), *fields.get("charts", ())]
    markers = [Marker(at, words, tone_of(words.partition(" ")[0])) for at, words in result.faults]
    return translated(as_document(name=name, start=0, end=seconds, markers=markers, **fields))


def _budget_chart(result: Result) -> Chart:
    points: list[Point] = []
    start = 0
    for percent, seconds in groupby(result.spent_over_time()[1:]):
        end = start + len(list(seconds))
        points.append((start, end, percent, percent if percent > 100 else 0))
        start = end
    return Chart("", "budget", points)
