"""Follows an error message to the admission webhook that the API server could not call, and on to its Service."""

import re

from core.kube.events import newest_about
from core.kube.objects import Key, Obj, key_of
from core.kube.webhooks import CALL_FAILED, WEBHOOK_CONFIGURATIONS
from core.language import tr
from core.why.answer import Clause, fails
from core.why.subjects import address_of
from core.why.view import View

FAILED = re.compile(CALL_FAILED.format(webhook='([^"]+)', why=""))
UNTRUSTED = re.compile("failed to verify certificate|unable to load root certificates")


def failing_webhook(view: View, message: str) -> tuple[tuple[Clause, ...], str]:
    """Return a clause about the webhook whose failure `message` reports, and the address of its Service, if any."""
    if (found := FAILED.search(message)) is None:
        return (), ""
    for resource in WEBHOOK_CONFIGURATIONS:
        for configuration in view.objects.all(resource):
            for webhook in configuration.get("webhooks") or ():
                if webhook["name"] == found[1] and webhook.get("failurePolicy") != "Ignore":
                    clause = _clause(resource, configuration, found[1])
                    if UNTRUSTED.search(message):
                        return (clause, _untrusted(resource, configuration)), ""
                    return (clause,), _service_of(webhook)
    return (), ""


def rejected_creation(view: View, owner: Obj) -> str:
    """Return the message of a workload's newest Event, if it reports a webhook that still fails closed."""
    key = key_of(owner)
    events = newest_about(view.objects.all("events", key.namespace), owner["kind"], key.name)
    message: str = events[0].get("message", "") if events else ""
    return message if failing_webhook(view, message)[0] else ""


def _clause(resource: str, configuration: Obj, webhook: str) -> Clause:
    text = tr(
        "The API server cannot call the webhook {webhook} of the {kind} {name}, and its failurePolicy is Fail",
        webhook=webhook,
        kind=configuration["kind"],
        name=configuration["metadata"]["name"],
    )
    return fails(text, address_of(resource, key_of(configuration)), "webhooks")


def _untrusted(resource: str, configuration: Obj) -> Clause:
    text = tr("The API server cannot verify the server's certificate with the webhook's caBundle")
    return fails(text, address_of(resource, key_of(configuration)), "webhooks")


def _service_of(webhook: Obj) -> str:
    service = webhook["clientConfig"].get("service")
    return address_of("services", Key(service["namespace"], service["name"])) if service else ""
