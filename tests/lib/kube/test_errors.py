"""Failures as the wire has them: code, reason, message, details."""

import pytest

from core.lib.kube import errors

pytestmark = pytest.mark.quick

WEB = {"name": "web", "group": "apps", "kind": "deployments"}


@pytest.mark.parametrize(
    ("error", "code", "reason", "message", "details"),
    [
        (errors.not_found("pods", "a"), 404, "NotFound", 'pods "a" not found', {"name": "a", "kind": "pods"}),
        (errors.not_found("deployments.apps", "web"), 404, "NotFound", 'deployments.apps "web" not found', WEB),
        (
            errors.already_exists("deployments.apps", "web"),
            409,
            "AlreadyExists",
            'deployments.apps "web" already exists',
            WEB,
        ),
        (
            errors.conflict("deployments.apps", "web"),
            409,
            "Conflict",
            'Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your'
            " changes to the latest version and try again",
            WEB,
        ),
        (
            errors.conflict("pods", "a", "why"),
            409,
            "Conflict",
            'Operation cannot be fulfilled on pods "a": why',
            {"name": "a", "kind": "pods"},
        ),
    ],
    ids=["missing", "missing of a group", "there already", "changed", "another conflict"],
)
def test_a_failure_tells_what_a_caller_can_act_on(error, code, reason, message, details):
    assert error.status == {
        "kind": "Status",
        "apiVersion": "v1",
        "metadata": {},
        "status": "Failure",
        "message": message,
        "reason": reason,
        "details": details,
        "code": code,
    }


def test_when_to_try_again_is_a_detail():
    assert errors.TooManyRequests("later", retry_after=3).status["details"] == {"retryAfterSeconds": 3}


def test_a_failure_without_reason_or_details_has_neither():
    assert errors.StoreTimeout().status.keys() == {"kind", "apiVersion", "metadata", "status", "message", "code"}


def test_whoever_raises_may_say_nothing():
    assert errors.UnsupportedMediaType().message == "415: Unsupported Media Type"
    assert errors.UnsupportedMediaType("only JSON").message == "only JSON"


def test_causes_can_be_asked_for():
    error = errors.Forbidden("no", details={"causes": [{"reason": errors.NAMESPACE_TERMINATING}]})
    assert error.has_cause(errors.NAMESPACE_TERMINATING)
    assert not errors.Forbidden("no").has_cause(errors.NAMESPACE_TERMINATING)


def test_a_status_is_told_from_an_object():
    assert errors.is_status(errors.success(code=200))
    assert not errors.is_status({"kind": "Pod"})


def test_every_failure_of_the_store_is_the_servers():
    assert {error().code for error in (errors.StoreTimeout, errors.StoreFull)} == {500}
    assert errors.StoreTimeout(is_untouched=True).is_untouched


def test_resources_are_named_with_their_group():
    assert [errors.qualified("pods", ""), errors.qualified("jobs", "batch")] == ["pods", "jobs.batch"]
