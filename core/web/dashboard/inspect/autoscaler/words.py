"""How many pods there should be, and the calculation of that number."""

from core.kubernetes.controllers.workloads.autoscaler.calculator import TOLERANCE
from core.lib.language import tr, trn
from core.web.dashboard.inspect.autoscaler.facts import Autoscaler, Metric
from core.web.dashboard.inspect.panel import Why, well


def why(found: Autoscaler) -> Why:
    """The first sentence for an autoscaler that works. `core/analysis/why/autoscaler.py` explains one that does not."""
    return well(
        tr(
            "How many replicas are needed? {count}, to keep the average usage per Pod close to the target.",
            count=found.desired,
        )
    )


def is_met(metric: Metric) -> bool:
    """Whether nothing would be done for it."""
    return metric.ratio is not None and abs(1 - metric.ratio) <= TOLERANCE


def reckoned(metric: Metric, pods: int) -> str:
    """The sum: `4 pods × 180% ÷ 50% = 14.4, so 15`."""
    if metric.ratio is None:
        return tr("the target is {target}; the current value is unknown", target=metric.target)
    made = trn(
        "{count} Pod × {now} ÷ {target} = {result:.1f}",
        "{count} Pods × {now} ÷ {target} = {result:.1f}",
        pods,
        now=metric.now,
        target=metric.target,
        result=metric.ratio * pods,
    )
    return (
        tr("{sum}: within tolerance", sum=made)
        if is_met(metric)
        else tr("{sum}, rounded up to {pods}", sum=made, pods=metric.proposes(pods))
    )
