"""Gives a database's client the user, database or password of its server. It copies references, but no password."""

from core.analysis.references.model import Field
from core.analysis.references.names import FIELDS
from core.analysis.why.answer import Clause
from core.analysis.why.corrections.fields import end_of
from core.analysis.why.mismatches import with_advice, with_correction
from core.analysis.why.request_paths import pods_of
from core.analysis.why.view import View
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj, key_of
from core.lib.language import tr
from core.linux.network.dns_misses import service_key

ROOT = {"value": "root"}


def with_server_setting(view: View, clause: Clause, call: FailedCall, caller: Obj) -> Clause:
    """Set the variable for which the server has refused a login."""
    service = view.objects.get("services", *service_key(call.target, key_of(caller).namespace))
    server = next(iter(pods_of(view, service)), None) if service else None
    if not (server and call.verb and len(caller["spec"]["containers"]) == 1):
        return clause
    desired = _desired(view, call, caller, server)
    written = _variable(view, caller, call.verb)
    is_out_of_reach = "valueFrom" in desired and key_of(server).namespace != key_of(caller).namespace
    is_stored_elsewhere = (
        "valueFrom" in written and call.cause != Cause.WRONG_PASSWORD
    )  # that object may be the mistake
    if not desired or desired == written or is_out_of_reach or is_stored_elsewhere:
        return clause
    variables = ("spec", "containers", 0, "env")
    names = [each["name"] for each in caller["spec"]["containers"][0].get("env") or ()]
    path = (*variables, names.index(call.verb)) if call.verb in names else end_of(caller, variables)
    clause = with_correction(clause, Field.of("pods", caller, path), {"name": call.verb} | desired)
    if desired is ROOT:
        return with_advice(clause, tr("Set {variable} to root.", variable=call.verb))
    return clause


def _desired(view: View, call: FailedCall, caller: Obj, server: Obj) -> Obj:
    """Return the `value` or `valueFrom` that the client needs, or nothing."""
    user, password, root_password, database = (
        _variable(view, server, f"MARIADB_{name}") or _variable(view, server, f"MYSQL_{name}")
        for name in ("USER", "PASSWORD", "ROOT_PASSWORD", "DATABASE")
    )
    prefix = call.verb.rpartition("_")[0]
    if call.cause == Cause.NO_SUCH_DATABASE:
        return database
    if call.cause == Cause.NO_SUCH_USER:
        has_root_password = root_password and _variable(view, caller, f"{prefix}_PASSWORD") == root_password != password
        return ROOT if has_root_password or (root_password and not user) else user
    own_user = _variable(view, caller, f"{prefix}_USER")
    desired = root_password if own_user == ROOT else password if own_user == user else {}
    return desired if "valueFrom" in desired else {}


def _variable(view: View, pod: Obj, name: str) -> Obj:
    """Return the `value` or `valueFrom` of a variable, also if it comes from `envFrom`, or nothing if it is not set."""
    for container in pod["spec"]["containers"]:
        for each in reversed(container.get("env") or ()):
            if each["name"] == name:
                return {key: each[key] for key in ("value", "valueFrom") if key in each}
        for entry in reversed(container.get("envFrom") or ()):
            for field in entry.keys() & FIELDS:
                source = view.objects.get(FIELDS[field], key_of(pod).namespace, entry[field].get("name", "")) or {}
                if name in (source.get("data") or ()) and not entry.get("prefix"):
                    return {"valueFrom": {field.replace("Ref", "KeyRef"): {"name": entry[field]["name"], "key": name}}}
    return {}
