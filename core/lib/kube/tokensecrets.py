"""The contents of a Secret of the type `kubernetes.io/service-account-token`."""

import base64

from core.lib.kube.objects import Key, Obj, annotations_of, key_of
from core.lib.kube.times import DAY
from core.lib.kube.wellknown import ACCOUNT_ANNOTATION

CONTROLLER = "serviceaccount-token"
LIFETIME = int(100 * 365 * DAY)
UID_ANNOTATION = "kubernetes.io/service-account.uid"


def account_of(secret: Obj) -> Key:
    """Return the ServiceAccount that a token Secret names."""
    return Key(secret["metadata"].get("namespace", ""), annotations_of(secret).get(ACCOUNT_ANNOTATION, ""))


def fill(secret: Obj, account: Obj, token: str, authority: str) -> None:
    """Add the token, the namespace and the CA certificate, unless the Secret has its own value for one."""
    secret["metadata"]["annotations"] = annotations_of(secret) | {UID_ANNOTATION: account["metadata"]["uid"]}
    texts = {"ca.crt": authority, "namespace": key_of(account).namespace, "token": token}
    added = {key: base64.b64encode(text.encode()).decode() for key, text in texts.items() if text}
    own = secret.get("data") or {}
    secret["data"] = added | {key: value for key, value in own.items() if value or key not in added}
