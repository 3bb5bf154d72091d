"""Marks the objects that a document could not read, and gives a card to each that it has left out."""

from collections.abc import Mapping

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import address_in
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj
from core.lib.language import tr
from core.web.dashboard.application.fields import shortened
from core.web.dashboard.application.model import Card, Document
from core.web.dashboard.application.objects import subject_of
from core.web.dashboard.application.status import NAME_MAX

CARDS_MAX = 12


def mark_unreadable(document: Document, view: ClusterView, met: Mapping[str, Obj], card_type: type[Card]) -> Document:
    """Change a document in place, and return it. `met` comes from `unreadable.collecting`."""
    document.notes[:0] = unreadable.notices(met)
    for obj in list(met.values())[:CARDS_MAX]:
        if (address := address_in(view, obj)) is None:
            continue
        subject = subject_of(address)
        card = next((each for each in document.cards if subject in each.subjects), None)
        if card is None:
            card = card_type(subject, shortened(obj["kind"]), shortened(address[2], NAME_MAX), subjects=[subject])
            card.group = address[1] if any(group.id == address[1] for group in document.groups) else ""
            document.cards.append(card)
        if card.is_missing or not card.subject:
            card.subject, card.is_missing = subject, False
        card.status, card.tone = tr(unreadable.STATUS), "wait"
    return document
