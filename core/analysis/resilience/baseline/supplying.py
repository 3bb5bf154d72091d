"""Plans the objects and nodes of an application, and supplies what its manifests need but do not define.

The import of an application and the resilience report share these steps. They need no cluster, and correct no mistake.
Jobs, node ports, images and replicas stay as they are written.
"""

from dataclasses import replace

from core.analysis.resilience.baseline import exported, references, replicas, selection, storage
from core.analysis.resilience.baseline.nodes import Nodes, nodes_for
from core.analysis.resilience.baseline.placement import adapt_placement
from core.analysis.resilience.baseline.plan import Plan
from core.analysis.resilience.manifests.model import BadInput, Manifests
from core.analysis.resilience.results import Options
from core.lib.kube.objects import clone


def selected_plan(manifests: Manifests) -> Plan:
    """Return copies of the objects that a new cluster can take. Raises BadInput if all are invalid."""
    documents = [replace(each, obj=clone(each.obj)) for each in manifests.documents]
    plan = Plan(documents, list(manifests.assumptions), list(manifests.untested), invalid=list(manifests.invalid))
    selection.select(plan)
    if plan.invalid and not plan.documents:
        raise BadInput(plan.invalid)
    exported.remove_cluster_state(plan)
    return plan


def supply(plan: Plan, options: Options) -> Nodes:
    """Add what the objects need, and return nodes that can run them. Raises BadInput."""
    replicas.check_size(plan, options.nodes)
    references.add_namespaces(plan)
    references.add_accounts_and_classes(plan)
    references.add_configuration(plan)
    storage.provide_storage(plan)
    nodes = nodes_for(plan, options)
    adapt_placement(plan, nodes)
    return nodes
