"""The rules for calls that failed: the caller's host name, and the policy or binding that was meant to admit it."""

import re
from collections.abc import Iterator

from core.analysis.incidents.fixes.proposals.candidates import is_forgotten, meant_services
from core.analysis.incidents.fixes.proposals.model import Proposal, user_objects
from core.analysis.incidents.fixes.proposals.names import near_object
from core.analysis.incidents.fixes.proposals.services import exclusive_labels
from core.analysis.incidents.fixes.proposals.texts import replaced_host
from core.analysis.readmodel.failure_series import SERIES_SECONDS
from core.analysis.references import access, selectors
from core.analysis.references.calls import recent_failures
from core.analysis.references.inputs import PODS, Inputs
from core.analysis.references.model import Field, State
from core.analysis.why.corrections.fields import value_at
from core.analysis.why.similarity import has_same_stem, is_near
from core.lib.confidential import MASK
from core.lib.kube.failed_calls import ABSOLUTE, FailedCall
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import workload_of
from core.lib.kube.services import selects
from core.lib.kube.wellknown import NAMESPACE_NAME
from core.linux.network.dns_misses import Miss, Reason, is_internal, why_unresolved

HOST = re.compile(r"([\w-]+)(?:\.([\w-]+)(\.svc(?:\.cluster\.local)?)?)?")


def near_host(inputs: Inputs, call: FailedCall, caller: Obj) -> Iterator[Proposal]:
    """Call the Service with a near name, or with the same name in another namespace, but not the caller's own."""
    if MASK in inputs.view.secrets.masked(caller, call.target) or not is_internal(inputs.index, call.target):
        return
    miss = why_unresolved(inputs.index, caller, call.target)
    if miss.reason in (Reason.DOMAIN, Reason.SYNTAX) or (miss.reason == Reason.SEARCH and call.verb == ABSOLUTE):
        yield from replaced_host(inputs, caller, call.target, miss.found)
    elif miss.reason == Reason.SERVICE and (host := HOST.fullmatch(call.target)):
        if is_forgotten(inputs, Field("services", *miss.service)):
            return
        for name in _near_hosts(inputs, caller, host) or _only_hosts(inputs, caller, host, miss):
            yield from replaced_host(inputs, caller, call.target, name)


def _near_hosts(inputs: Inputs, caller: Obj, host: re.Match[str]) -> list[str]:
    written, home, names = host[1], host[2] or key_of(caller).namespace, []
    for service in user_objects(inputs, "services"):
        namespace, name = key_of(service)
        if selects(service, caller):
            continue
        if name == written:
            names.append(f"{name}.{namespace}{host[3] or ''}")
        elif namespace == home and is_near(written, name):
            names.append(name + host[0].removeprefix(written))
    return names


def _only_hosts(inputs: Inputs, caller: Obj, host: re.Match[str], miss: Miss) -> list[str]:
    """The explanation names the most similar Services, so another one would be a second candidate.

    Among several, such as a primary and its replica, only one that differs in generic words is clearly meant.
    """
    names = meant_services(inputs, caller, miss.service)
    if miss.rivals:
        names = (name for name in names if has_same_stem(miss.service.name, name))
    return [
        name + host[0].removeprefix(host[1]) for name in names if not miss.found or name in (miss.found, *miss.rivals)
    ]


def refused_peer(inputs: Inputs, call: FailedCall, caller: Obj) -> Iterator[Proposal]:
    """Replace a peer that matches no Pod with the caller, if the policies admit no one and refuse no one else.

    A typed call is no reason for that, because it is also how you test that a policy refuses others.
    """
    if call.is_exec:
        return
    policies, namespace = call.policy.split(","), key_of(caller).namespace
    peers = [
        each
        for each in selectors.peers(inputs)
        if "/".join(each.source.address[1:]) in policies and "from" in each.source.path
    ]
    clients = (each.client for each in recent_failures(inputs.view, SERIES_SECONDS) if each.policy == call.policy)
    refused = {workload_of(pod) for client in clients if client and (pod := inputs.get(PODS, *client.split("/")))}
    is_only = len(refused) == 1 and all(each.state == State.BROKEN for each in peers)
    for source in (each.source for each in peers if each.state == State.BROKEN):
        entry = value_at(inputs.get(*source.address), source.path)
        written = value_at(entry, ("podSelector", "matchLabels")) or {}
        is_remote = namespace != source.namespace
        is_meant = is_only and is_remote == ("namespaceSelector" in entry)
        if is_meant and (labels := exclusive_labels(inputs, caller, written)):
            home = {"namespaceSelector": {"matchLabels": {NAMESPACE_NAME: namespace}}} if is_remote else {}
            yield Proposal(source.address, {source.path: {"podSelector": {"matchLabels": labels}, **home}})


def refused_account(inputs: Inputs, call: FailedCall, caller: Obj) -> Iterator[Proposal]:
    """Correct a binding that nearly names the caller's ServiceAccount, or that binds only it to a misspelled role."""
    namespace, name = key_of(caller).namespace, caller["spec"].get("serviceAccountName", "default")
    if name == "default" or call.user != f"system:serviceaccount:{namespace}:{name}":
        return
    roles = {each.source.address: each for each in access.roles(inputs)}
    for subject in access.subjects(inputs):
        source, missing = subject.source, subject.missing
        if source.namespace not in ("", call.namespace):
            continue
        if missing and (missing.name == name or (missing.namespace == namespace and is_near(missing.name, name))):
            yield Proposal(source.address, {(*source.path, "name"): name, (*source.path, "namespace"): namespace})
        is_alone = len(value_at(inputs.get(*source.address), ("subjects",))) == 1
        if not missing and is_alone and subject.found[0].address[1:] == (namespace, name):
            yield from near_object(inputs, roles[source.address])
