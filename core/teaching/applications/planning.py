"""Turns manifests into the objects and nodes of a new cluster. This needs no cluster."""

from dataclasses import dataclass, replace

from core.analysis.references.stand_ins import infer
from core.analysis.resilience.baseline.nodes import Nodes
from core.analysis.resilience.baseline.plan import Plan
from core.analysis.resilience.baseline.selection import EXTENSIONS
from core.analysis.resilience.baseline.supplying import selected_plan, supply
from core.analysis.resilience.manifests import BadInput, Document, Manifests
from core.analysis.resilience.manifests.model import bad_input
from core.analysis.resilience.results import Assumption, Options
from core.kubernetes.runtime.descriptions.configmaps import LAB, shared_configmaps
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.registry import BUILT_IN
from core.lib.kube.stand_ins import IMAGES_KEY, configmaps_of, image_list, images_in
from core.lib.language import noted
from core.teaching.applications import add_ons, databases, services, unknowns
from core.terminal.kubectl.cli.kustomize.items import all_maps

WORKERS, ZONES = 3, 3

NOT_SIMULATED = noted("{object} needs an operator or a controller that is not simulated, so it is left out.")
NOTHING_TO_RUN = noted("the input has no object that the simulated cluster can run")


@dataclass(frozen=True, slots=True)
class ImportPlan:
    """`add_ons` and `not_simulated` have the sentences that the shared `plan` has no place for."""

    plan: Plan
    nodes: Nodes
    add_ons: list[Assumption]
    not_simulated: list[Assumption]
    web_directories: list[str]  # on each node


def plan_import(manifests: Manifests, now: float) -> ImportPlan:
    """Raises BadInput."""
    of_gateways = list(filter(add_ons.is_of_gateway_api, manifests.documents))
    not_simulated = [each for each in manifests.documents if _needs_operator(each)]
    left_out = set(map(id, (*of_gateways, *not_simulated)))
    others = tuple(each for each in manifests.documents if id(each) not in left_out)
    plan = selected_plan(replace(manifests, documents=others, untested=()))
    plan.invalid += plan.untested  # objects of API versions that Kubernetes no longer serves
    if not plan.documents:
        raise BadInput(plan.invalid) if plan.invalid else bad_input(NOTHING_TO_RUN)
    plan.documents += [*of_gateways, *add_ons.local_default_class(plan.documents)]
    add_on_notes = [*add_ons.serve_ingresses(plan), *add_ons.serve_gateways(plan)]
    add_ons.add_certificates(plan, now)
    add_ons.label_controller_namespace(plan)
    services.add_services(plan)
    databases.add_databases(plan)
    nodes = supply(plan, _options_for(plan))
    unknowns.add_required_variables(plan)
    unknowns.use_directories(plan)
    _add_images(plan, manifests)
    notes = [each.note(NOT_SIMULATED.format(object=each.title)) for each in not_simulated]
    return ImportPlan(plan, nodes, add_on_notes, notes, unknowns.web_directories(plan))


def _needs_operator(document: Document) -> bool:
    group = document.api_version.rpartition("/")[0]
    is_custom = "." in group and group not in BUILT_IN.by_group
    is_extension = document.kind in (*EXTENSIONS, "CustomResourceDefinition")
    return (is_custom or is_extension) and not add_ons.is_of_gateway_api(document)


def _options_for(plan: Plan) -> Options:
    """With one zone, a Pod's disk can follow it to any node. Only manifests that mention zones get several."""
    maps = (each for document in plan.documents for each in all_maps(document.obj.get("spec")))
    texts = (text for each in maps for pair in each.items() for text in pair if isinstance(text, str))
    has_zones = any(text.endswith("/zone") for text in texts)
    return Options(nodes=2 * ZONES, zones=ZONES) if has_zones else Options(nodes=WORKERS, zones=1)


def _add_images(plan: Plan, manifests: Manifests) -> None:
    """Add the ConfigMaps with the descriptions of the input, and with the settings of the stand-ins."""
    for configmap in shared_configmaps(LAB, manifests.images):
        _add_configmap(plan, configmap)
    inferred = infer([each.obj for each in plan.documents])
    for configmap in configmaps_of(inferred.settings, inferred.images):
        _add_configmap(plan, configmap)


def _add_configmap(plan: Plan, configmap: Obj) -> None:
    """The export of a simulated cluster has the ConfigMap already. Its entries win, because a user can have edited them."""
    namespace, name = key_of(configmap)
    exported = plan.find("ConfigMap", name, namespace)
    if exported is None:
        plan.documents.append(Document(configmap))
        return
    images = images_in(configmap) | images_in(exported.obj)
    exported.obj["data"] = configmap["data"] | (exported.obj.get("data") or {})
    if images:
        exported.obj["data"][IMAGES_KEY] = image_list(images)
