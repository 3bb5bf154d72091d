"""Routes, document and page come from one table."""

import json
from operator import attrgetter

import pytest
from django.http import HttpRequest
from django.urls import resolve, reverse

from core.simulator.engine.injection.dispatch import VERBS
from core.web.common.errors import BadRequest, refusal
from core.web.dashboard.actions import CLOCK_ACTIONS, CLUSTER_DEFAULTS
from core.web.dashboard.api.answers import body_of
from core.web.dashboard.api.document import document
from core.web.dashboard.api.operations import FAULT, NEW_CLUSTER, OPERATIONS, Operation
from core.web.dashboard.api.paths import CLOCK, route

pytestmark = pytest.mark.quick

ROWS = {f"{method} {path}": (path, method, one) for path, found in OPERATIONS.items() for method, one in found.items()}
VALUES = {"name": "lab", "action": "pause", "seq": 7, "revision": 7, "subject": "pod/default/web"}
"""Of the parameters that a path may have."""


@pytest.mark.parametrize(("path", "method", "operation"), ROWS.values(), ids=ROWS)
def test_row_has_an_address_and_is_described(path: str, method: str, operation: Operation) -> None:
    arguments = {name: value for name, value in VALUES.items() if f"{{{name}}}" in path}
    assert resolve(reverse(path, args=arguments.values())).url_name == path
    described = document()["paths"][path][method]
    assert described["summary"] == operation.summary
    assert [parameter["name"] for parameter in described["parameters"]] == list(arguments)
    assert set(described["responses"]) == {str(status) for status in operation.answers}


@pytest.mark.parametrize("operation", [row[2] for row in ROWS.values() if row[2].body], ids=attrgetter("summary"))
def test_example_has_only_fields_that_there_are(operation: Operation) -> None:
    assert operation.body
    example = json.loads(operation.example)
    assert set(operation.body["required"]) <= set(example) <= set(operation.body["properties"])


def test_schemas_say_what_is_checked() -> None:
    assert NEW_CLUSTER["properties"].keys() == CLUSTER_DEFAULTS.keys()
    assert NEW_CLUSTER["properties"]["members"] | {"description": ""} == {
        "type": "integer", "description": "", "minimum": 1, "maximum": 7, "default": 3,
    }  # fmt: skip
    assert FAULT["properties"]["verb"]["enum"] == list(VERBS)
    action = document()["paths"][CLOCK]["post"]["parameters"][1]
    assert action["schema"]["enum"] == list(CLOCK_ACTIONS)


def test_route_is_the_path_as_django_writes_it() -> None:
    assert route(CLOCK) == "api/clusters/<cluster:name>/clock/<slug:action>"


def sent(text: str) -> HttpRequest:
    request = HttpRequest()
    request._body = text.encode()
    return request


def test_body_is_an_object_or_nothing() -> None:
    assert body_of(sent("")) == {}
    assert body_of(sent('{"a": 1}')) == {"a": 1}
    for text in ("[", "[]", "7"):
        with pytest.raises(BadRequest):
            body_of(sent(text))


def test_what_nobody_foresaw_is_a_bad_request() -> None:
    assert refusal(ValueError("why")) == ("why", 400, {})
