"""Builds the ConversionReview for a CustomResourceDefinition's webhook, and checks the response.

Reference: apiextensions-apiserver `pkg/apiserver/conversion/webhook_converter.go`.
"""

from collections.abc import Callable, Sequence

import orjson

from core.kubernetes.apiserver.admission.webhooks.review import TEXT_MAX, check_status, uid_of
from core.lib.apimachinery import formats
from core.lib.apimachinery.customversions import WEBHOOK_FAILED
from core.lib.kube import nesting
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.timerecord import without_record
from core.lib.kube.webhooks import Outcome, Post, post_to

KIND, TIMEOUT = "ConversionReview", 30
CHANGEABLE = ("labels", "annotations")

CallWebhooks = Callable[[Sequence[Post]], Sequence[Outcome]]


def convert_with(call: CallWebhooks, row: CustomResource, objects: Sequence[Obj]) -> list[Obj]:
    """Convert custom objects to the API version of `row`, with one call of the conversion webhook. Raises ApiError."""
    webhook = row.definition["spec"]["conversion"]["webhook"]
    version = next((each for each in webhook["conversionReviewVersions"] if each in ("v1", "v1beta1")), "v1")
    request = {"desiredAPIVersion": row.api_version, "objects": [without_record(each) for each in objects]}
    review = {
        "kind": KIND,
        "apiVersion": f"apiextensions.k8s.io/{version}",
        "request": {"uid": uid_of(request), **request},
    }
    post = post_to(webhook["clientConfig"], TIMEOUT, orjson.dumps(review).decode())
    (outcome,) = call([post])
    try:
        if outcome.error:
            raise ValueError(f'Post "{post.url}": {outcome.error}')
        return [_accept(row, *pair) for pair in zip(objects, _converted(review, outcome), strict=True)]
    except ValueError as error:
        why = str(error)[:TEXT_MAX]
    except LookupError, TypeError, AttributeError:
        why = f"the response is not a {KIND}"
    raise ApiError(WEBHOOK_FAILED.format(api_version=objects[0]["apiVersion"], kind=row.kind, why=why))


def _converted(review: Obj, outcome: Outcome) -> list[Obj]:
    check_status(outcome)
    received = nesting.loads(outcome.body)
    request, response = review["request"], received["response"]
    if review["apiVersion"].endswith("/v1"):
        if (received.get("apiVersion"), received.get("kind")) != (review["apiVersion"], KIND):
            raise ValueError(f"expected webhook response of {review['apiVersion']}, Kind={KIND}")
        if response.get("uid") != request["uid"]:
            raise ValueError(f'expected response.uid="{request["uid"]}", got "{response.get("uid", "")}"')
    result = response.get("result") or {}
    if (status := result.get("status", "")) != "Success":
        raise ValueError(result.get("message") or f"response.result.status was '{status}', not 'Success'")
    converted = list(response.get("convertedObjects") or ())
    if len(converted) != len(request["objects"]):
        raise ValueError(f"returned {len(converted)} objects, expected {len(request['objects'])}")
    return converted


def _accept(row: CustomResource, original: Obj, converted: Obj) -> Obj:
    """Return a converted object with its original metadata, of which only the labels and annotations can change."""
    for field, title, expected in (("apiVersion", "groupVersion", row.api_version), ("kind", "kind", row.kind)):
        if converted.get(field) != expected:
            raise ValueError(f"invalid {title} (expected {expected}, received {converted.get(field)})")
    old, new = original["metadata"], converted["metadata"]
    for field in ("name", "namespace", "uid"):
        if old.get(field, "") != new.get(field, ""):
            raise ValueError(f"must have the same {field}: {old.get(field, '')} != {new.get(field, '')}")
    metadata = {field: value for field, value in old.items() if field not in CHANGEABLE}
    for field in filter(new.get, CHANGEABLE):
        if new[field] != old.get(field) and not all(_is_valid(field, *each) for each in new[field].items()):
            raise ValueError(f"invalid metadata.{field}")
        metadata[field] = new[field]
    return converted | {"metadata": old if metadata == old else metadata}


def _is_valid(field: str, key: str, value: object) -> bool:
    if not isinstance(value, str) or formats.qualified_name(key):
        return False
    return field != "labels" or not formats.label_value(value)
