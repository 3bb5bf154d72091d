"""kube-proxy, one on each node: keeps the node's iptables as the cluster's Services and EndpointSlices want them.

No packet ever passes through it: it writes rules, and the node's kernel applies them, also while kube-proxy is stopped, to
endpoints that may be long gone. Changes that come in quick succession are written once, at most every second
(`--iptables-min-sync-period`). The kernel's tables live on the node's disk (`Rules`): they outlive the
process, but not a reboot.

Started in the historical userspace mode it writes the rules of `userspace.py` instead, and every connection goes through the
process: what it then holds in memory (`Portals`) is kept beside the rules, for whoever walks a packet.
"""

from core.kubernetes.client import DONE, Reconciler, Result, again
from core.kubernetes.proxy import userspace
from core.kubernetes.proxy.iptables import count_rules
from core.kubernetes.proxy.rule_cache import RuleCache, Table
from core.kubernetes.runtime import NodeContext
from core.kubernetes.runtime.latencies import PROFILES
from core.kubernetes.runtime.records import Portals, Rules
from core.lib.kube.leniencies import PROXY_LATENCY
from core.lib.kube.nodes import address_of
from core.lib.kube.requests import component
from core.lib.language import noted, noted_n

SYNC_PERIOD_MIN = 1.0  # seconds
NO_PORTALS = Portals({}, [])


class KubeProxy(Reconciler):
    """One key: its node. Memory that may be lost: when it may write again."""

    name = "kube-proxy"
    user = component("kube-proxy")

    @property
    def component(self) -> str:
        """It signs as `kube-proxy`, being no controller."""
        return self.name

    def __init__(self, context: NodeContext) -> None:
        super().__init__(context)
        self.node, self.disk, self.in_userspace = context.node, context.disk, context.in_userspace
        self.latency = PROFILES[context.profile].proxy
        self.has_reported_leniency = False

    def start(self) -> None:
        """Listens to the rule book of its process rather than to informers, so that its nodes share the work."""
        self.next_sync = self.now
        self.cache = self.informers.once(RuleCache)
        self.listen(lambda: self.cache.subscribe(self.id.target, self._wake))
        self.enqueue(self.node)

    async def reconcile(self, key: str) -> Result | None:
        """Write the whole table if it differs from what the kernel has; `iptables-restore` is atomic."""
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
        self._report_leniency()
        return Result(
            note=noted_n(
                "wrote {rules} rules for {count} Service",
                "wrote {rules} rules for {count} Services",
                table.services,
                rules=table.rules,
            )
        )

    def _userspace_rules(self) -> tuple[Table, Portals]:
        """In userspace mode: rules that lead to this process, and where it passes connections on to."""
        listens = userspace.proxy_ports(self.cache.ports(self.id.target))
        text = userspace.table_text(listens, self._address())
        services = {port.cluster_ip for port in listens.values()}
        portals = Portals(
            {str(number): [endpoint.address for endpoint in port.usable()] for number, port in listens.items()},
            [str(number) for number, port in listens.items() if port.affinity_seconds],
        )
        return Table(text, count_rules(text), len(services)), portals

    def _address(self) -> str:
        """The node's own; empty before its kubelet has reported one."""
        node = self.informers("nodes").get("", self.node)
        return address_of(node) if node is not None else ""

    def _skips_latency(self) -> bool:
        return self.latency > 0 and self.disk.allows(PROXY_LATENCY)

    def _report_leniency(self) -> None:
        if self.has_reported_leniency or not self._skips_latency():
            return
        if node := self.informers("nodes").get("", self.node):
            self.events.normal(node, "NotSimulated", PROXY_LATENCY.notice)
            self.has_reported_leniency = True

    def _wake(self, revision: int) -> None:
        latency = 0.0 if self._skips_latency() else self.latency
        self.queue.add_after(self.node, max(self.next_sync - self.now, latency), revision)
