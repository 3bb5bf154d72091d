"""Runs each prediction that a page is waiting for in a thread, and cancels it when the page stops polling."""

import threading
import time

from django.db import connections

from core.cost.telling import Bill
from core.engine.analysis import predictions
from core.engine.analysis.forecast import Wish
from core.models import Prediction
from core.processes import load_monitor, prediction_client

ABANDONED_AFTER = 4.0  # seconds without a poll after which a prediction is canceled
PROBLEM = "problem"  # key of the error message that is stored instead of an impact report

_polled: dict[int, float] = {}  # prediction → when a page last polled it
_lock = threading.Lock()


def begin(prediction: Prediction) -> None:
    """Start computing the prediction, unless it is already running."""
    with _lock:
        is_running = prediction.pk in _polled
        _polled[prediction.pk] = time.monotonic()
    if not is_running:
        threading.Thread(target=_compute, args=(prediction,), name="prediction", daemon=True).start()


def is_running(pk: int) -> bool:
    """Return whether the prediction is being computed. The call counts as a poll."""
    with _lock:
        if pk in _polled:
            _polled[pk] = time.monotonic()
        return pk in _polled


def _compute(prediction: Prediction) -> None:
    wish = Wish(prediction.verb, prediction.target, prediction.peer)
    bill: Bill | None = None
    try:
        for bill in prediction_client.estimates(prediction.cluster, wish, is_wanted=lambda: _is_wanted(prediction.pk)):
            predictions.told(prediction, bill)
    except prediction_client.NoForecast as error:
        if bill is None:  # otherwise the page keeps the estimate that it already shows
            predictions.told(prediction, {PROBLEM: str(error)} if _is_wanted(prediction.pk) else None)
    finally:
        with _lock:
            del _polled[prediction.pk]
        connections.close_all()


def _is_wanted(pk: int) -> bool:
    """On an overloaded server, the poll of a page that is still open may be waiting for a thread."""
    return time.monotonic() - _polled[pk] < ABANDONED_AFTER or load_monitor.overloaded.is_set()
