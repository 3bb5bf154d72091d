"""An installed ingress-nginx: which Ingresses its flags select, and which ones its admission webhook rejects."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from core.lib.kube.ingress_annotations import FALSE, PREFIX, TRUE, given, invalid_names, is_canary
from core.lib.kube.ingresses import CLASS_NAME, controller_name
from core.lib.kube.objects import Obj, annotations_of, key_of
from core.lib.kube.wellknown import INGRESS_CLASS

Flags = Mapping[str, Any]
PLAIN_PATH = re.compile(r"/[\w./-]*", re.ASCII)
RISK_LEVEL, CRITICAL = "annotations-risk-level", "critical"
CRITICAL_GROUPS = {
    "auth-snippet": "ExternalAuth",
    "configuration-snippet": "ConfigurationSnippet",
    "modsecurity-snippet": "ModSecurity",
    "server-snippet": "ServerSnippet",
    "stream-snippet": "StreamSnippet",
}


def owns_class(flags: Flags, ingress_class: Obj) -> bool:
    """Return whether an IngressClass belongs to the controller with these flags."""
    is_named = flags["ingress-class-by-name"] and key_of(ingress_class).name == flags["ingress-class"]
    return bool(is_named or controller_name(ingress_class) == flags["controller-class"])


def why_ignored(flags: Flags, ingress: Obj, find_class: Callable[[str], Obj | None]) -> str:
    """Return why the controller does not serve an Ingress, or an empty string.

    The default class of the built-in controller counts as no class, because a real cluster would not have set it.
    """
    if flags["watch-namespace"] not in ("", key_of(ingress).namespace):
        return "the controller watches another namespace"
    name = ingress["spec"].get("ingressClassName", CLASS_NAME)
    if name != CLASS_NAME:
        found = find_class(name)
        return "" if found and owns_class(flags, found) else f'no object matching key "{name}" in local store'
    if annotated := annotations_of(ingress).get(INGRESS_CLASS):
        is_own = annotated == flags["ingress-class"]
        return "" if is_own else "ingress class annotation is not equal to the expected by Ingress Controller"
    return "" if flags["watch-ingress-without-class"] else "ingress does not contain a valid IngressClass"


def denials(ingress: Obj, served: Iterable[Obj], config: Mapping[str, str]) -> Iterator[str]:
    """Yield the admission webhook's objections to an Ingress. `config` is the controller's ConfigMap."""
    for _, path, kind in _paths(ingress) if config.get("strict-validate-path-type") not in FALSE else ():
        if kind != "ImplementationSpecific" and not PLAIN_PATH.fullmatch(path):
            yield f"ingress contains invalid paths: path {path} cannot be used with pathType {kind}"
    yield from _snippet_denials(ingress, config)
    for name in invalid_names(ingress):
        yield f"annotation {PREFIX}{name} contains invalid value"
    own = {(host, path) for host, path, _ in _paths(ingress)}
    rivals = (each for each in served if key_of(each) != key_of(ingress) and is_canary(each) == is_canary(ingress))
    for rival in rivals:
        for host, path, _ in _paths(rival):
            if (host, path) in own:
                yield f'host "{host}" and path "{path}" is already defined in ingress {key_of(rival)}'


def _snippet_denials(ingress: Obj, config: Mapping[str, str]) -> Iterator[str]:
    for name in given(ingress):
        if name.endswith("-snippet") and config.get("allow-snippet-annotations") not in TRUE:
            yield f"{PREFIX}{name} annotation cannot be used. Snippet directives are disabled by the Ingress administrator"
        elif name in CRITICAL_GROUPS and config.get(RISK_LEVEL, "").lower() != CRITICAL:
            yield f"annotation group {CRITICAL_GROUPS[name]} contains risky annotation based on ingress configuration"


def _paths(ingress: Obj) -> Iterator[tuple[str, str, str]]:
    for rule in ingress["spec"].get("rules") or ():
        for entry in (rule.get("http") or {}).get("paths") or ():
            yield rule.get("host") or "_", entry.get("path") or "/", entry.get("pathType", "")
