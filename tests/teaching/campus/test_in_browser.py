"""Campus logins against oidc-provider, a certified OpenID provider, and a launch from a platform's frame."""

import json
import re
import subprocess

import pytest
from playwright.sync_api import expect

from tests.support.chromium import chromium
from tests.support.machine import Machine, eventually
from tests.support.ports import free_port
from tests.support.teaching.campus.browser_steps import visit
from tests.support.teaching.campus.modes import Moodle
from tests.support.teaching.campus.platform import running_platform
from tests.support.teaching.classroom.buttons import press
from tests.support.tools.table import TOOLS

pytestmark = pytest.mark.system

SECRET = "a secret: with/signs+"
PROVIDER = """
import Provider from 'oidc-provider';
const [port, client] = process.argv.slice(1);
const findAccount = (_, sub) => ({ accountId: sub, claims: () => ({ sub, name: 'Same Name' }) });
const pkce = { required: () => true };
const options = { clients: [JSON.parse(client)], findAccount, claims: { profile: ['name'] }, pkce };
new Provider(`http://localhost:${port}`, options).listen(port, '127.0.0.1', () => console.log('ready'));
"""


@pytest.fixture(scope="module")
def server():
    started = Machine("--no-demo", environment={"CLUSTER_VIZ_HOSTS": "class.example"})
    started.password = started.manage("instructor", "teacher").split()[-1]
    with started:
        started.url = f"http://127.0.0.1:{started.port}"
        yield started
        assert "Traceback" not in started.log()


@pytest.fixture(scope="module")
def browser():
    with chromium() as started:
        yield started


@pytest.fixture(scope="module")
def teacher(server, browser):
    """An instructor's browser, with the `code` of a class that has one lab."""
    page = visit(browser, f"{server.url}/class/")
    page.get_by_label("Name").fill("teacher")
    page.get_by_label("Password").fill(server.password)
    page.get_by_label("Password").press("Enter")
    page.get_by_label("First lab").select_option("why-three")
    press(page, "Open a class")
    page.wait_for_url(re.compile(r"/class/\w+/"))
    page.code = page.url.split("/")[4]
    return page


@pytest.fixture
def provider(server, tmp_path):
    port = free_port()
    client = {"client_id": "tool", "client_secret": SECRET, "redirect_uris": [f"{server.url}/campus/oidc/callback"]}
    command = ["node", "--input-type=module", "-e", PROVIDER, str(port), json.dumps(client)]
    (secret := tmp_path / "secret").write_text(f"{SECRET}\r\n")
    with subprocess.Popen(command, cwd=TOOLS["oidc-provider"].prefix, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert "ready\n" in process.stdout
            server.manage(
                "campus",
                "oidc",
                "Campus",
                f"--issuer=http://localhost:{port}",
                "--client-id=tool",
                f"--secret-file={secret}",
            )
            yield
        finally:
            process.kill()


def log_in(page, account):
    """Log in at the provider, and return the URL of its response."""
    press(page, "Continue with Campus")
    page.locator("[name=login]").fill(account)
    page.locator("[name=password]").fill("any")
    press(page, "Sign-in")
    with page.expect_request("**/campus/oidc/callback*") as callback:
        press(page, "Continue")
    page.wait_for_url("http://127.0.0.1:*/**")
    return callback.value.url


def test_students_and_an_instructor_log_in_through_the_provider(server, browser, teacher, provider):
    joined = []
    for path, account in ((f"join/{teacher.code}", "s1"), (f"join/{teacher.code}", "s2"), ("login/", "s1")):
        page = visit(browser, f"{server.url}/{path}")
        callback = log_in(page, account)
        expect(page).to_have_url(f"{server.url}/me/labs/")
        data = page.request.get(f"{server.url}/me/?as=json").json()
        assert (data["name"], data["campus_accounts"][0]["subject"]) == ("Same Name", account)
        joined.append(data["joined"])
        assert not page.goto(callback).ok
        page.close()
    assert joined[0] == joined[2] != joined[1]

    namesake = visit(browser, f"{server.url}/class/")
    log_in(namesake, "teacher")
    expect(namesake.get_by_label("Class code")).to_be_visible()
    teacher.goto(f"{server.url}/login/")
    log_in(teacher, "t1")
    press(teacher, "Connect the account")
    expect(teacher.get_by_text("You can now log in with Campus.")).to_be_visible()
    elsewhere = visit(browser, f"{server.url}/class/")
    log_in(elsewhere, "t1")
    expect(elsewhere).to_have_url(f"{server.url}/class/")


@pytest.mark.soak
def test_a_launch_opens_the_lab_and_a_worker_returns_its_score(server, browser, teacher):
    with running_platform(server.url, Moodle) as platform:
        server.manage(*platform.registration)
        platform.configure(server.manage)
        teacher.goto(f"{server.url}/class/{teacher.code}/campus/")
        url = teacher.locator(".launch-url").inner_text()
        platform.settings["Public key type"], platform.has_http_security = "Keyset URL", False
        trial = visit(browser, platform.login_url(url, "t1", role="instructor"))
        expect(trial.locator("h1")).to_have_text("The link works")  # the server serves its keyset during the launch
        course = visit(browser, platform.framed(platform.login_url(url, "u1")))
        with course.context.expect_page() as opened:
            course.frame_locator("iframe").get_by_role("link").click()
        expect(course.frame_locator("iframe").get_by_role("link")).to_be_hidden()
        page = opened.value
        page.wait_for_url(re.compile("/(lab|enter)/"))
        if "/enter/" in page.url:
            press(page, "I am new in this class")
        expect(page.locator("#lab")).to_be_visible()
        page.goto(f"{server.url}/me/labs/")
        page.on("dialog", lambda dialog: dialog.accept())
        press(page, "Hand in")
        teacher.reload()
        maximum = page.request.get(f"{server.url}/me/?as=json").json()["assignments"][0]["maximum"]
        assert eventually(platform.points) == {"u1": (0, maximum)}
