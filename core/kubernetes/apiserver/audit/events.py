"""Builds the lines of the audit log for one answered request."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlencode

import orjson

from core.kubernetes.apiserver.access.attributes import Attributes, Decision
from core.kubernetes.apiserver.counting import CONNECTING
from core.kubernetes.apiserver.processing.trace import Trace
from core.lib.apimachinery.serverconfig import audit
from core.lib.apimachinery.serverconfig.decoding import TYPE_META
from core.lib.kube.errors import ApiError, Unauthorized
from core.lib.kube.objects import Obj
from core.lib.kube.resources import REGISTRY
from core.lib.kube.timerecord import FIELD
from core.lib.kube.times import micro_timestamp

BODIES_MAX = 100 << 10  # bytes; the default of --audit-log-truncate-max-event-size
SWITCHING_PROTOCOLS = 101
UPGRADING = frozenset({"attach", "exec", "portforward"})


@dataclass(frozen=True, slots=True)
class AuditedRequest:
    """A request with its answer, its authorization and the rule of the policy that selected it."""

    trace: Trace
    asked: Attributes
    answer: Obj | ApiError
    decision: Decision
    rule: Obj

    def lines(self, audit_id: str, now: float) -> Iterator[str]:
        """Yield one line of JSON for each stage that the rule does not omit."""
        received = micro_timestamp(self.trace.request.received or now)
        for stage in self._stages():
            if stage in self.rule.get("omitStages", ()):
                continue
            event = {"kind": "Event", "apiVersion": audit.API_VERSION, "level": self.rule["level"]}
            event |= {"auditID": self.trace.request.audit_id or audit_id, "stage": stage, **self._request_fields()}
            event |= {"requestReceivedTimestamp": received, "stageTimestamp": received}
            if stage != audit.RECEIVED:
                event |= self._response_fields() | {"stageTimestamp": micro_timestamp(now)}
            yield orjson.dumps(event).decode() + "\n"

    def _stages(self) -> tuple[str, ...]:
        if isinstance(self.answer, Unauthorized):
            return (audit.STARTED,)
        is_stream = self.asked.verb == "watch" or self.asked.subresource in CONNECTING
        return audit.RECEIVED, audit.STARTED if is_stream and not isinstance(self.answer, ApiError) else audit.COMPLETE

    def _request_fields(self) -> Obj:
        request = self.trace.request
        sender = request.user.impersonator or request.user
        fields = {
            "requestURI": self.asked.path or self._uri(),
            "verb": self.asked.verb,
            "user": {} if isinstance(self.answer, Unauthorized) else sender.info,
            "userAgent": request.user_agent,
            "objectRef": "" if self.asked.path else self._reference(self.asked.name),
        }
        return {name: value for name, value in fields.items() if value != ""}

    def _response_fields(self) -> Obj:
        request, answer = self.trace.request, self.answer
        code = SWITCHING_PROTOCOLS if self.asked.subresource in UPGRADING else request.code
        status: Obj = {"metadata": {}, "code": code}
        if isinstance(answer, ApiError):
            status = {name: value for name, value in answer.status.items() if name not in TYPE_META}
            status["message"] = self.trace.message
        fields: Obj = {"responseStatus": status}
        if isinstance(answer, Unauthorized):
            return fields
        if request.user.impersonator:
            fields["impersonatedUser"] = request.user.info
        if self.decision.allowed and not self.asked.name and (name := _name_in(answer) or _name_in(request.body)):
            fields["objectRef"] = self._reference(name)
        annotations = {
            "authorization.k8s.io/decision": "allow" if self.decision.allowed else "forbid",
            "authorization.k8s.io/reason": self.decision.reason,
            **dict(self.trace.annotations),
        }
        bodies = self._bodies()
        if not _fits(bodies):
            bodies, annotations["audit.k8s.io/truncated"] = {}, "true"
        return fields | bodies | {"annotations": annotations}

    def _bodies(self) -> Obj:
        level, bodies = self.rule["level"], {}
        if level != audit.METADATA and self.decision.allowed:
            bodies["requestObject"] = self.trace.request.body
        if level == audit.REQUEST_RESPONSE:
            bodies["responseObject"] = self.answer.status if isinstance(self.answer, ApiError) else self.answer
        omitted = {FIELD, "managedFields"} if self.rule.get("omitManagedFields") else {FIELD}
        return {name: _without(body, omitted) for name, body in bodies.items() if body}

    @property
    def _version(self) -> str:
        request = self.trace.request
        return row.version if (row := REGISTRY.get(request.resource)) else request.version

    def _reference(self, name: str) -> Obj:
        asked = self.asked
        fields = {"resource": asked.resource, "namespace": asked.namespace, "name": name, "apiGroup": asked.group}
        fields |= {"apiVersion": self._version, "subresource": asked.subresource}
        return {field: value for field, value in fields.items() if value}

    def _uri(self) -> str:
        request, asked = self.trace.request, self.asked
        root = f"/apis/{asked.group}" if asked.group else "/api"
        namespace = request.namespace and f"namespaces/{request.namespace}"
        name = request.name and asked.name
        path = "/".join(filter(None, (root, self._version, namespace, asked.resource, name, asked.subresource)))
        options = sorted((option, value) for option, value in request.options.items() if value)
        query = request.query.decode("latin-1") or urlencode(options, doseq=True)
        return f"{path}?{query}" if query else path


def _metadata(body: Any) -> Obj:
    metadata = body.get("metadata") if isinstance(body, dict) else None
    return metadata if isinstance(metadata, dict) else {}


def _name_in(body: Any) -> str:
    return str(_metadata(body).get("name") or "")[:253]


def _without(body: Any, omitted: set[str]) -> Any:
    if not (metadata := _metadata(body)):
        return body
    body = body | {"metadata": {name: value for name, value in metadata.items() if name not in omitted}}
    if isinstance(body.get("items"), list):
        body["items"] = [_without(item, omitted) for item in body["items"]]
    return body


def _fits(bodies: Obj) -> bool:
    try:
        return len(orjson.dumps(bodies)) <= BODIES_MAX
    except orjson.JSONEncodeError:
        return False
