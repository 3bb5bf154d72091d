"""The names in the API of Chaos Mesh, and which kinds of experiment are simulated."""

from core.lib.kube.objects import Obj
from core.lib.kube.requests import AUTHENTICATED, MASTERS, User
from core.lib.language import noted

GROUP = "chaos-mesh.org"
API_VERSION = f"{GROUP}/v1alpha1"
LITMUS_GROUP = "litmuschaos.io"

SCHEDULE = "Schedule"
TEMPLATES = {
    "PodChaos": "podChaos",
    "NetworkChaos": "networkChaos",
    "StressChaos": "stressChaos",
    "DNSChaos": "dnsChaos",
}
"""Each simulated kind of experiment, with the field that holds its spec in a Schedule."""
RESOURCES = {kind: f"{kind.lower()}.{GROUP}" for kind in TEMPLATES} | {SCHEDULE: f"schedules.{GROUP}"}

PAUSE = f"experiment.{GROUP}/pause"
FINALIZER = "chaos-mesh/records"
FROM_INSTRUCTOR = "cluster-viz.dev/from-instructor"
"""The annotation of an instructor's experiment in a student's cluster. A client cannot set or remove it."""
CONTROLLER = User("system:chaos-controller-manager", (MASTERS, AUTHENTICATED))

NOT_SIMULATED = noted("{kind} is not simulated; use one of these Chaos Mesh kinds: {kinds}")
NO_LITMUS = noted(
    "Litmus is not simulated, so this {kind} injects no fault; use one of these Chaos Mesh kinds: {kinds}"
)
INSTALL = noted("to install the Chaos Mesh add-on, run: kubectl apply -f /usr/share/addons/chaos-mesh.yaml")


def is_chaos_mesh(obj: Obj) -> bool:
    """Return whether a document is in the API group of Chaos Mesh, whatever its kind."""
    return str(obj.get("apiVersion")).startswith(f"{GROUP}/")


def is_litmus(obj: Obj) -> bool:
    """Return whether a document is in the API group of Litmus."""
    return str(obj.get("apiVersion")).startswith(f"{LITMUS_GROUP}/")


def unsupported_kind(obj: Obj) -> str:
    """Return why the kind of a document cannot run as an experiment, or an empty string."""
    kind = str(obj.get("kind"))[:63]
    if is_chaos_mesh(obj) and kind in RESOURCES:
        return ""
    return (NO_LITMUS if is_litmus(obj) else NOT_SIMULATED).format(kind=kind, kinds=", ".join(RESOURCES))


def missing_kind_hint(api_version: str, kind: str) -> str:
    """Return what to do if a cluster does not serve a kind of Chaos Mesh or Litmus. It is empty for other kinds."""
    obj = {"apiVersion": api_version, "kind": kind}
    if api_version != API_VERSION and not is_litmus(obj):
        return ""
    return unsupported_kind(obj) or INSTALL


def is_replaced_webhook(webhook: Obj, group: str) -> bool:
    """Return whether a webhook is one of Chaos Mesh's own for a request in `group`. The API server does its work."""
    return group == GROUP and webhook["name"].endswith(".kb.io")
