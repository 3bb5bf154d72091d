"""The bootstrap signer controller: signs the cluster-info ConfigMap, so that a joining node can verify it with a
bootstrap token.

Watches Secrets and the ConfigMap `kube-public/cluster-info`, if there is one: kubeadm makes it, of a kubeconfig, for
everybody to read. Desired: beside the `kubeconfig` stands a signature of it for each bootstrap token that is meant for
signing; actual: the ConfigMap's data. A new machine knows the token, and by the signature that nobody changed the text on
its way. Behaves like the real one's `pkg/controller/bootstrap/bootstrapsigner.go`.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.bootstraptokens import NAMESPACE, SIGNATURE, TYPE, signature, token_in
from core.lib.kube.objects import Obj
from core.lib.kube.requests import service_account

MAP, PUBLIC = "cluster-info", "kube-public"
FILE = "kubeconfig"


class BootstrapSignerController(Reconciler):
    """One key, the ConfigMap."""

    name = "bootstrap-signer"
    user = service_account("kube-system", "bootstrap-signer")

    def start(self) -> None:
        """A token that comes or goes, and a new text."""
        self.maps = self.watch("configmaps", self.on_map)
        self.secrets = self.watch("secrets", self.on_secret)

    def on_map(self, event: WatchEvent) -> None:
        """Of all ConfigMaps only that one."""
        if event.key == (PUBLIC, MAP):
            self.enqueue(event.key, event.revision)

    def on_secret(self, event: WatchEvent) -> None:
        """Of all Secrets only tokens."""
        if event.key.namespace == NAMESPACE and event.object.get("type") == TYPE:
            self.enqueue(f"{PUBLIC}/{MAP}", event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Write the signatures anew if any is missing, wrong, or of a token that is over."""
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
