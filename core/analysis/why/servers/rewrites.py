"""An Ingress passes a prefix on to a server that has its pages at the root."""

from core.analysis.references.model import Field, Path
from core.analysis.why import ingress
from core.analysis.why.answer import Clause
from core.analysis.why.mismatches import with_correction
from core.analysis.why.request_paths import pods_of
from core.analysis.why.servers.model import Finding, Unserved
from core.analysis.why.view import View
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.ingresses import INGRESSES, REWRITE_TARGET, USE_REGEX, backend_fields
from core.lib.kube.objects import Obj, annotations_of
from core.lib.language import tr

REST = "(/|$)(.*)"


def at_ingress(request: Unserved, call: FailedCall, finding: Finding) -> Clause | None:
    """Return the rule that sent a path which the server lacks. Remove its prefix if the server has the rest."""
    view = request.view
    clause = ingress.at_backend(view, call, request.shown(call.path))
    obj = view.objects.get(INGRESSES, *call.via.split("/")[1:])
    if not (clause and clause.mismatch and obj) or clause.mismatch.correction or REWRITE_TARGET in annotations_of(obj):
        return clause
    rules = {
        path[:-1]: "/" + route.partition("/")[2].rstrip("/") for path, route, _ in backend_fields(obj) if route != "*"
    }
    prefix = rules.get(clause.mismatch.field.path[:-1], "/")
    is_served = call.path.startswith(prefix) and (call.path.removeprefix(prefix) or "/") in finding.paths
    if not is_served or "/" in rules.values() or not _are_alike(view, obj, request.container.spec["image"]):
        return clause
    advice = tr(
        "To remove the prefix, set the path to {path}, pathType to ImplementationSpecific, and {name} to /$2.",
        path=prefix + REST,
        name=REWRITE_TARGET,
    )
    clause = clause._replace(mismatch=clause.mismatch._replace(advice=advice))
    edits: list[tuple[Path, str]] = [(("metadata", "annotations", USE_REGEX), "true")]
    for path, each in rules.items():
        edits += [((*path, "path"), each + REST), ((*path, "pathType"), "ImplementationSpecific")]
    return with_correction(clause, Field.of(INGRESSES, obj, ("metadata", "annotations", REWRITE_TARGET)), "/$2", *edits)


def _are_alike(view: View, obj: Obj, image: str) -> bool:
    """The annotation applies to all rules, and a server of another image may expect its prefix."""
    names = {backend["name"] for _, _, backend in backend_fields(obj)}
    services = filter(None, (view.objects.get("services", obj["metadata"]["namespace"], name) for name in names))
    pods = (pod for service in services for pod in pods_of(view, service))
    return all(any(each["image"] == image for each in pod["spec"]["containers"]) for pod in pods)
