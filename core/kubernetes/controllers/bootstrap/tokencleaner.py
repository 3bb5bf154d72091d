"""The token cleaner controller: deletes expired bootstrap tokens.

Watches Secrets. Desired: no Secret of type `bootstrap.kubernetes.io/token` in kube-system is older than its `expiration`;
actual: those that are there. Behaves like the real one's `pkg/controller/bootstrap/tokencleaner.go`.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.bootstraptokens import NAMESPACE, TYPE, token_in
from core.lib.kube.requests import service_account
from core.lib.language import noted


class TokenCleanerController(Reconciler):
    """One key a token."""

    name = "token-cleaner"
    user = service_account("kube-system", "token-cleaner")

    def start(self) -> None:
        """Of all Secrets only tokens matter."""
        self.secrets = self.watch("secrets", self.on_secret)

    def on_secret(self, event: WatchEvent) -> None:
        """Its end may have been moved."""
        if event.key.namespace == NAMESPACE and event.object.get("type") == TYPE:
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Delete it if it is time; else come back then."""
        secret = self.secrets.by_key(key)
        token = token_in(secret)
        if token is None or token.expires is None:
            return None
        if token.is_good(self.now):
            return again(token.expires - self.now)
        meta = secret["metadata"]
        await self.client.delete("secrets", NAMESPACE, meta["name"], preconditions={"uid": meta["uid"]})
        return Result(note=noted("deleted the expired token"))
