"""Corrects what keeps the name of an existing Service from resolving."""

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause
from core.analysis.why.corrections.command_lines import SHELL_VARIABLE
from core.analysis.why.corrections.fields import value_at
from core.analysis.why.mismatches import with_correction
from core.analysis.why.view import View
from core.kubernetes.controllers.network.endpointutil import is_headless
from core.lib.kube.objects import Obj
from core.linux.network.dns import DOMAIN
from core.linux.network.dns_misses import service_key


def with_dns_policy(clause: Clause, caller: Obj, policy: str) -> Clause:
    """Use the cluster's DNS, unless the Pod names servers of its own."""
    if value_at(caller, ("spec", "dnsConfig", "nameservers")):
        return clause
    return with_correction(clause, Field.of("pods", caller, ("spec", "dnsPolicy")), policy)


def with_full_alias(view: View, clause: Clause, alias: Field) -> Clause:
    """Complete an `externalName` that is the short name of another Service."""
    key = service_key(alias.value, alias.namespace)
    if key == (alias.namespace, alias.name) or not view.objects.get("services", *key):
        return clause
    return with_correction(clause, alias, f"{key.name}.{key.namespace}.svc.{DOMAIN}")


def with_expansion(clause: Clause, caller: Obj, variable: Field) -> Clause:
    """Write `$NAME` as `$(NAME)` in the value of a variable, if an earlier one has that name."""
    path = variable.path[:5]
    if variable.resource != "pods" or path[3:4] != ("env",) or not (text := value_at(caller, (*path, "value"))):
        return clause
    earlier = {each["name"] for each in value_at(caller, path[:4])[: path[4]]}
    names = {braced or plain for braced, plain in SHELL_VARIABLE.findall(text)}
    if not names or not names <= earlier:
        return clause
    return with_correction(clause, variable._replace(path=(*path, "value")), SHELL_VARIABLE.sub(r"$(\1\2)", text))


def with_subdomain(view: View, clause: Clause, field: Field, name: str) -> Clause:
    """Name the Service through which a Pod is called, unless the Pod has its DNS name in another one."""
    current = view.objects.get("services", field.namespace, field.value)
    return clause if current and is_headless(current) else with_correction(clause, field, name)
