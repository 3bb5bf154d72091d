"""The pages, links and saves of the product in a browser, through its messages."""

import json
import re
from html import unescape
from io import BytesIO
from multiprocessing.connection import Client
from urllib.parse import urldefrag, urljoin
from zipfile import ZipFile

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test.client import BOUNDARY, MULTIPART_CONTENT, encode_multipart
from django.urls import get_resolver

from core.lib.instance.paths import STATIC
from core.teaching.exams import plans
from core.teaching.links.fragments import cluster_fragment
from core.teaching.runs.progress import Progress
from core.web.common.policies import declared
from tests.support.analysis.resilience.inputs.samples import web
from tests.support.machine import eventually
from tests.support.play_tab import FORM, ROOT, SITE, offered_without, open_tab, snapshot
from tools.site.play.node import WEB

__all__ = ["open_tab", "snapshot"]

ADDRESS = re.compile(r'\s(href|src|action|formaction|hx-get|hx-post|data-[\w-]+)="([^"]*)"')
POD = "{apiVersion: v1, kind: Pod, metadata: {name: tea}, spec: {containers: [{name: web, image: 'nginx:1.27'}]}}"
NEEDS = b"needs an installation"
NOW = "saves.Cluster.objects.get().virtual_time(saves.wall_time())"
PANELS = ("terminal/", "moments/", "apply/", "chaos/", "etcd/", "node/worker-1", "follow/20", "sharing/", "workers/")
PANELS += ("by-hand/",)


def with_header(saved, **changes):
    with ZipFile(BytesIO(saved)) as old, ZipFile(file := BytesIO(), "w") as new:
        for name in old.namelist():
            content = old.read(name)
            if name == "save.json":
                content = json.dumps(json.loads(content) | changes)
            new.writestr(name, content)
    return file.getvalue()


def last_automatic_save(tab):
    saved = tab.expect(10, kind="save")
    while later := tab.expect(4, kind="save"):
        saved = later
    return saved[1]


def test_every_link_stays_below_the_prefix_and_leads_to_a_page(open_tab):
    tab = open_tab()
    paths = ["/", tab.post("/", start="node"), *(f"/clusters/node/inspect/{panel}" for panel in PANELS)]
    paths += [tab.post("/link/exercise", name="basics-pods"), tab.post("/link/exercise", kind="demo", name="election")]
    paths.append(tab.post("/exams/cka-short/"))
    urls, seen = [ROOT + path for path in paths], set()
    for url in urls:
        route = re.sub(r"(/(manual|drills|steps|tasks)/).+|\?.*", r"\1?", url)
        if route in seen or "lang=" in url:
            continue
        seen.add(route)
        head, body = tab.fetch(url)
        assert head["status"] in (200, 204, 302), url
        page = body.decode() if "html" in head["headers"].get("content-type", "") else ""
        assert "frame-ancestors 'none'" not in head["headers"]["content-security-policy"]
        assert "<head>" not in page or f'<script src="{SITE}/socket.js">' in page
        assert "/manual/" in url or not re.search('manage.py|export KUBECONFIG|a class<|"sharing/"|#workers/', page), (
            url
        )
        for attribute, value in [*ADDRESS.findall(page), ("href", head["headers"].get("location", ""))]:
            address = urldefrag(urljoin(url, unescape(value))).url
            if address.startswith(f"{SITE}/static/"):
                assert (STATIC / address.removeprefix(f"{SITE}/static/")).exists()
            elif address.startswith("/") and address != f"{SITE}/socket.js":
                assert address.startswith(ROOT) or not (value.startswith("/") or attribute == "href"), (url, value)
                urls += [address] * (attribute in ("href", "src", "hx-get"))
    assert len(seen) > 50
    assert tab.evaluate("[name for name in sys.modules if name.startswith(SERVER_CODE)]") == []


def test_the_feed_renders_addresses_with_the_prefix(open_tab):
    tab = open_tab()
    tab.post("/link/manifests", text=POD.replace("nginx:1.27", "nginx:lates"))
    tab.post("/clusters/link/do/clock/speed", speed=20)
    feed = tab.connect("/ws/clusters/link/?since=0.0&reports=1")
    assert f"{ROOT}/clusters/link/do/" in tab.read_until(feed, "/clusters/link/do/")


