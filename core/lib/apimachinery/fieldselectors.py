r"""Field selectors, `spec.nodeName=node-1,status.phase!=Succeeded`: what `kubectl get --field-selector` sends.

Which fields one may select by is a short list of each kind, since the real API server keeps only those beside its objects.
References: apimachinery `pkg/fields/selector.go`; the field labels that `pkg/apis/*/v1/conversion.go` register, and what the
`ToSelectableFields` of each registry reads. In a value `\`, `,` and `=` stand behind a `\`.
"""

import re
from collections.abc import Callable, Iterator, Mapping
from typing import Any, Final

from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import BadRequest
from core.lib.kube.objects import Obj

Field = Callable[[Obj], str]
ObjectTest = Callable[[Obj], bool]

NOT_UNDERSTOOD = "invalid selector: '{text}'; can't understand '{term}'"
BAD_ESCAPE = "invalid field selector: invalid escape sequence: {sequence}"
NOT_ESCAPED = "invalid field selector: unescaped character in value: {code}"
UNSUPPORTED = "field label not supported: {label}"
UNKNOWN = '"{label}" is not a known field selector: only "metadata.name", "metadata.namespace"'
UNSUPPORTED_TEXTS: Final = {"jobs.batch": 'field label "{label}" not supported for Job'}

TERMS: Final = re.compile(r"((?:[^\\,]|\\.?)*)(?:,|\Z)", re.DOTALL)
TERM: Final = re.compile(r"(.*?)(!=|==|=)(.*)", re.DOTALL)
VALUE: Final = re.compile(r"(\\.?)|([,=])|[^\\,=]+", re.DOTALL)


def _text(*names: str, absent: str = "") -> Field:
    """Reads a field of an object as text, booleans and numbers as Go prints them; `absent` when it is not there."""

    def read(obj: Obj) -> str:
        value: Any = obj
        for name in names:
            value = value.get(name) if isinstance(value, dict) else None
        if isinstance(value, bool):
            return "true" if value else "false"
        return absent if value in (None, "") else str(value)

    return read


NAME: Final = {"metadata.name": _text("metadata", "name")}
NAMES: Final = NAME | {"metadata.namespace": _text("metadata", "namespace")}
REFERENCE = ("kind", "namespace", "name", "uid", "apiVersion", "resourceVersion", "fieldPath")


def _event_source(event: Obj) -> str:
    return _text("source", "component")(event) or _text("reportingComponent")(event)


FIELDS: Final[dict[str, Mapping[str, Field]]] = {
    # resource → label → how it is read from the stored object; what is not here can be selected by its names alone
    "pods": NAMES
    | {
        "spec.nodeName": _text("spec", "nodeName"),
        "spec.host": _text("spec", "nodeName"),  # as old clients call it
        "spec.restartPolicy": _text("spec", "restartPolicy"),
        "spec.schedulerName": _text("spec", "schedulerName"),
        "spec.serviceAccountName": _text("spec", "serviceAccountName"),
        "spec.hostNetwork": _text("spec", "hostNetwork", absent="false"),
        "status.phase": _text("status", "phase"),
        "status.podIP": _text("status", "podIP"),
        "status.nominatedNodeName": _text("status", "nominatedNodeName"),
    },
    "nodes": NAME | {"spec.unschedulable": _text("spec", "unschedulable", absent="false")},
    "namespaces": NAME | {"status.phase": _text("status", "phase")},
    "secrets": NAMES | {"type": _text("type")},
    "services": NAMES | {"spec.clusterIP": _text("spec", "clusterIP"), "spec.type": _text("spec", "type")},
    "replicationcontrollers": NAMES | {"status.replicas": _text("status", "replicas", absent="0")},
    "jobs.batch": NAMES | {"status.successful": _text("status", "succeeded", absent="0")},
    "certificatesigningrequests.certificates.k8s.io": NAME | {"spec.signerName": _text("spec", "signerName")},
    "events": NAMES
    | {f"involvedObject.{name}": _text("involvedObject", name) for name in REFERENCE}
    | {"reason": _text("reason"), "type": _text("type"), "source": _event_source}
    | {"reportingComponent": _text("reportingComponent")},
    "events.events.k8s.io": NAMES
    | {f"regarding.{name}": _text("involvedObject", name) for name in REFERENCE}
    | {"reason": _text("reason"), "type": _text("type"), "reportingController": _text("reportingComponent")},
}


def field_selector(text: str, resource: str) -> ObjectTest:
    """A test of the stored objects of `resource`, which is named as the client asked for it. Raises BadRequest."""
    unsupported = UNSUPPORTED_TEXTS.get(resource, UNSUPPORTED if resource in FIELDS else UNKNOWN)
    return _selector(text, FIELDS.get(resource, NAMES), unsupported)


def custom_field_selector(text: str, row: CustomResource) -> ObjectTest:
    """A test of objects in the version of `row`, by their names and its `selectableFields`. Raises BadRequest."""
    labels = (entry["jsonPath"].removeprefix(".") for entry in row.spec.get("selectableFields") or ())
    fields = {label: _text(*label.split(".")) for label in labels}
    return _selector(text, (NAMES if row.namespaced else NAME) | fields, UNSUPPORTED)


def _selector(text: str, fields: Mapping[str, Field], unsupported: str) -> ObjectTest:
    tests = [_test(*term, fields, unsupported) for term in _terms(text)]
    if len(tests) == 1:
        return tests[0]
    return lambda obj: all(test(obj) for test in tests)


def exact_matches(text: str) -> dict[str, str]:
    """The value that the selector requires of each field. Empty for a selector that does not parse."""
    try:
        return {label: value for label, operator, value in sorted(_terms(text), reverse=True) if operator != "!="}
    except BadRequest:
        return {}


def _terms(text: str) -> Iterator[tuple[str, str, str]]:
    """Label, operator and value of each term."""
    for term in filter(None, TERMS.findall(text)):
        found = TERM.fullmatch(term)
        if found is None:
            raise BadRequest(NOT_UNDERSTOOD.format(text=text, term=term))
        label, operator, value = found.groups()
        yield label, operator, VALUE.sub(_unescaped, value)


def _unescaped(part: re.Match[str]) -> str:
    escape, sign = part.groups()
    if sign:
        raise BadRequest(NOT_ESCAPED.format(code=ord(sign)))
    if escape and escape[1:] not in ("\\", ",", "="):
        raise BadRequest(BAD_ESCAPE.format(sequence=escape))
    return escape[1:] if escape else part[0]


def _test(label: str, operator: str, value: str, fields: Mapping[str, Field], unsupported: str) -> ObjectTest:
    read = fields.get(label)
    if read is None:
        raise BadRequest(unsupported.format(label=label))
    wanted = operator != "!="
    return lambda obj: (read(obj) == value) is wanted
