"""A browser gets a page with the version and the Pod. Every other client gets the plain response."""

import re
from html.parser import HTMLParser

import pytest

from core.kubernetes.runtime.descriptions.parser import parse
from core.lib.kube import stand_ins
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import Signal
from core.linux.programs.servers.page_html import ERROR_COLOR, color_of
from tests.support.linux.kernel.node import Node
from tests.support.linux.programs.servers.client import get, signal

ACCEPT = "text/html,application/xhtml+xml,*/*;q=0.8"
HELLO, INDEX = "gcr.io/google-samples/hello-app", "/usr/share/nginx/html/index.html"
MARKUP = "<script>alert(1)</script><img src=//example.invalid>"
TAGS = {"html", "head", "meta", "title", "style", "body", "header", "main", "footer", "h1", "h2", "p", "b"}
TAGS |= {"ul", "li", "dl", "dt", "dd", "div", "form", "input", "button"}


class Loaded(HTMLParser):
    """A page as a browser reads it. It fails on anything that could run or load something."""

    def __init__(self, response):
        super().__init__()
        self.status, self.html, self.text = response.status, to_text(response.body), ""
        assert response.header("Content-Type") == "text/html; charset=utf-8"
        self.feed(self.html.replace("</", " </"))
        self.text = " ".join(self.text.split())
        self.color = re.search(r"--header:(#\w+)", self.html)[1]

    def handle_starttag(self, tag, attrs):
        assert tag in TAGS
        assert not {"src", "href", "action"} & dict(attrs).keys()

    def handle_data(self, data):
        if self.lasttag == "style":
            assert not re.search(r"url\(|@import", data)
        else:
            self.text += data


def load(server, target="/", port=80, **headers):
    return Loaded(get(server, target, port, Accept=ACCEPT, **headers))


def described(description, tag="1.0", **config):
    return Node().start(f"acme/shop:{tag}", image_description=f"ports = [80]\n{description}", **config)


@pytest.mark.parametrize(
    ("image", "args", "port", "title", "plain"),
    [
        ("nginx:1.28", (), 80, "Welcome to nginx!", "<!DOCTYPE html>\n<html>\n<head>\n<title>Welcome to nginx!"),
        ("httpd:2.4", (), 80, "It works!", "<html><body><h1>It works!</h1></body></html>\n"),
        (f"{HELLO}:2.0", (), 8080, "Hello, world!", "Hello, world!\nVersion: 2.0.0\nHostname: pod-0\n"),
        ("jocatalin/kubernetes-bootcamp:v2", (), 8080, "bootcamp!", "Hello Kubernetes bootcamp! | Running on: pod-0"),
        ("hashicorp/http-echo:1.0", ("-text=Grüße",), 5678, "Grüße", from_text("Grüße\n")),
        ("ghost:5", (), 2368, "My blog", "cluster-viz: ghost of the image docker.io/library/ghost:5 is not simulated"),
        ("own/app:dev", (), 8000, "Stand-in app", "cluster-viz: app of the image docker.io/own/app:dev is not"),
    ],
)
def test_only_a_browser_gets_the_page(image, args, port, title, plain):
    server = Node().start(image, args=args, ports=(port,))
    page = load(server, port=port)
    assert page.status == 200
    assert title in page.text
    assert f"Version {image.partition(':')[2]} Pod pod-0" in page.text
    assert "Simulated page." in page.text
    probe = {"Accept": ACCEPT, "User_Agent": "kube-probe/1.37"}
    for headers in ({}, {"Accept": "*/*"}, {"Accept": "application/json, text/*"}, probe):
        assert get(server, "/", port, **headers).body.startswith(plain)


def test_a_page_says_what_the_real_image_sends():
    assert "Simulated page. curl shows what nginx:1.28 sends." in load(Node().start("nginx:1.28")).text


def test_your_own_index_file_is_served_as_it_is():
    server = Node().start("nginx")
    server.sh(f"echo mine >> {INDEX}")
    assert get(server, Accept=ACCEPT).body == get(server).body
    assert get(server, "/absent", Accept=ACCEPT).body == get(server, "/absent").body


@pytest.mark.parametrize("versions", ["1.0 1.1 2.0 2.1", "1.27 1.28 1.29", "v1 v2 v3", "1.27.4 1.27.5", "shop api"])
def test_a_rollout_changes_the_color(versions):
    assert len({color_of(each) for each in versions.split()}) == len(versions.split())


