"""The bootstrap signer controller: signs the cluster-info ConfigMap, so that a joining node can verify it with a
bootstrap token.

kubeadm publishes a kubeconfig in the ConfigMap `kube-public/cluster-info`. The controller adds a signature of it for
each bootstrap token that allows signing. A node that knows a token can then detect a kubeconfig that was tampered with.

Upstream: `pkg/controller/bootstrap/bootstrapsigner.go`. This controller also sets a timer, to remove a signature as
soon as its token expires.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.bootstraptokens import NAMESPACE, SIGNATURE, TYPE, signature, token_in
from core.lib.kube.objects import Obj
from core.lib.kube.requests import service_account

MAP, PUBLIC = "cluster-info", "kube-public"
FILE = "kubeconfig"


class BootstrapSignerController(Reconciler):
    """Keeps one signature for each valid bootstrap token in the `cluster-info` ConfigMap."""

    name = "bootstrap-signer"
    user = service_account("kube-system", "bootstrap-signer")

    def start(self) -> None:
        """Watch ConfigMaps and Secrets."""
        self.maps = self.watch("configmaps", self.on_map)
        self.secrets = self.watch("secrets", self.on_secret)

    def on_map(self, event: WatchEvent) -> None:
        """Enqueue the `cluster-info` ConfigMap when it changes."""
        if event.key == (PUBLIC, MAP):
            self.enqueue(event.key, event.revision)

    def on_secret(self, event: WatchEvent) -> None:
        """Enqueue the `cluster-info` ConfigMap when the Secret of a bootstrap token changes."""
        if event.key.namespace == NAMESPACE and event.object.get("type") == TYPE:
            self.enqueue(f"{PUBLIC}/{MAP}", event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Update the signatures in `cluster-info` to match the valid tokens, and requeue for the next expiry."""
        config_map: Obj | None = self.maps.by_key(key)
        data = (config_map or {}).get("data") or {}
        if config_map is None or FILE not in data:
            return None
        tokens = [
            token for secret in self.secrets if (token := token_in(secret)) and token.signs and token.is_good(self.now)
        ]
        desired = {name: text for name, text in data.items() if not name.startswith(SIGNATURE)}
        desired |= {SIGNATURE + token.id: signature(data[FILE], token) for token in tokens}
        if desired != data:
            await self.client.update("configmaps", config_map | {"data": desired})
        expirations = [token.expires for token in tokens if token.expires is not None]
        return again(min(expirations) - self.now) if expirations else None
