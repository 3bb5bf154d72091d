"""A Secret of the type `kubernetes.io/service-account-token` gets a token that is valid until you delete the Secret.

Kubernetes' token controller adds it a moment after the creation. Here, the API server adds it at once, unless that
controller is disabled. The controller fills in the Secrets that got none.
"""

import base64

from core.kubernetes.apiserver.access import tokens
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.strategies.base import Strategy
from core.lib.kube import tokensecrets
from core.lib.kube.controlplane import CONTROLLER_MANAGER, DISABLED_LOOPS
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import TLS_SECRET, TOKEN_SECRET
from core.lib.kubeadm import pki
from core.models import Cluster, State

NO_ACCOUNT = (
    'cluster-viz: this Secret gets no token until the ServiceAccount "{name}" exists; '
    "Kubernetes would delete the Secret"
)
NO_CONTROLLER = "cluster-viz: this Secret gets no token while the controller serviceaccount-token is disabled"


class SecretStrategy(Strategy):
    """Fills in ServiceAccount token Secrets. Other Secrets are stored unchanged."""

    def prepare_create(self, obj: Obj, batch: Batch) -> None:
        """Add the token, the namespace and the cluster's CA certificate."""
        if obj.get("type") != TOKEN_SECRET:
            return
        request, name = batch.trace.request, tokensecrets.account_of(obj).name
        if (account := batch.find("serviceaccounts", request.namespace, name)) is None:
            request.warnings.append(NO_ACCOUNT.format(name=name[:253]))
            return
        if _is_controller_disabled(batch.transaction.cluster):
            request.warnings.append(NO_CONTROLLER)
            return
        obj["metadata"]["uid"] = batch.new_uid()
        published = (batch.find("configmaps", request.namespace, "kube-root-ca.crt") or {}).get("data") or {}
        tokensecrets.fill(obj, account, _token(obj, account, batch), published.get("ca.crt", ""))

    def as_created(self, obj: Obj) -> Obj:
        """Return the response to a create, omitting a generated token, which you need read permission to see."""
        return (
            {name: value for name, value in obj.items() if name != "data"} if obj.get("type") == TOKEN_SECRET else obj
        )


def _is_controller_disabled(cluster: Cluster) -> bool:
    """A controller manager restarts when its flags change, so one that still has the controller becomes the leader."""
    managers = cluster.components.filter(kind=CONTROLLER_MANAGER, state=State.RUNNING)
    lists = [each.settings.get(DISABLED_LOOPS) for each in managers]
    return bool(lists) and all(isinstance(each, list) and tokensecrets.CONTROLLER in each for each in lists)


def _token(secret: Obj, account: Obj, batch: Batch) -> str:
    return tokens.issue(
        batch.transaction.cluster,
        account,
        audiences=[tokens.ISSUER],
        seconds=tokensecrets.LIFETIME,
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
