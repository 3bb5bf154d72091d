"""The HTTP exchange between the API server and an admission webhook, as the API server and the nodes both see it."""

from typing import NamedTuple

from core.lib.kube.objects import Obj
from core.lib.kube.resources import ADMISSION

MUTATING_WEBHOOKS = f"mutatingwebhookconfigurations.{ADMISSION}"
VALIDATING_WEBHOOKS = f"validatingwebhookconfigurations.{ADMISSION}"
WEBHOOK_CONFIGURATIONS = (MUTATING_WEBHOOKS, VALIDATING_WEBHOOKS)
DEADLINE_EXCEEDED = "context deadline exceeded"
CALL_FAILED = 'failed calling webhook "{webhook}": {why}'


class Post(NamedTuple):
    """An AdmissionReview to send.

    service   `namespace/name`; empty if the configuration gives a URL
    timeout   virtual seconds
    ca_bundle base64, as in a `clientConfig`; None if the certificate is not verified
    """

    url: str
    service: str
    timeout: int
    body: str
    ca_bundle: str | None = None


def post_to(client_config: Obj, timeout: int, body: str) -> Post:
    """Return the request for the server that a `clientConfig` names and trusts."""
    url, key = client_config.get("url"), ""
    if service := client_config.get("service"):
        url = f"https://{service['name']}.{service['namespace']}.svc:{service.get('port', 443)}{service.get('path') or '/'}"
        key = f"{service['namespace']}/{service['name']}"
    return Post(f"{url}?timeout={timeout}s", key, timeout, body, client_config.get("caBundle") or "")


class Outcome(NamedTuple):
    """A webhook's response, or the `error` of Go's HTTP client. `seconds` is the virtual time that the call took."""

    seconds: float
    error: str = ""
    status: int = 0
    content_type: str = ""
    body: str = ""
