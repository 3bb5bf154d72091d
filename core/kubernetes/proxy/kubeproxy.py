"""The control loop of kube-proxy, which keeps a node's iptables rules in sync with Services and EndpointSlices.

In iptables mode, no packet passes through kube-proxy. The node's kernel applies the rules, even stale ones while
kube-proxy is stopped. The loop writes at most once a second (`--iptables-min-sync-period`). The rules are stored on the
node's disk, and survive a restart of the process but not a reboot.

In userspace mode, every connection passes through the process. Its listening ports and their endpoints (`Portals`) are
stored with the rules, for the network simulation.
"""

from core.kubernetes.client import DONE, Reconciler, Result, again
from core.kubernetes.proxy import userspace
from core.kubernetes.proxy.iptables import count_rules
from core.kubernetes.proxy.rule_cache import RuleCache, Table
from core.kubernetes.runtime import NodeContext
from core.kubernetes.runtime.latencies import PROFILES
from core.kubernetes.runtime.records import Portals, Rules
from core.lib.kube.nodes import address_of
from core.lib.kube.requests import component
from core.lib.language import noted, noted_n

SYNC_PERIOD_MIN = 1.0  # seconds
NO_PORTALS = Portals({}, [])


class KubeProxy(Reconciler):
    """The control loop that writes one node's iptables rules. Its only key is the node's name."""

    name = "kube-proxy"
    user = component("kube-proxy")

    @property
    def component(self) -> str:
        """The source component of kube-proxy's Events."""
        return self.name

    def __init__(self, context: NodeContext) -> None:
        super().__init__(context)
        self.node, self.disk, self.in_userspace = context.node, context.disk, context.in_userspace
        self.latency = PROFILES[context.profile].proxy

    def start(self) -> None:
        """Subscribe to the rule cache that all nodes share, and enqueue the first sync."""
        self.next_sync = self.now
        self.cache = self.informers.once(RuleCache)
        self.cache.cluster_cidr = self.context.options.cluster_cidr
        self.listen(lambda: self.cache.subscribe(self.id.target, self._wake))
        self.enqueue(self.node)

    async def reconcile(self, key: str) -> Result | None:
        """Replace the node's iptables rules atomically if they differ from the desired rules."""
        self.next_sync = self.now + SYNC_PERIOD_MIN
        if self.in_userspace and not self._address():
            return again(SYNC_PERIOD_MIN, noted("waiting for the node's IP address"))
        table, portals = (
            self._userspace_rules() if self.in_userspace else (self.cache.table(self.node, self.id.target), NO_PORTALS)
        )
        disk = self.disk
        if (disk.note(Portals) or NO_PORTALS) != portals:
            disk.notes.put(portals)
        known = disk.note(Rules)
        if known is not None and known.boot == disk.boot and known.text == table.text:
            return DONE
        disk.notes.put(Rules(table.text, table.rules, table.services, disk.boot, self.now))
        return Result(
            note=noted_n(
                "wrote {rules} rules for {count} Service",
                "wrote {rules} rules for {count} Services",
                table.services,
                rules=table.rules,
            )
        )

    def _userspace_rules(self) -> tuple[Table, Portals]:
        """Return the userspace mode's redirect rules, and the endpoints behind each port that kube-proxy listens on."""
        listens = userspace.proxy_ports(self.cache.ports(self.id.target))
        text = userspace.table_text(listens, self._address())
        services = {port.cluster_ip for port in listens.values()}
        portals = Portals(
            userspace.endpoints_by_port(listens),
            [str(number) for number, port in listens.items() if port.affinity_seconds],
        )
        return Table(text, count_rules(text), len(services)), portals

    def _address(self) -> str:
        """Return the node's IP address, or an empty string if the Node has none yet."""
        node = self.informers("nodes").get("", self.node)
        return address_of(node) if node is not None else ""

    def _wake(self, revision: int) -> None:
        self.queue.add_after(self.node, max(self.next_sync - self.now, self.latency), revision)
