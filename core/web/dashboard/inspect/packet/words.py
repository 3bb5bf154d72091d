"""How a packet fared."""

from collections.abc import Iterator

from core.analysis.readmodel.packets import Sent
from core.lib.impairments.links import combined
from core.lib.language import marked, tr
from core.linux.network.topology import WalkResult
from core.models import ProxyMode
from core.web.dashboard.inspect.component.words import USERSPACE
from core.web.dashboard.inspect.panel import Why, well, wrong

GONE = marked(
    "The rules still redirect to kube-proxy, which is not running. In userspace mode, Services are "
    "unreachable while the process is down."
)
STALE = marked("kube-proxy on {node} is not running, so missing or outdated rules on that node are not updated.")
STAYS = marked(
    "kube-proxy on {node} is not running, but the connection still works: the kernel keeps using the "
    "last rules that kube-proxy wrote."
)


def why(found: Sent) -> Why:
    """The sentence on top: how it went, and who answered."""
    walk, target = found.walk, f"{found.receiver.address}:{found.port}"
    name, node = found.sender.name.partition("/")[2], found.sender.node
    sender = name if name == node else tr("{name} on {node}", name=name, node=node)
    if walk.verdict == WalkResult.ANSWERED:
        return well(
            tr(
                "What happened? {sender} connected to {target}, and {receiver} responded.",
                sender=sender,
                target=target,
                receiver=walk.receiver,
            )
        )
    return wrong(
        tr(
            "What happened? {sender} tried to connect to {target}: {verdict}.",
            sender=sender,
            target=target,
            verdict=walk.verdict,
        )
    )


def notes(found: Sent) -> Iterator[str]:
    """Yield what injected faults and kube-proxy have to do with the result."""
    path = combined(found.walk.faults)
    if path.delay and found.walk.verdict == WalkResult.ANSWERED:
        yield tr("Injected faults add {seconds:g} s to each round trip.", seconds=path.delay)
    if 0 < path.loss < 1:
        yield tr("This is one packet. TCP sends a lost packet again, so a real connection is often slow but succeeds.")
    proxy = found.proxy
    if proxy is None or found.receiver.obj["kind"] != "Service":
        return
    is_historical = proxy.mode == ProxyMode.USERSPACE
    if is_historical:
        yield tr(USERSPACE, node=proxy.node)
    if not proxy.runs:
        is_answered = found.walk.verdict == WalkResult.ANSWERED
        yield tr(GONE if is_historical else STAYS if is_answered else STALE, node=proxy.node)
