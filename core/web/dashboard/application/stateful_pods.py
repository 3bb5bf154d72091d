"""Shows what tells the Pods of a StatefulSet apart in a focus: the name, the node and the claims of each.

A replacement has the same name and claims, so only its node shows that it runs elsewhere.
"""

from collections.abc import Collection

from core.lib.kube.objects import Obj, controller_of, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.storage import CLAIMS
from core.lib.language import tr, trn
from core.web.dashboard.application.cards import LISTED_MAX, Cards
from core.web.dashboard.application.fields import shortened, values_at
from core.web.dashboard.application.model import Card, Row
from core.web.dashboard.application.status import Statuses

CLAIM_NAMES = ("spec", "volumes", "*", "persistentVolumeClaim", "claimName")


def name_nodes(cards: Cards) -> None:
    """Add the node to the title of each card that stands for one Pod of a StatefulSet."""
    for card_id, address in cards.addresses.items():
        pod = cards.objects.get(address)
        if address[0] != "pods" or pod is None or cards[card_id].count > 1:
            continue
        if (controller_of(pod) or {}).get("kind") == "StatefulSet" and node_of(pod):
            cards[card_id].kind = tr("Pod on {node}", node=shortened(node_of(pod)))


def stateful_pod_rows(cards: Cards, card: Card, shown: Collection[str]) -> list[Row]:
    """Return a row for each Pod of a StatefulSet's card, unless all those Pods and their claims have their own cards."""
    if not card.object.startswith("statefulsets.apps/") or card.id in cards.named_fields:
        return []
    uid = cards.objects[cards.addresses[card.id]]["metadata"]["uid"]
    pods = sorted(cards.view.controlled.get(uid, ()), key=lambda pod: (len(key_of(pod).name), key_of(pod)))
    if all(_has_own_cards(cards, pod, shown) for pod in pods):
        return []
    statuses = Statuses(cards.view)
    rows = [_row(pod, statuses) for pod in pods]
    kept = sorted(rows, key=lambda row: not row.tone)[:LISTED_MAX]
    more = [Row("pods.more", tr("and {count} more", count=len(rows) - len(kept)))] if len(rows) > len(kept) else []
    return [*(row for row in rows if row in kept), *more]


def _has_own_cards(cards: Cards, pod: Obj, shown: Collection[str]) -> bool:
    namespace, name = key_of(pod)
    addresses = [("pods", namespace, name), *((CLAIMS, namespace, claim) for claim in _claims(pod))]
    own = (cards.by_address.get(address) for address in addresses)
    return all(card is not None and card.id in shown and card.count == 1 for card in own)


def _row(pod: Obj, statuses: Statuses) -> Row:
    name = key_of(pod).name
    status, tone = statuses.of("pods", pod)
    place = tr("on {node}", node=shortened(node_of(pod))) if node_of(pod) else tr("no node")
    claims = _claims(pod)
    note = trn("claim {names}", "claims {names}", len(claims), names=shortened(", ".join(claims))) if claims else ""
    return Row(f"pods.{name}", shortened(name), f"{place}, {status}" if tone else place, note, tone)


def _claims(pod: Obj) -> list[str]:
    return [name for _, name in values_at(pod, CLAIM_NAMES)]
