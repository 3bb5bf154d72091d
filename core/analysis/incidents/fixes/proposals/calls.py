"""The rules for calls that failed: the caller's host name, and the policy or binding that was meant to admit it."""

import re
from collections.abc import Iterator

from core.analysis.incidents.fixes.proposals.model import Proposal, fields_in, user_objects, value_at
from core.analysis.incidents.fixes.proposals.names import near_object
from core.analysis.incidents.fixes.proposals.services import exclusive_labels
from core.analysis.readmodel.failure_series import SERIES_SECONDS
from core.analysis.references import access, selectors
from core.analysis.references.calls import recent_failures
from core.analysis.references.inputs import PODS, Inputs
from core.analysis.references.model import Field, State
from core.analysis.references.names import CONFIGMAPS, used_by
from core.analysis.why.similarity import corrected_labels, is_near
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.masking import MASK
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import workload_of
from core.lib.kube.services import selects
from core.lib.kube.wellknown import NAMESPACE_NAME

HOST = re.compile(r"([\w-]+)(?:\.([\w-]+)(\.svc(?:\.cluster\.local)?)?)?")


def near_host(inputs: Inputs, call: FailedCall, caller: Obj) -> Iterator[Proposal]:
    """Call the Service with a near name, or with the same name in another namespace, but not the caller's own."""
    host = HOST.fullmatch(call.target)
    if not host or MASK in inputs.view.secrets.masked(caller, call.target):
        return
    written, home = host[1], host[2] or key_of(caller).namespace
    for service in () if inputs.get("services", home, written) else user_objects(inputs, "services"):
        namespace, name = key_of(service)
        if selects(service, caller):
            continue
        if name == written:
            yield from _replace_host(inputs, caller, call.target, f"{name}.{namespace}{host[3] or ''}")
        elif namespace == home and is_near(written, name):
            yield from _replace_host(inputs, caller, call.target, name + call.target.removeprefix(written))


def _replace_host(inputs: Inputs, caller: Obj, old: str, new: str) -> Iterator[Proposal]:
    """Replace a host in the Pod or in a ConfigMap. Outside a URL, a word that occurs twice need not be the host."""
    pod = Field.of(PODS, caller).address
    fields = [
        (pod, *each) for each in fields_in(caller["spec"], ("spec",)) if {"command", "args", "value"} & {*each[0][-2:]}
    ]
    for resource, _, name in (each.rstrip("?").partition("/") for each in used_by(caller)):
        if resource == CONFIGMAPS and (obj := inputs.get(resource, pod[1], name)):
            fields += [(Field.of(resource, obj).address, *each) for each in fields_in(obj.get("data") or {}, ("data",))]
    word = rf"{re.escape(old)}(?![\w.=@-]|://)"
    in_url = re.compile(rf"(?:(?<=://)|(?<=@)){word}|(?<![\w./-]){word}(?=:\d)")
    for pattern in (in_url, re.compile(rf"(?<![\w./$-]){word}")):
        found = [(address, path, text) for address, path, text in fields if pattern.search(str(text))]
        if found and (pattern is in_url or len(found) == 1):
            for owner in {address for address, _, _ in found}:
                yield Proposal(
                    owner, {path: pattern.sub(new, text) for address, path, text in found if address == owner}
                )
            return


def refused_peer(inputs: Inputs, call: FailedCall, caller: Obj) -> Iterator[Proposal]:
    """Replace a peer that matches no Pod with the caller.

    Its labels must be near, unless the policies admit no one and refuse no one else. Any other refusal may be intended.
    """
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
        near, is_remote = corrected_labels(written, labels_of(caller)), namespace != source.namespace
        is_meant = near or (is_only and is_remote == ("namespaceSelector" in entry))
        if is_meant and (labels := exclusive_labels(inputs, caller, near or written)):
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
