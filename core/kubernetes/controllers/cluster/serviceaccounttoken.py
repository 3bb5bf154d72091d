"""The token controller: adds a token to each Secret of the type `kubernetes.io/service-account-token` that has none.

Upstream: `pkg/controller/serviceaccount/tokens_controller.go`. Here, the controller requests the token, because only
the API server has the signing key, and it deletes no Secret. While this controller is enabled, the API server fills in
a new Secret itself.
"""

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.context import ManagerContext
from core.lib.kube import tokensecrets
from core.lib.kube.objects import Obj, clone, is_deleting, key_of
from core.lib.kube.requests import component
from core.lib.kube.wellknown import TOKEN_SECRET
from core.lib.language import noted


class TokenController(Reconciler):
    """Fills in the token Secrets whose ServiceAccount exists."""

    name = tokensecrets.CONTROLLER
    user = component("kube-controller-manager")  # the accounts of the other controllers depend on tokens

    def __init__(self, context: ManagerContext) -> None:
        super().__init__(context)
        self.authority = context.authority

    def start(self) -> None:
        """Watch Secrets and ServiceAccounts."""
        self.secrets = self.watch("secrets", self.on_secret)
        self.accounts = self.watch("serviceaccounts", self.on_account)

    def on_secret(self, event: WatchEvent) -> None:
        """Enqueue a Secret if it needs a token."""
        if _needs_token(event.object):
            self.enqueue(event.key, event.revision)

    def on_account(self, event: WatchEvent) -> None:
        """Enqueue the Secrets that wait for a new ServiceAccount."""
        if event.type != "ADDED":
            return
        for secret in filter(_needs_token, self.secrets):
            if tokensecrets.account_of(secret) == event.key:
                self.enqueue(key_of(secret), event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Request a token that is bound to the Secret, and store it there."""
        secret = self.secrets.by_key(key)
        if secret is None or not _needs_token(secret):
            return None
        account = self.accounts.get(*tokensecrets.account_of(secret))
        if account is None:
            return None
        updated = clone(secret)
        tokensecrets.fill(updated, account, await self._request_token(secret, account), self.authority.pem)
        await self.client.update("secrets", updated)
        return Result(note=noted("added a token"))

    async def _request_token(self, secret: Obj, account: Obj) -> str:
        meta = secret["metadata"]
        bound = {"apiVersion": "v1", "kind": "Secret", "name": meta["name"], "uid": meta["uid"]}
        request = {
            "apiVersion": "authentication.k8s.io/v1",
            "kind": "TokenRequest",
            "metadata": {"namespace": meta["namespace"]},
            "spec": {"expirationSeconds": tokensecrets.LIFETIME, "boundObjectRef": bound},
        }
        response = await self.client.create("serviceaccounts", request, name=key_of(account).name, subresource="token")
        return str(response["status"]["token"])


def _needs_token(secret: Obj) -> bool:
    if secret.get("type") != TOKEN_SECRET or secret.get("immutable") or is_deleting(secret):
        return False
    return not (secret.get("data") or {}).get("token")
