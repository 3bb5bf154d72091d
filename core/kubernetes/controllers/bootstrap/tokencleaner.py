"""The token cleaner controller: deletes expired bootstrap tokens.

A token is a Secret of the type `bootstrap.kubernetes.io/token` in `kube-system`, with an optional `expiration`.

Upstream: `pkg/controller/bootstrap/tokencleaner.go`. Here, tokens expire by the cluster's virtual clock.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.bootstraptokens import NAMESPACE, TYPE, token_in
from core.lib.kube.requests import service_account
from core.lib.language import noted


class TokenCleanerController(Reconciler):
    """Deletes the Secret of each bootstrap token when the token expires."""

    name = "token-cleaner"
    user = service_account("kube-system", "token-cleaner")

    def start(self) -> None:
        """Watch Secrets."""
        self.secrets = self.watch("secrets", self.on_secret)

    def on_secret(self, event: WatchEvent) -> None:
        """Enqueue a Secret if it holds a bootstrap token."""
        if event.key.namespace == NAMESPACE and event.object.get("type") == TYPE:
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Delete the token's Secret if it has expired. Otherwise, requeue it for its expiration time."""
        secret = self.secrets.by_key(key)
        token = token_in(secret)
        if token is None or token.expires is None:
            return None
        if token.is_good(self.now):
            return again(token.expires - self.now)
        meta = secret["metadata"]
        await self.client.delete("secrets", NAMESPACE, meta["name"], preconditions={"uid": meta["uid"]})
        return Result(note=noted("deleted the expired token"))