def test_a_link_resumes_its_exercise_and_a_bad_link_creates_nothing(open_tab):
    tab = open_tab()
    assert tab.post("/link/exercise", name="nothing") == "/"
    assert "no exercise or demo named “nothing”" in tab.get("/").decode()
    assert tab.post("/link/manifests", text="") == 400
    for text in ("a: [", "workers: 5000", POD.replace("tea", "<i>tea")):
        assert tab.post("/link/manifests", text=text) == f"/link/#{cluster_fragment(text)}"
        assert b"Cannot open the link" in (page := tab.get("/link/"))
        assert b"<i>tea" not in page
    tab.post("/link/cluster", text="script: '> kubectl create deployment web --image=nginx:1.27 --replicas=5000'")
    assert b"a link can ask for at most 2000 Pods, not 5000" in tab.get("/link/")
    assert tab.post("/link/manifests", text="#" * 10_000_000) == 413
    assert tab.evaluate("saves.Cluster.objects.count()") == 0
    assert {tab.post("/link/exercise", name="basics-pods") for _ in range(2)} == {"/clusters/basics-pods/lab/"}


def test_the_address_of_another_browser_s_cluster_says_how_to_get_a_link(open_tab):
    tab = open_tab()
    for path, is_cluster in (("/clusters/mine/", True), ("/compare/mine/mine-2/", True), ("/nothing/", False)):
        head, body = tab.fetch(ROOT + path)
        assert head["status"] == 404
        assert (b"ask the sender" in body) == is_cluster, path


def test_a_copied_link_leads_to_the_site_and_opens_in_another_browser(open_tab):
    tab, other = open_tab(), open_tab()
    tab.post("/link/cluster", text=f"members: 1\nworkers: 1\nscript: '> kill scheduler'\n---\n{POD}")
    assert b'<meta name="portable-link" content="cluster=1.' in tab.get("/clusters/link/")
    dialog = tab.get("/clusters/link/link").decode()
    text = unescape(re.search(r"<pre[^>]*>(.*)</pre>", dialog, re.DOTALL)[1])
    assert f'value="{SITE}/#{cluster_fragment(text)}"' in dialog
    assert other.post("/link/cluster", text=text) == "/clusters/link/"
    assert other.evaluate("saves.Cluster.objects.get().components.get(target='scheduler').state") == "stopped"
    variant = other.get(other.post("/link/exercise", kind="drill", name="pod-stays-pending", seed=8494)).decode()
    assert f'href="{SITE}/#check=181e&amp;drill=pod-stays-pending&amp;seed=8494"' in variant


def test_a_body_above_the_limit_of_its_route_is_refused_with_that_limit(open_tab):
    tab = open_tab()
    post = {"method": "POST", "headers": {"content-type": FORM, "x-csrftoken": ""}}
    head, page = tab.fetch(f"{ROOT}/", b"start=blank&padding=" + b"x" * (1 << 20), **post)
    assert (head["status"], b"the limit is 1 MiB" in page) == (413, True)
    assert b'href="/"' not in page
    head, page = tab.fetch(f"{ROOT}/open", size=1 << 30, **post)
    assert (head["status"], b"cluster file is too large" in page) == (413, True)
    assert tab.evaluate("saves.Cluster.objects.count()") == 0


def test_the_service_worker_withholds_only_a_body_that_every_route_refuses():
    mib = re.search(r"BODY_MAX = (\d+) << 20", (WEB / "sw.js").read_text())[1]
    assert get_resolver().url_patterns  # declares the policies
    assert not any(policy.body_limit.allows(int(mib) << 20) for policy in declared.values())


def test_a_form_needs_the_token_of_its_own_visitor(open_tab):
    tab, other = open_tab(), open_tab()
    token = re.search(rb'csrfmiddlewaretoken" value="(\w+)', tab.get("/"))[1]
    request = {"body": b"start=blank&csrfmiddlewaretoken=" + token, "method": "POST", "headers": {"content-type": FORM}}
    assert [each.fetch(f"{ROOT}/", **request)[0]["status"] for each in (tab, other)] == [302, 403]


def test_what_is_not_offered_says_so_and_does_not_start(open_tab):
    tab = open_tab()
    for path in ("/labs/", "/drills/", "/demos/"):
        assert NEEDS in tab.get(path)
    for kind, name in (("lab", "apps-jobs"), ("drill", "service-unreachable"), ("demo", "quorum")):
        assert tab.post("/link/exercise", kind=kind, name=name) == "/"
        assert NEEDS in tab.get("/")
    assert b"need an installation" in tab.get("/exams/cka/")
    assert b"data-copy hidden" in tab.get(tab.post("/", start="blank")), "only this browser has the cluster"


@pytest.mark.django_db
def test_no_step_leads_to_a_lab_that_is_not_offered(client, settings):
    settings.NEEDS_INSTALLATION = offered_without("admin-rbac")
    page = client.get("/learn/steps/admin-rbac/role/").content
    assert NEEDS in page
    assert b"Try it in the lab" not in page


