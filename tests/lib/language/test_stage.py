"""Home, the stage and the pages around them, in German. What scripts say: tests/web/dashboard/js/language.test.mjs."""

import json
from unittest.mock import Mock

import pytest
from django.template.loader import render_to_string
from django.test import Client
from django.urls import reverse
from django.utils import translation

from core.journal.events import Reconciled
from core.journal.reading import Entry
from core.lib.language import speaking
from core.web.dashboard.feed.lineage import Lineage
from core.web.dashboard.feed.telling import entry_fields
from core.web.dashboard.gallery import BLANK, STARTS, WELCOME
from tests.support.lib.language.english import english_in, is_english
from tests.support.markup import compact
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.fixtures import fresh_process  # noqa: F401
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def client() -> Client:
    return Client(headers={"Accept-Language": "de"})


def test_pages_are_german(client: Client) -> None:
    working_world("lab")
    World("small", members=1, workers=0)
    addresses = [
        "/",
        "/nowhere/",
        "/clusters/tippfehler/",
        "/clusters/lab/inspect/nonsense/",
        reverse("api-docs"),
        reverse("compare", args=["lab", "small"]) + "?left=30",
        *(f"/clusters/lab/?start={start}" for start in (*STARTS, BLANK, WELCOME)),
    ]
    pages = {address: client.get(address).text for address in addresses}
    assert {address: found for address, page in pages.items() if (found := english_in(page))} == {}
    for words in ("3 von 3 Mitgliedern<", "1 von 1 Mitglied<", "4 von 4 Pods", ">Den etcd-Leader beenden"):
        assert words in compact(pages["/"])


@pytest.mark.parametrize("wish", [{"start": "nonsense"}, {"name": "A B"}])
def test_home_refuses_in_german(client: Client, wish: dict[str, str]) -> None:
    answer = client.post("/", wish)
    assert (answer.status_code, english_in(answer.text)) == (400, [])


def test_commands_are_answered_in_german(client: Client) -> None:
    World("lab")

    def said(command: str, **words: str) -> str:
        answer = client.post(reverse(command, args=["lab"]), words, headers={"HX-Request": "true"})
        return json.loads(answer.headers["HX-Trigger"])["said"]["message"]

    answers = [said("do-fault", verb="kill", target=target) for target in ("etcd-0", "etcd-0", "etcd-9")]
    assert list(filter(is_english, answers)) == []
    assert said("delete") == "der Cluster lab wurde gelöscht"


@pytest.mark.parametrize("page", ["403.html", "403_csrf.html", "500.html"])
def test_pages_of_errors_are_german(page: str) -> None:
    with speaking("de"), translation.override("de"):
        assert english_in(render_to_string(page)) == []


def test_the_note_from_which_the_picture_counts_services_stays_as_it_is() -> None:
    note = "wrote 36 rules for 3 Services"
    entry = Entry(1, 0, Reconciled("kube-proxy/worker-1", "kube-proxy", "worker-1", note=note))
    with speaking("de"):
        assert entry_fields(entry, Mock(Lineage))["note"] == note
