"""How many pods there should be, and the sum that says so."""

from core.controllers.workloads.autoscaler.calculator import TOLERANCE
from core.dashboard.inspect.autoscaler.facts import Autoscaler, Metric
from core.dashboard.inspect.panel import Why, well
from core.language import tr, trn


def why(found: Autoscaler) -> Why:
    """The sentence on top of one that does what it is for; what keeps another from that says `core/why/autoscaler.py`."""
    return well(tr("How many pods should there be? {count}, so that they use what they should.", count=found.desired))


def is_met(metric: Metric) -> bool:
    """Whether nothing would be done for it."""
    return metric.ratio is not None and abs(1 - metric.ratio) <= TOLERANCE


def reckoned(metric: Metric, pods: int) -> str:
    """The sum: `4 pods × 180% ÷ 50% = 14.4, so 15`."""
    if metric.ratio is None:
        return tr("should be {target}; nothing is known of what it is", target=metric.target)
    made = trn(
        "{count} pod × {now} ÷ {target} = {result:.1f}",
        "{count} pods × {now} ÷ {target} = {result:.1f}",
        pods,
        now=metric.now,
        target=metric.target,
        result=metric.ratio * pods,
    )
    return (
        tr("{sum}: near enough", sum=made)
        if is_met(metric)
        else tr("{sum}, so {pods}", sum=made, pods=metric.proposes(pods))
    )