@pytest.mark.django_db
@pytest.mark.soak
def test_the_path_and_the_draws_skip_what_is_not_offered(settings):
    def choices():
        return {Progress().next_item().name, plans.candidates()[0].name}

    before = choices()
    settings.NEEDS_INSTALLATION = offered_without(*before)
    assert not before & choices()


def test_visitors_share_no_secret_and_a_job_has_those_of_its_server(open_tab):
    tab, other = open_tab(), open_tab()
    assert tab.post("/link/exercise", name="one-path-is-unavailable").endswith("/lab/")
    other.post("/link/exercise", name="one-path-is-unavailable")
    assert not tab.evaluate("secrets()") & other.evaluate("secrets()")
    assert any(b"CERTIFICATE" in each for each in tab.job_identity[1:])
    assert tab.job_identity == tab.evaluate("identity()")


def test_a_reload_keeps_the_work_and_the_time(open_tab):
    tab = open_tab()
    page = tab.post("/link/exercise", name="basics-pods")
    tab.type("basics-pods", "echo green > order; kubectl run tea --image=nginx", "created")
    tab.get("/labs/?lang=de")
    saved = last_automatic_save(tab)
    now = tab.evaluate(NOW)
    reloaded = open_tab(saved)
    assert reloaded.evaluate(NOW) < now - 2  # the save is at least 4 seconds old
    assert reloaded.evaluate("identity()") == tab.evaluate("identity()")
    assert reloaded.post("/link/exercise", name="basics-pods") == page
    assert b'<html lang="de"' in reloaded.get(page)
    reloaded.type("basics-pods", "echo $(cat order; kubectl get pod tea -o name)", "green pod/tea")


def test_a_reload_keeps_a_role(open_tab):
    tab = open_tab()
    page = tab.post("/", start="node").partition("?")[0]
    assert tab.post(f"{page}do/fault", verb="take-over", target="scheduler") == 204
    reloaded = open_tab(last_automatic_save(tab))
    assert json.loads(reloaded.get(f"{page}snapshot.json"))["status"]["manual_roles"] == ["scheduler"]


def test_a_command_is_an_action_but_the_pages_own_messages_are_not(open_tab):
    tab = open_tab()
    tab.post("/link/exercise", name="basics-pods")
    feed = tab.connect("/ws/clusters/basics-pods/?since=0.0")
    terminal = tab.connect("/ws/clusters/basics-pods/workstation/")
    tab.read_until(terminal, "prompt")
    tab.save()
    for socket, text in [(feed, "here"), (feed, "hidden"), (feed, "step tracked 1"), (terminal, '{"t":"shown"}')]:
        tab.send(kind="ws", id=socket, type="websocket.receive", text=text)
    tab.evaluate("0")
    assert tab.expect(0, kind="action") is None
    tab.send(kind="ws", id=terminal, type="websocket.receive", text='{"t":"line","text":"sleep 1"}')
    assert tab.expect(kind="action")


def test_the_polling_of_a_demo_is_no_action(open_tab):
    tab = open_tab()
    page = tab.post("/link/exercise", kind="demo", name="election")
    while tab.expect(1, kind="action"):
        pass
    assert tab.post(f"{page}do/follow", act=0) == 200
    assert tab.expect(1, kind="action") is None
    tab.post(f"{page}do/on", act=0)
    assert tab.expect(kind="action")


def test_the_clock_pauses_at_a_scenes_end_without_a_poll(open_tab):
    tab = open_tab()
    tab.post("/link/exercise", kind="demo", name="election")
    cluster, end = "saves.Cluster.objects.get()", tab.evaluate(NOW) + 3
    stop_at = "__import__('core.simulator.engine.loop.clock_changes', fromlist=['']).stop_at"
    tab.evaluate(f"{stop_at}({cluster}, {end}, pauses=True)")
    eventually(lambda: tab.evaluate(f"{cluster}.paused"))
    assert tab.evaluate(NOW) == end


def test_a_save_waits_for_the_end_of_a_transaction_and_has_a_limit(open_tab):
    tab = open_tab()
    empty = len(tab.expect(kind="save")[1])
    tab.evaluate("saves.schema.transaction.atomic(lambda: [server.saver.request(), server.saver.check()])()")
    assert tab.expect(0, kind="save") is None
    assert tab.expect(kind="save")
    tab.evaluate(f"setattr(saves, 'SIZE_MAX', {empty + 100_000})")
    tab.post("/", start="shop")
    assert tab.expect(kind="save-failed", is_too_large=True)
    tab.post("/clusters/shop/delete")
    assert len(tab.save()) < (empty + 100_000) * 4 / 3


