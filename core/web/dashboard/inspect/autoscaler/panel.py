"""The panel of a HorizontalPodAutoscaler."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.workloads.autoscaler.controller import AUTOSCALERS
from core.lib.language import tr
from core.web.dashboard.inspect.autoscaler import facts, words
from core.web.dashboard.inspect.hands import hands
from core.web.dashboard.inspect.load import load_acts
from core.web.dashboard.inspect.panel import Panel
from core.web.dashboard.inspect.silence import stale
from core.web.dashboard.inspect.widgets.yaml import highlighted
from core.web.dashboard.templatetags.formatting import ago


def autoscaler(view: ClusterView, subject: str) -> Panel:
    """`subject`: NAMESPACE/NAME."""
    found = facts.read(view, subject)
    namespace, name = found.key
    return Panel(
        kick=tr("horizontal pod autoscaler"),
        title=name,
        tone="ctl",
        why=words.why(found),
        notes=stale(view),
        figures=(
            (tr("Pods"), found.current),
            (tr("desired replicas"), found.desired),
            (tr("replica range"), tr("{least} to {most}", least=found.least, most=found.most)),
            (tr("last scaled"), ago(found.age)),
            *(
                (tr("added load on {service}", service=service.name), tr("{count} requests/s", count=requests))
                for service, requests in found.services
            ),
        ),
        acts=tuple(act for service, requests in found.services for act in load_acts(service, requests)),
        commands=(f"kubectl -n {namespace} describe hpa {name}", f"kubectl -n {namespace} top pods"),
        facts=found,
        rows={"sums": [(metric.name, words.reckoned(metric, found.current)) for metric in found.metrics]},
        yaml=highlighted(view.served(view.find(AUTOSCALERS, namespace, name))),
        hands=hands(view.find(AUTOSCALERS, namespace, name)),
    )
