"""A Secret of the type `kubernetes.io/service-account-token` gets a token that is valid until you delete the Secret.

Kubernetes' token controller adds it a moment after the creation. Here, only the API server has the signing key.
"""

import base64

from core.kubernetes.apiserver.access import tokens
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.strategies.base import Strategy
from core.lib.apimachinery.validation.configuration import ACCOUNT_ANNOTATION
from core.lib.kube.controlplane import CONTROLLER_MANAGER, ISSUES_NO_TOKENS
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.times import DAY
from core.lib.kube.wellknown import TLS_SECRET, TOKEN_SECRET
from core.lib.kubeadm import pki
from core.models import Cluster, State

LIFETIME = int(100 * 365 * DAY)
NO_ACCOUNT = 'cluster-viz: this Secret gets no token, because the ServiceAccount "{name}" does not exist'
NO_CONTROLLER = (
    "cluster-viz: this Secret gets no token, because the controller serviceaccount-token is disabled; "
    "enable it in --controllers, and create the Secret again"
)


class SecretStrategy(Strategy):
    """Fills in ServiceAccount token Secrets. Other Secrets are stored unchanged."""

    def prepare_create(self, obj: Obj, batch: Batch) -> None:
        """Add the token, the namespace and the cluster's CA certificate."""
        if obj.get("type") != TOKEN_SECRET:
            return
        request, metadata, name = batch.trace.request, obj["metadata"], annotations_of(obj).get(ACCOUNT_ANNOTATION, "")
        if (account := batch.find("serviceaccounts", request.namespace, name)) is None:
            request.warnings.append(NO_ACCOUNT.format(name=name[:253]))
            return
        if _is_controller_disabled(batch.transaction.cluster):
            request.warnings.append(NO_CONTROLLER)
            return
        metadata["uid"] = batch.new_uid()
        metadata["annotations"] = annotations_of(obj) | {
            "kubernetes.io/service-account.uid": account["metadata"]["uid"]
        }
        authority = (batch.find("configmaps", request.namespace, "kube-root-ca.crt") or {}).get("data") or {}
        texts = {**authority, "namespace": request.namespace, "token": _token(obj, account, batch)}
        obj["data"] = {key: base64.b64encode(text.encode()).decode() for key, text in texts.items()} | (
            obj.get("data") or {}
        )

    def as_created(self, obj: Obj) -> Obj:
        """Return the response to a create, omitting a generated token, which you need read permission to see."""
        return (
            {name: value for name, value in obj.items() if name != "data"} if obj.get("type") == TOKEN_SECRET else obj
        )


def _is_controller_disabled(cluster: Cluster) -> bool:
    """A controller manager restarts when its flags change, so one that still has the controller becomes the leader."""
    if not cluster.is_kubeadm:
        return False
    managers = cluster.components.filter(kind=CONTROLLER_MANAGER, state=State.RUNNING)
    return bool(managers) and all(each.settings.get(ISSUES_NO_TOKENS) for each in managers)


def _token(secret: Obj, account: Obj, batch: Batch) -> str:
    return tokens.issue(
        batch.transaction.cluster,
        account,
        audiences=[tokens.ISSUER],
        seconds=LIFETIME,
        now=batch.now,
        draw=batch.random,
        bound={"secret": {field: secret["metadata"].get(field, "") for field in ("name", "uid")}},
    )


def key_pair_warnings(secret: Obj) -> list[str]:
    """Return a warning if the key of a TLS Secret does not belong to its certificate, or if either is malformed."""
    if secret.get("type") != TLS_SECRET:
        return []
    data = secret.get("data") or {}
    certificate, key = (
        base64.b64decode(data.get(name, "")).decode(errors="replace") for name in ("tls.crt", "tls.key")
    )
    try:
        pki.check_pair(certificate, key)
    except pki.PkiError as error:
        return [str(error)]
    return []
