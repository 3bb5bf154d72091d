"""The pane's routes: what they show, whom they refuse, and which of them sends a request."""

import re
from html import unescape

import pytest
from django.core import signing
from django.test import Client

from core.analysis.readmodel.secrecy import BUTTONS, CAUSES, EXPLANATIONS
from core.lib.kube.streams import PREVIEW_BYTES_MAX, Exec
from core.models import LabRun
from core.web.dashboard.browser import transport

pytestmark = pytest.mark.django_db(transaction=True)


def load(world, address):
    return Client().post(f"/clusters/{world.cluster.name}/browser/load", {"address": address})


def frame(world, result):
    document = re.search(r'name="document" value="([^"]+)"', result.text)[1]
    return Client().post(f"/clusters/{world.cluster.name}/browser/frame", {"document": document})


def test_a_page_arrives_in_a_sandbox_with_its_pod_and_node(shop):
    result = load(shop, "api")
    pod, node = re.search(r"Answered by <b>(\S+)</b> on (\S+), in \d+ ms", result.text).groups()
    assert shop.get("pods", "default", pod)["spec"]["nodeName"] == node
    assert "A real browser cannot reach a cluster IP" in result.text
    assert "Why?" not in result.text
    page = frame(shop, result)
    assert pod in page.text
    policy = "sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'self'"
    assert page.headers["Content-Security-Policy"] == policy


def test_with_a_seed_the_same_pod_answers(shop):
    def pods(seed):
        path, fields = f"/clusters/{shop.cluster.name}/browser/load", {"address": "api", "seed": seed}
        return {re.search(r"<b>(\S+)</b>", Client().post(path, fields).text)[1] for _ in range(16)}

    assert len(pods("3")) == 1
    assert len(pods("")) > 1


def test_without_its_database_the_page_fails_and_why_names_it(shop):
    assert "data-failed" not in load(shop, "shop.example.com/cart").text
    shop.api("delete", "pods", "default", "redis")
    shop.run(40)
    for address, named in (
        ("cart", "redis"),
        ("shop.example.com/cart", "app=redis"),
        ("shop.example.com/gone", "gone"),
    ):
        result = load(shop, address)
        assert "data-failed" in result.text
        why = re.search(r'href="#([^"]+)">Why\?', result.text)[1]
        panel = unescape(Client().get(f"/clusters/{shop.cluster.name}/inspect/{why}").text)
        assert "Your request failed" in panel
        assert named in panel
    assert "link is damaged" in Client().get(f"/clusters/{shop.cluster.name}/inspect/{why}x").text


def test_an_unknown_name_offers_the_most_similar_addresses(shop):
    offered = re.findall(r'type="button" value="([^"]+)"', load(shop, "shpo.example.com").text)
    assert offered[0].startswith("shop.example.com")
    assert len(offered) == 3


def test_a_long_response_is_cut(shop):
    command = "sh", "-c", f"head -c {2 * PREVIEW_BYTES_MAX} /dev/zero | tr '\\0' x > /usr/share/nginx/html/long.txt"
    for pod in shop.all("pods", "default"):
        if pod["metadata"]["name"].startswith("storefront"):
            shop.host.streams.run(Exec("default", pod["metadata"]["name"], "", command))
    result = load(shop, "storefront/long.txt")
    assert "only the first 256 KiB" in result.text
    assert PREVIEW_BYTES_MAX - 1000 < frame(shop, result).text.count("x") < PREVIEW_BYTES_MAX


def test_only_a_post_with_the_token_sends_a_request(shop, monkeypatch):
    monkeypatch.delattr(transport, "through_worker")
    base, stranger = f"/clusters/{shop.cluster.name}/browser/", Client(enforce_csrf_checks=True)
    assert 'value="shop.example.com"' in stranger.get(base).text
    assert [stranger.get(f"{base}{route}?address=api").status_code for route in ("load", "frame")] == [405, 405]
    assert [stranger.post(base + route, {"address": "api"}).status_code for route in ("load", "frame")] == [403, 403]
    assert Client().post(f"{base}frame", {"document": signing.dumps("<p>")}).status_code == 400
    assert load(shop, "ftp://api").status_code == 400


@pytest.mark.parametrize("key", [CAUSES, EXPLANATIONS])
def test_an_exercise_that_hides_a_cause_shows_only_the_status(shop, key):
    shop.api("delete", "services", "default", "redis")
    shop.run(5)
    why = re.search(r'href="#([^"]+)">Why\?', load(shop, "cart").text)[1]
    LabRun.objects.create(cluster=shop.cluster, lab="any", fog={key: "hidden"})
    result = load(shop, "cart").text
    assert "500 Internal Server Error" in result
    assert [word for word in ("document", "redis", "Answered", "Why?") if word in result] == []
    assert "redis" not in Client().get(f"/clusters/{shop.cluster.name}/inspect/{why}").text


def test_panels_offer_the_pane_except_in_an_exam(shop):
    def offers(subject):
        return (
            f'data-browse-subject="{subject}"' in Client().get(f"/clusters/{shop.cluster.name}/inspect/{subject}").text
        )

    subjects = "service/default/api", "object/ingresses.networking.k8s.io/default/shop", "service/default/redis"
    assert list(map(offers, subjects)) == [True, True, False]
    LabRun.objects.create(cluster=shop.cluster, lab="any", fog=dict.fromkeys((BUTTONS, EXPLANATIONS), "hidden"))
    assert not offers(subjects[0])
    assert load(shop, "api").status_code == 409
