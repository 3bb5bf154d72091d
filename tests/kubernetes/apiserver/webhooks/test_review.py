"""What the API server makes of a webhook's response. The messages are those of a real server."""

import base64

import orjson
import pytest

from core.kubernetes.apiserver.admission.webhooks.review import CallFailed, post_for, response_of
from core.kubernetes.apiserver.verbs import effectless
from core.lib.kube.webhooks import VALIDATING_WEBHOOKS, Outcome
from tests.support.kubernetes.apiserver.webhooks.cluster import hook

pytestmark = pytest.mark.quick

INVALID, FAILED = "received invalid webhook response: ", "failed to call webhook: "


def reply(**response):
    review = {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview"}
    return text(orjson.dumps(review | {"response": {"uid": "u", "allowed": True, **response}}).decode())


def text(body, status=200):
    return Outcome(0, "", status, "text/plain", body)


def patch(operations):
    return reply(patchType="JSONPatch", patch=base64.b64encode(operations.encode()).decode())


def check(outcome, *, may_patch=True, **more):
    webhook = hook("/p", **more)
    return response_of(webhook, post_for(webhook, {}, "u"), "u", outcome, may_patch=may_patch)


@pytest.mark.parametrize(
    ("outcome", "message"),
    [
        (Outcome(10, "EOF"), FAILED + 'Post "https://agnhost.hooks.svc:443/p?timeout=10s": EOF'),
        (text("x", 404), FAILED + "the server could not find the requested resource"),
        (text("boom", 500), FAILED + 'an error on the server ("boom") has prevented the request from succeeding'),
        (text("hello"), FAILED + "couldn't get version/kind; json parse error"),
        (text("[]"), FAILED + "couldn't get version/kind; json parse error"),
        (text("cluster-viz: x is not simulated\nPod: y"), FAILED + "cluster-viz: x is not simulated"),
        (text("{}"), INVALID + "webhook response was absent"),
        (text('{"response":{"allowed":true}}'), INVALID + 'expected response.uid="u", got ""'),
        (text('{"response":{"uid":"u"}}'), INVALID + "expected webhook response of admission.k8s.io/v1, Kind="),
        (reply(allowed="yes"), FAILED + "json: cannot unmarshal string into Go struct field AdmissionResponse.resp"),
        (reply(status={"code": "x"}), FAILED + "json: cannot unmarshal string into Go struct field Status."),
        (reply(patch="W10="), INVALID + "webhook returned response.patch but not response.patchType"),
        (reply(patch="ü"), FAILED),
        (patch("x"), "received undecodable patch in webhook response: invalid character 'x' looking for beginning"),
        (patch("{}"), "received undecodable patch in webhook response: json: cannot unmarshal object"),
    ],
)
def test_an_unusable_response_is_a_failed_call(outcome, message):
    with pytest.raises(CallFailed) as failure:
        check(outcome)
    assert str(failure.value).startswith(message)


def test_a_validating_webhook_may_not_patch():
    with pytest.raises(CallFailed, match=r"validating webhook may not return response\.patch$"):
        check(patch("[]"), may_patch=False)


def test_v1beta1_needs_no_uid():
    assert check(text('{"response":{"allowed":true}}'), admissionReviewVersions=["v1beta1"]).is_allowed


@pytest.mark.parametrize(
    ("status", "ending", "code"),
    [
        ({}, " without explanation", 400),
        ({"reason": "why", "code": 200}, ": why", 400),
        ({"message": "no", "reason": "Forbidden", "code": 403}, ": no", 403),
    ],
)
def test_a_denial_has_the_status_of_the_response(status, ending, code):
    error = check(reply(allowed=False, status=status)).denial("a")
    assert (error.message, error.code) == (f'admission webhook "a" denied the request{ending}', code)


def test_a_configuration_gets_a_warning_that_tls_is_simulated():
    (warning,) = effectless.no_effect_warnings(VALIDATING_WEBHOOKS, {"webhooks": [hook("")]}, None)
    assert "TLS is simulated" in warning


def test_a_warning_cannot_break_its_header():
    assert check(reply(warnings=["fine", "a\r\nb: c", 1, ""])).warnings == ["fine"]
