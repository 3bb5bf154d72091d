"""Decides a request of a `DryRunSeries` in a batch of its own, whose writes are never proposed to etcd."""

from core.kubernetes.apiserver.processing import pipeline
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.trace import Stage
from core.lib.kube.dry_runs import DryRunSeries, NeedsController, Unstored
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.lib.kube.resources import CRDS


def decide_in_series(request: Request, series: DryRunSeries, batch: Batch) -> Obj:
    """Return the response, and set the result of the series. Raises ApiError or Deferred."""
    scratch = batch.scratch(series.earlier)
    try:
        answer = pipeline.decide(request, scratch)
    except ApiError as error:
        if error.premature and batch.find("namespaces", "", request.namespace) is None:
            raise NeedsController(error.message) from None
        raise
    finally:
        batch.has_drawn = scratch.has_drawn
        batch.trace.withdraw(Stage.ETCD)
    series.result = Unstored(scratch.staged, scratch.registry if CRDS in scratch.staged else None)
    return answer
