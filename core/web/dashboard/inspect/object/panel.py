"""The panel of any object that has none of its own."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.history import path_of
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.lib.kube.customresources import CustomResource
from core.lib.kube.node_pools import machines_in
from core.lib.language import tr
from core.linux.network.objects import POLICIES
from core.web.dashboard.inspect.hands import hands
from core.web.dashboard.inspect.network_policies import pods_of_policy
from core.web.dashboard.inspect.node_pools import ABOUT, pool_acts, pools_in
from core.web.dashboard.inspect.object import custom, facts, words
from core.web.dashboard.inspect.panel import Panel, well
from core.web.dashboard.inspect.silence import stale
from core.web.dashboard.inspect.usage_charts import usage_charts
from core.web.dashboard.inspect.veil import is_veiled, veiled
from core.web.dashboard.inspect.widgets.yaml import highlighted
from core.web.dashboard.templatetags.formatting import ago

MADE_SHOWN = 60


def thing(view: ClusterView, subject: str) -> Panel:
    """`subject`: RESOURCE/NAMESPACE/NAME or RESOURCE/NAME."""
    found = facts.read(view, subject)
    resource, option = found.resource, f"-n {found.namespace} " if found.namespace else ""
    if isinstance(resource, CustomResource):
        why, figures = custom.why(resource), custom.columns(view, resource, found.obj)
        made = custom.dependents(view, found.obj)
    else:
        why, figures, made = words.why(found), list(words.numbers(found.workload)), list(map(words.child, found.made))
    is_pool = found.obj in pools_in(view)
    is_policy = resource.name == POLICIES and EXPLANATIONS not in view.hidden
    return Panel(
        kick=resource.kind,
        title=found.name,
        tone="ctl",
        why=well(tr(ABOUT)) if is_pool else why,
        acts=tuple(pool_acts(view, found.name)) if is_pool else (),
        notes=stale(view),
        figures=(
            (tr("namespace"), found.namespace or "–"),
            (tr("created"), ago(found.age)),
            ("resourceVersion", found.revision),
            *figures,
        ),
        commands=(
            f"kubectl {option}get {resource.plural} {found.name} -o yaml",
            f"kubectl {option}describe {resource.singular} {found.name}",
        ),
        facts=found,
        rows={
            "machines": machines_in(found.obj) if is_pool else (),
            "usage_charts": usage_charts(view, found.obj),
            "policy_selection": pods_of_policy(view, found.obj) if is_policy else None,
            "made": made[:MADE_SHOWN],
            "more": max(0, len(made) - MADE_SHOWN),
            "key": path_of(resource.name, found.namespace, found.name),
            "hides": is_veiled(found.obj),
        },
        yaml=highlighted(veiled(view.served(found.obj))),
        hands=hands(found.obj, resource),
    )
