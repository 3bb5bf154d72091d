"""OTLP's messages for traces in their JSON encoding, as a JSON schema: what a Collector takes, and nothing it does not know.

After opentelemetry-proto 1.x, `trace.proto` and `common.proto`, and the rules of the specification for JSON: names in
camel case, identifiers in hexadecimal, enumerations as numbers, 64-bit numbers as text.
"""

from typing import Any

Schema = dict[str, Any]


def message(*required: str, **fields: Schema) -> Schema:
    return {"type": "object", "additionalProperties": False, "required": list(required), "properties": fields}


def many(of: Schema) -> Schema:
    return {"type": "array", "items": of}


def identifier(size: int) -> Schema:
    """So many bytes, not all of them zero."""
    return {"type": "string", "pattern": f"^[0-9a-f]{{{size * 2}}}$", "not": {"pattern": "^0+$"}}


TEXT: Schema = {"type": "string"}
COUNT: Schema = {"type": "integer", "minimum": 0}
NANOSECONDS: Schema = {"type": "string", "pattern": "^[1-9][0-9]{0,19}$"}

VALUE = {
    "oneOf": [
        message("stringValue", stringValue=TEXT),
        message("boolValue", boolValue={"type": "boolean"}),
        message("intValue", intValue={"type": "string", "pattern": "^-?[0-9]{1,19}$"}),
        message("doubleValue", doubleValue={"type": "number"}),
    ]
}
ATTRIBUTES = many(message("key", "value", key={"type": "string", "minLength": 1}, value=VALUE))
EVENT = message(
    "timeUnixNano", "name", timeUnixNano=NANOSECONDS, name={"type": "string", "minLength": 1}, attributes=ATTRIBUTES
)
SPAN = message(
    *("traceId", "spanId", "name", "startTimeUnixNano", "endTimeUnixNano"),
    traceId=identifier(16),
    spanId=identifier(8),
    parentSpanId=identifier(8),
    name={"type": "string", "minLength": 1},
    kind={"type": "integer", "minimum": 0, "maximum": 5},
    startTimeUnixNano=NANOSECONDS,
    endTimeUnixNano=NANOSECONDS,
    attributes=ATTRIBUTES,
    droppedAttributesCount=COUNT,
    events=many(EVENT),
    status=message(message=TEXT, code={"type": "integer", "minimum": 0, "maximum": 2}),
)
SCOPE = message(
    "spans", scope=message(name=TEXT, version=TEXT, attributes=ATTRIBUTES), spans=many(SPAN), schemaUrl=TEXT
)
RESOURCE = message("scopeSpans", resource=message(attributes=ATTRIBUTES), scopeSpans=many(SCOPE), schemaUrl=TEXT)
TRACES = message("resourceSpans", resourceSpans=many(RESOURCE))
