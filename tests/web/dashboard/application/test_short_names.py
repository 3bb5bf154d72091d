"""A name that is too long loses the words that it shares with the others."""

from core.web.dashboard.application.model import Card
from core.web.dashboard.application.short_names import ShortNames


def cards_named(*names: str) -> list[Card]:
    addresses = [("deployments.apps", "default", name) for name in names]
    cards, short_names = [Card(name, "Deployment", name) for name in names], ShortNames(addresses)
    for card, address in zip(cards, addresses, strict=True):
        short_names.name_card(card, address)
    return cards


def test_a_database_keeps_its_name() -> None:
    names = (f"{each}-service{part}-deployment" for each in ("inventory", "order") for part in ("", "-postgres"))
    service, database, *_ = cards_named(*names)
    assert (service.name, service.short_names[-1]) == ("inventory-service-deployment", "inventory…")
    assert (database.name, database.short_names[-1]) == ("inventory-service-postgres…", "inventory…postgres…")


def test_a_shared_prefix_goes_too() -> None:
    cards = cards_named("employee-manager-frontend", "employee-manager-backend")
    assert [card.short_names[-1] for card in cards] == ["…frontend", "…backend"]


def test_two_names_never_become_the_same() -> None:
    cards = cards_named("checkout-deployment", "checkout-service")
    assert len({[card.name, *card.short_names][-1] for card in cards}) == 2