def test_a_save_of_an_earlier_release_is_migrated(open_tab, snapshot):
    tab = open_tab()
    tab.post("/link/manifests", text=POD)
    with Client(snapshot) as worker:
        worker.send(("downgrade", tab.save(), "0071"))
        earlier = with_header(worker.recv(), release="0.4.0")
    open_tab(earlier).type("link", "kubectl get pods -o name", "pod/tea")


def test_a_damaged_or_newer_save_is_refused(open_tab):
    tab = open_tab()
    saved = tab.save()
    for damaged in (b"", b"text", saved[:-100], saved.replace(b"CREATE TABLE", b"CREATE table", 1)):
        assert open_tab(damaged).error.startswith("DamagedSave: Your saved work is damaged")
    tab.evaluate("saves.MigrationRecorder(connection).record_applied('core', '9999_later')")
    newer = [with_header(saved, format=99), with_header(saved, release="99.0.0")]
    for each in (*newer, tab.save()):
        assert open_tab(each).error.startswith("NewerSave: Your saved work is from a newer")


@pytest.mark.django_db(transaction=True)
def test_a_cluster_file_moves_to_an_installation_and_back(open_tab, client):
    tab, other = open_tab(), open_tab()
    tab.post("/link/manifests", text=POD)
    file = SimpleUploadedFile("there.cvz", tab.get("/clusters/link/file"))
    assert client.post("/open", {"file": file}).url == "/clusters/there/"
    file = SimpleUploadedFile("back.cvz", client.get("/clusters/there/file").getvalue())
    assert other.post("/open", encode_multipart(BOUNDARY, {"file": file}), MULTIPART_CONTENT) == "/clusters/back/"
    other.type("back", "kubectl get pods -o name", "pod/tea")


def test_a_recording_needs_no_file_of_the_site(open_tab):
    tab = open_tab()
    tab.post("/link/manifests", text=POD)
    tab.type("link", "kubectl wait --for=condition=Ready pod/tea", "condition met")
    assert not re.findall(rb'(?:src|href)="[^"]*/static/[^"]*', tab.get("/clusters/link/recording.html"))


def test_the_browser_pane_loads_a_page_in_the_only_thread(open_tab):
    tab = open_tab()
    tab.post("/link/manifests", text=POD)
    tab.type("link", "kubectl label pod tea app=tea && kubectl expose pod tea --port 80", "exposed")
    headers = {"content-type": FORM, "x-csrftoken": "from-cookie"}

    def load():
        return tab.fetch(f"{ROOT}/clusters/link/browser/load", b"address=tea", method="POST", headers=headers)[1]

    eventually(lambda: b"Answered by <b>tea</b>" in load(), every=0.5)
    assert f'action="{ROOT}/clusters/link/browser/frame"'.encode() in load()
    assert tab.evaluate("[name for name in sys.modules if name.startswith(SERVER_CODE)]") == []


def test_the_form_of_a_stand_in_saves_its_calls(open_tab):
    tab = open_tab()
    tab.post("/link/manifests", text=web())
    headers = {"content-type": FORM, "x-csrftoken": "from-cookie", "hx-request": "true"}
    fields = b"target=Deployment/default/web&container=main&calls=tcp://db:5432"
    tab.fetch(f"{ROOT}/clusters/link/stand-in", fields, method="POST", headers=headers)
    assert b"tcp://db:5432</textarea>" in tab.get("/clusters/link/inspect/object/deployments.apps/default/web")


def test_you_can_be_the_scheduler(open_tab):
    tab = open_tab()
    name = tab.post("/", start="blank").split("/")[2]
    base = f"/clusters/{name}"
    assert tab.post(f"{base}/by-hand/", **{"take-over": "scheduler"}) == f"{base}/by-hand/"
    tab.type(name, "kubectl run tea --image nginx:1.27", "created")
    eventually(lambda: b'data-action="bind default/tea ' in tab.get(f"{base}/by-hand/advice?role=scheduler"))
    card = tab.get(f"{base}/part?name=by-hand/scheduler").decode()
    assert f'data-action-url="{ROOT}{base}/do/by-hand"' in card
    preview = json.loads(tab.get(f"{base}/by-hand/preview?action=bind+default/tea+worker-1"))
    assert preview["lines"] == ["POST /api/v1/namespaces/default/pods/tea/binding"]
    assert tab.post(f"{base}/do/by-hand", action=preview["action"]) == 204
    assert b"Nothing to do." in tab.get(f"{base}/text/")
    assert tab.evaluate("[name for name in sys.modules if name.startswith(SERVER_CODE)]") == []
