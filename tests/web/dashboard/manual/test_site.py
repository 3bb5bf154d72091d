"""The manual as it is served: no link is dead, and no other file can be read."""

from html.parser import HTMLParser
from urllib.parse import urldefrag, urljoin

import pytest
from django.test import Client

from core.web.dashboard.manual.files import page_names
from core.web.dashboard.manual.pages import contents
from tests.support.lib.language.english import english_in
from tests.support.web.dashboard.routes.policies import POLICIES

pytestmark = pytest.mark.django_db


class Document(HTMLParser):
    """The ids of a page, and its links into the manual."""

    def __init__(self, url: str, html: str) -> None:
        super().__init__()
        self.url = url
        self.ids: list[str] = []
        self.links: set[str] = set()
        self.feed(html)

    def handle_starttag(self, tag, attrs):
        attributes = dict(attrs)
        assert "style" not in attributes, self.url
        assert "//" not in attributes.get("src", ""), self.url
        if "id" in attributes:
            self.ids.append(attributes["id"])
        target = urljoin(self.url, attributes.get("href") or attributes.get("src") or "")
        if target.startswith("/manual/") and "data-language" not in attributes:
            self.links.add(target)


@pytest.mark.quick
def test_every_page_is_reachable_and_every_link_and_help_topic_exists(client: Client) -> None:
    documents: dict[str, Document] = {}
    waiting = ["/manual/"]
    links = {f"/manual/{policy.help_page}" for policy in POLICIES.values()}
    while waiting:
        url = waiting.pop()
        if url not in documents:
            response = client.get(url)
            assert response.status_code == 200, url
            documents[url] = Document(url, response.text if url.endswith("/") else "")
            links |= documents[url].links
            waiting += [urldefrag(link).url for link in documents[url].links]
    assert {f"/manual/{address}" for address in page_names()} <= documents.keys()
    anchors = {f"{url}#{each}" for url, document in documents.items() for each in document.ids}
    assert links - anchors - documents.keys() == set()
    assert [url for url, document in documents.items() if len(set(document.ids)) < len(document.ids)] == []


def test_seven_tasks_come_first() -> None:
    assert [len(contents()[0].entries), contents()[1].title] == [7, "Use"]
    assert contents()[0].entries[0].address == "drills/#follow-the-learning-path"


@pytest.mark.parametrize(
    "address",
    ["nothing/", "labs.md", "written.py", "../manage.py", "pictures/../../compose.yaml", "/etc/hostname", "%00"],
)
def test_no_other_file_is_served(client: Client, address: str) -> None:
    assert client.get(f"/manual/{address}").status_code == 404


def test_a_missing_slash_is_added(client: Client) -> None:
    assert client.get("/manual/kits").headers["Location"] == "/manual/kits/"


def test_a_redirect_keeps_the_query(client: Client) -> None:
    assert client.get("/manual/reference/labs?lang=de").headers["Location"] == "/manual/reference/labs/?lang=de"


def test_only_a_page_of_the_reference_lists_its_other_pages(client: Client) -> None:
    link = 'href="/manual/reference/ingress/"'
    assert link in client.get("/manual/reference/cli/").text
    assert link not in client.get("/manual/first-lab/").text


def test_a_browser_does_not_load_a_picture_twice(client: Client) -> None:
    first = client.get("/manual/pictures/dashboard.png")
    assert first.headers["Content-Type"] == "image/png"
    assert client.get("/manual/pictures/dashboard.png", headers={"If-None-Match": first["ETag"]}).status_code == 304


def test_search_leads_to_the_section(client: Client) -> None:
    results = client.get("/manual/", {"q": "gradebook"}).text.partition('class="manual-results"')[2]
    assert results.split('href="')[1].startswith("grades/#the-gradebook")


def test_a_query_stays_text_and_a_long_one_is_shortened(client: Client) -> None:
    assert "<script>" not in client.get("/manual/", {"q": '"><script>'}).text
    response = client.get("/manual/", {"q": "gradebook " * 3000})
    assert response.status_code == 200
    assert 'href="grades/#the-gradebook"' in response.text


@pytest.mark.parametrize("address", ["", "reference/labs/", "?q=the", "?q=zzzz"])
def test_german_pages_say_that_the_text_is_english(client: Client, address: str) -> None:
    page = client.get(f"/manual/{address}", headers={"Accept-Language": "de"}).text
    assert "nur auf Englisch" in page
    assert english_in(page.replace('value="the"', "")) == []