def test_a_response_and_a_tag_override_the_page_of_the_image():
    description = """
    env = { DISH = "soup" }
    page = { title = "Café $tag", color = "pink" }
    by_tag."2.0".page = { color = "teal" }
    responses = [
      { path = "/menu", body = "menu", page = { text = "Today", items = ["$DISH", "tea"] } },
      { path = "/api", type = "application/json", body = "[]" },
      { path = "/", body = "Open until six" },
    ]
    """
    server = described(description)
    assert "Café 1.0 Today soup tea Version" in load(server, "/menu").text
    assert "Café 1.0 Open until six Version" in load(server).text
    assert get(server, "/api", Accept=ACCEPT).body == "[]"
    assert "404 Not Found" in load(server, "/absent").text
    second = load(described(description, "2.0"))
    assert "Café 2.0" in second.text
    assert second.color != load(server).color


def test_an_image_without_a_page_keeps_its_responses():
    assert get(described('responses = [{ body = "plain" }]'), Accept=ACCEPT).body == "plain"


def test_an_unknown_color_is_refused():
    with pytest.raises(ValueError, match=r'line 1: page\.color must be one of "brown", "blue"'):
        parse('page = { color = "red;x" }')


def test_the_error_page_names_the_failed_call_without_its_password():
    server = described('responses = [{ calls = [{ url = "http://me:secret@127.0.0.1:81/a?key=secret" }], page = {} }]')
    page = load(server)
    assert (page.status, page.color) == (500, ERROR_COLOR)
    assert "500 Internal Server Error The call to 127.0.0.1:81/a failed." in page.text
    assert "connection refused" in page.text
    assert "secret" not in page.html


def test_a_stand_in_lists_what_it_needs_and_names_the_failed_call():
    node = Node()
    database = node.start("redis")
    settings = stand_ins.to_text(stand_ins.StandIn(calls=(stand_ins.Call("tcp://$CACHE_URL"),)))
    env = {"CACHE_URL": f"redis://me:secret@{database.address}:6379"}
    server = node.start("own/api:dev", ports=(80,), env=env, stand_in=settings)
    working = load(server)
    assert f"It needs {database.address}:6379 Version dev" in working.text
    assert "A stand-in runs in place of api:dev." in working.text
    signal(database, Signal.KILL)
    failing = load(server)
    assert f"api · Stand-in 500 Internal Server Error The call to {database.address}:6379 failed." in failing.text
    assert "secret" not in working.html + failing.html
    assert "It needs no other server." in load(node.start("own/api:dev", ports=(80,))).text


def test_variables_and_requests_stay_text():
    server = described(
        'responses = [{ page = { title = "$A", text = "$user_agent", items = ["$A"] } }]', env={"A": MARKUP}
    )
    assert load(server, User_Agent=MARKUP).text.count(MARKUP) == 4
    assert MARKUP in load(Node().start("hashicorp/http-echo", args=(f"-text={MARKUP}",)), port=5678).text


def test_the_notes_of_the_simulator_follow_the_language_of_the_browser():
    page = load(Node().start("nginx"), Accept_Language="fr, de-DE;q=0.9, en;q=0.8")
    assert "Simulierte Seite" in page.text
    assert "Welcome to nginx!" in page.text


@pytest.fixture
def guestbook():
    node = Node()
    leader = node.start("redis")
    env = {"GET_HOSTS_FROM": "env", "REDIS_LEADER_SERVICE_HOST": leader.address}
    follower = node.start("gcr.io/google-samples/gb-redis-follower:v2", env=dict(env))
    node.run(1)
    env["REDIS_FOLLOWER_SERVICE_HOST"] = follower.address
    return node.start("gcr.io/google-samples/gb-frontend:v5", env=env), leader, follower


def test_the_guestbook_shows_and_adds_messages_without_a_script(guestbook):
    frontend, _, _ = guestbook
    get(frontend, "/guestbook.php?cmd=set&key=messages&value=first")
    for _ in range(2):
        load(frontend, "/?message=Hi%2C+%3Ci%3Eyou")
    assert "Messages in Redis: 2 Hi, <i>you first" in load(frontend).text
    assert "To write a message, add ?message=Hi to the address." in load(frontend).text
    assert "guestbook.js" in get(frontend).body


def test_the_guestbook_fails_visibly_without_redis(guestbook):
    frontend, leader, follower = guestbook
    signal(leader, Signal.KILL)
    assert f"You can read, but not write: the call to {leader.address}:6379 failed." in load(frontend).text
    assert load(frontend, "/?message=Hi").status == 500
    signal(follower, Signal.KILL)
    assert f"500 Internal Server Error The call to {follower.address}:6379 failed." in load(frontend).text
    assert get(frontend).status == 200
