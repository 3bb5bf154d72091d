"""The job of an import: creates the objects on a cluster in virtual time, within the limits of a link."""

import shlex
from collections.abc import Iterator
from dataclasses import replace
from itertools import product

from core.analysis.resilience.baseline.applying import located
from core.analysis.resilience.baseline.nodes import ORDINARY
from core.analysis.resilience.baseline.plan import Plan
from core.analysis.resilience.manifests import BadInput, Document, Manifests
from core.lib.kube.errors import AlreadyExists, ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType, Request
from core.lib.kube.users import USERS
from core.lib.language import noted, noted_n
from core.simulator.engine.creation.beginning import Beginning
from core.simulator.engine.creation.clusters import REPLACEABLE_KINDS
from core.simulator.engine.injection.user_arrival import DELAY_MIN, PROXY_DELAY
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, take
from core.simulator.engine.lifecycle.shape import BadCluster
from core.simulator.jobs.work import metered
from core.teaching.applications.entry_points import annotations_for
from core.teaching.applications.planning import plan_import
from core.teaching.applications.recording import notes_configmap, workload_namespaces
from core.teaching.drills.setup import NODES_READY
from core.teaching.links.description import DEFAULTS
from core.teaching.links.limits import ScriptLimits
from core.teaching.links.setup import WORK_MAX, LimitedCluster, create_objects, settle
from core.teaching.scripts.virtual_cluster import ScriptFailed
from core.terminal.kubectl.manifest import documents
from core.terminal.kubectl.manifest.errors import line_errors
from core.terminal.kubectl.manifest.resources import requests_for, row_of

TRAFFIC_SECONDS = 5
PAGE = "cluster-viz: this page stands in for the files on your machine."

STARTING_NODES = noted("Starting the nodes")
STARTING_PODS = noted("Starting the Pods")
SENDING_USERS = noted("Sending users")
TOO_COSTLY = noted("the import was stopped, because the application took too much processor time or memory")


def run_import(manifests: Manifests, start: float) -> Iterator[str | Checkpoint | BadInput]:
    """In a job: yield sentences about the progress, and then the cluster or the problem. Raises ScriptFailed."""
    steps, work_left = _steps(manifests, start), WORK_MAX
    result: str | Checkpoint | None = ""
    while isinstance(result, str):
        try:
            result, work = metered(work_left, steps.__next__)
        except BadInput as error:
            yield error
            return
        except BadCluster as error:
            raise ScriptFailed(str(error)) from None
        if result is None:
            raise ScriptFailed(TOO_COSTLY)
        work_left -= work
        yield result


def _steps(manifests: Manifests, start: float) -> Iterator[str | Checkpoint]:
    planned = plan_import(manifests, start)
    plan, nodes = planned.plan, planned.nodes
    yield STARTING_NODES
    workers = nodes.count if nodes.size == ORDINARY else 0  # `Nodes.start` adds the others
    beginning = Beginning(DEFAULTS["members"], workers, DEFAULTS["profile"], ())
    with LimitedCluster.create(beginning, DEFAULTS["seed"], start) as cluster:
        cluster.run(NODES_READY)
        nodes.start(cluster)
        _write_pages(cluster, nodes.names, planned.web_directories)
        cluster.driver.limits = ScriptLimits(cluster.host.server.cache, nodes.count)
        yield noted_n("Creating {count} object", "Creating {count} objects", len(plan.documents))
        _create(cluster, plan)
        arrival = cluster.now() + DELAY_MIN
        _declare_users(cluster, plan)
        yield STARTING_PODS
        settle(cluster)
        while nodes.grow(cluster):
            settle(cluster)
        yield SENDING_USERS
        cluster.run(max(arrival - cluster.now(), PROXY_DELAY) + TRAFFIC_SECONDS)
        (request,) = requests_for([notes_configmap(cluster.look(), manifests, planned)])
        if errors := cluster.send([request]):  # such as a ResourceQuota of the input
            raise ScriptFailed(errors[0].message)
        cluster.save()
        yield take(cluster.cluster, now=cluster.now())


def _write_pages(cluster: LimitedCluster, nodes: list[str], directories: list[str]) -> None:
    for node, directory in product(nodes, map(shlex.quote, directories)):
        command = f"sudo mkdir -p {directory}; echo '{PAGE}' | sudo tee {directory}/index.html"
        cluster.shell(f"ssh {node} {shlex.quote(command)}")


def _create(cluster: LimitedCluster, plan: Plan) -> None:
    """Create the objects, and move those that the API server rejects to `plan.invalid`. Raises BadInput if all are."""
    by_id = {id(each.obj): each for each in plan.documents}
    objects = tuple(each.obj for each in plan.documents)

    def on_rejection(obj: Obj, error: ApiError) -> None:
        problem = _overwrite(cluster, obj, objects) if isinstance(error, AlreadyExists) else error
        if problem is not None:
            _reject(plan, by_id[id(obj)], problem, objects)

    create_objects(cluster, objects, on_rejection)
    supplied = {document.key for _, document in plan.supplied}
    if plan.invalid and not any(each.file and each.key not in supplied for each in plan.documents):
        raise BadInput(plan.invalid)


def _overwrite(cluster: LimitedCluster, obj: Obj, objects: tuple[Obj, ...]) -> ApiError | None:
    """Apply an object that every cluster has, such as the ServiceAccount `default`, and return the error."""
    row, metadata = row_of(obj, objects), obj["metadata"]
    namespace = metadata.get("namespace", "default") if row.namespaced else ""
    patch = Request("patch", row.name, namespace, metadata["name"], body=obj, patch_type=PatchType.MERGE)
    if obj["kind"] in REPLACEABLE_KINDS:
        delete = Request("delete", row.name, namespace, metadata["name"])
        return next(iter(cluster.send([delete, replace(patch, verb="create", name="")])), None)
    return next(iter(cluster.send([patch])), None)


def _reject(plan: Plan, document: Document, error: ApiError, objects: tuple[Obj, ...]) -> None:
    typed = documents.Document(document.obj, row_of(document.obj, objects), document.position)
    plan.reject(document, located(document, line_errors(typed, error)))


def _declare_users(cluster: LimitedCluster, plan: Plan) -> None:
    """An admission policy of the input can refuse the annotation. That entry point then has no users."""
    requests = [
        Request(
            "patch",
            entry.resource,
            *entry.key,
            body={"metadata": {"annotations": {USERS: value}}},
            patch_type=PatchType.MERGE,
        )
        for entry, value in annotations_for(cluster.look(), workload_namespaces(plan)).items()
    ]
    cluster.send(requests)
