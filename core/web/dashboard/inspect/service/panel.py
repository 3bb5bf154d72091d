"""The panel of a Service, and the list of all."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.wellknown import SERVICE_NAME
from core.lib.language import tr
from core.web.dashboard.inspect import traffic
from core.web.dashboard.inspect.hands import hands
from core.web.dashboard.inspect.impairments import degradable
from core.web.dashboard.inspect.load import load_acts, load_of
from core.web.dashboard.inspect.panel import Panel, well
from core.web.dashboard.inspect.service import facts, words
from core.web.dashboard.inspect.silence import stale
from core.web.dashboard.inspect.waterfall import example_links
from core.web.dashboard.inspect.widgets.yaml import highlighted


def service(view: ClusterView, subject: str) -> Panel:
    """`subject`: NAMESPACE/NAME."""
    namespace, _, name = subject.partition("/")
    found = facts.read(view, namespace, name)
    requests = load_of(view, found.key)
    return Panel(
        kick=tr("Service"),
        title=name,
        tone="net",
        why=words.why(found),
        notes=stale(view),
        figures=(
            (tr("cluster IP"), found.address or "–"),
            (tr("ports"), ", ".join(found.ports) or "–"),
            (tr("type"), found.type),
            (tr("ready endpoints"), tr("{count} of {total}", count=found.ready, total=len(found.endpoints))),
            (tr("selector"), found.selector or "–"),
            (tr("namespace"), namespace),
            (tr("added load"), tr("{count} requests/s", count=requests)),
        ),
        acts=load_acts(found.key, requests) if found.selector else (),
        commands=(
            f"kubectl -n {namespace} get service,endpointslices -l {SERVICE_NAME}={name}",
            f"iptables-save -t nat | grep {subject}",
        ),
        facts=found,
        degradable=degradable(view, f"service/{subject}"),
        rows={
            "rules": facts.rules(view, found),
            "counted": traffic.of_service(view, str(found.key)),
            "examples": example_links(view, str(found.key)),
        },
        yaml=highlighted(view.served(view.find("services", namespace, name))),
        hands=hands(view.find("services", namespace, name)),
    )


def services(view: ClusterView, subject: str) -> Panel:
    """There is one list; `subject` is empty."""
    found = facts.every(view)
    return Panel(
        kick=tr("networking"),
        title=tr("Services"),
        tone="net",
        why=well(
            tr(
                "What is a Service? A stable name and IP address for a changing set of Pods. Open a Service to send "
                "a packet to it."
            )
        ),
        notes=stale(view),
        figures=((tr("Services"), len(found)),),
        commands=("kubectl get services,endpointslices -A",),
        rows={"rows": [(f"service/{one.key}", one.key, one.type, words.tally(one), not one.ready) for one in found]},
    )
