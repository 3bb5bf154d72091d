"""The panel of a pod."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.unknown_images import unknown_containers
from core.lib.language import tr, trc
from core.web.dashboard.inspect.hands import hands
from core.web.dashboard.inspect.impairments import degradable
from core.web.dashboard.inspect.network_policies import policies_of_pod
from core.web.dashboard.inspect.panel import Act, Panel
from core.web.dashboard.inspect.pod import facts, words
from core.web.dashboard.inspect.usage_charts import usage_charts
from core.web.dashboard.inspect.widgets.yaml import highlighted
from core.web.dashboard.templatetags.formatting import ago


def pod(view: ClusterView, subject: str) -> Panel:
    """`subject`: NAMESPACE/NAME."""
    namespace, _, name = subject.partition("/")
    found = facts.read(view, namespace, name)
    brief = found.brief
    is_up = any(container.state == "running" for container in found.containers)
    return Panel(
        kick=tr("Pod"),
        title=name,
        tone="node" if brief.node else "sch",  # the colour of who has it in hand
        why=words.why(found),
        figures=(
            (tr("status"), brief.word),
            (tr("node"), brief.node or trc("node", "none yet")),
            (tr("Pod IP"), brief.address or "–"),
            (tr("restarts"), brief.restarts),
            (tr("namespace"), namespace),
            (tr("created"), ago(found.age)),
        ),
        acts=(Act("kill", f"pod/{subject}", label=tr("Kill containers")),) if is_up and not found.silence else (),
        commands=(f"kubectl -n {namespace} describe pod {name}", f"kubectl -n {namespace} logs {name}"),
        facts=found,
        degradable=degradable(view, f"pod/{subject}"),
        rows={
            "usage_charts": usage_charts(view, view.objects.get("pods", namespace, name)),
            "steps": [
                (tr(words.STEPS[step.type]), step) for step in found.steps if not (step.is_done and found.life.first)
            ],
            "unknown_images": unknown_containers(view.find("pods", namespace, name)),
            "policy_selection": policies_of_pod(view, view.find("pods", namespace, name)),
            "upcoming": words.upcoming(found.next),
        },
        yaml=highlighted(view.served(view.find("pods", namespace, name))),
        hands=hands(view.find("pods", namespace, name)),
    )
