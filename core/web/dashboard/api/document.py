"""The API's own description, written from its table: an OpenAPI document, and the same as a page."""

from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render

from core.lib.language import marked, tr
from core.web.dashboard.actions import CLOCK_ACTIONS
from core.web.dashboard.api.operations import OPERATIONS, Operation, Schema, fields, text

ERROR = fields("error", error=text(marked("A description of the error, with the valid values if there are any")))
ERRORS_FROM = 400
PROSE = ("title", "summary", "description")  # what of a document is for people
PARAMETERS = {
    "name": {"type": "string"},
    "action": {"type": "string", "enum": list(CLOCK_ACTIONS)},
    "seq": {"type": "integer"},
    "subject": text("pod/NAMESPACE/NAME, deployment/NAME, node/NAME, etcd …"),
    "revision": {"type": "integer", "minimum": 1},
}
ABOUT = marked(
    "Manage clusters, inject faults and control clocks. This API stays available while a cluster's "
    "Kubernetes API is down."
)


def document() -> dict[str, Any]:
    """OpenAPI 3.1."""
    paths = {
        path: {method: described(path, operation) for method, operation in methods.items()}
        for path, methods in OPERATIONS.items()
    }
    info = {"title": marked("cluster-viz control API"), "version": "1", "description": ABOUT}
    return translated({"openapi": "3.1.0", "info": info, "paths": paths})


def translated(part: Schema) -> Schema:
    """With its prose, which the table has `marked`, in the reader's language."""
    return {
        key: translated(value) if isinstance(value, dict) else tr(value) if key in PROSE else value
        for key, value in part.items()
    }


def described(path: str, operation: Operation) -> Schema:
    """One operation."""
    schema: Schema = {
        "summary": operation.summary,
        "parameters": [
            {"name": name, "in": "path", "required": True, "schema": schema}
            for name, schema in PARAMETERS.items()
            if f"{{{name}}}" in path
        ],
        "responses": {
            str(status): {
                "description": meaning,
                "content": answered(status, operation),
            }
            for status, meaning in operation.answers.items()
        },
    }
    if operation.takes:
        schema["requestBody"] = {"content": {operation.takes: {}}}
    if operation.body:
        content = {"schema": operation.body, "example": operation.example}
        schema["requestBody"] = {"content": {"application/json": content}}
    return schema


def answered(status: int, operation: Operation) -> Schema:
    """A type, and what is in it."""
    if status >= ERRORS_FROM:
        return {"application/json": {"schema": ERROR}}
    return {operation.gives: {"schema": {"type": "object"}} if operation.gives == "application/json" else {}}


def as_json(request: HttpRequest) -> JsonResponse:
    """For tools."""
    return JsonResponse(document())


def as_page(request: HttpRequest) -> HttpResponse:
    """For people; rendered here, without scripts from elsewhere."""
    found = document()
    operations = [
        {"method": method.upper(), "path": path, **operation}
        for path, methods in found["paths"].items()
        for method, operation in methods.items()
    ]
    return render(request, "dashboard/api_docs.html", {"document": found, "operations": operations})
