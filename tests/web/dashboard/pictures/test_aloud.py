"""Every page and every panel can be used by whoever sees little or nothing, has no steady hand, or knows no English.

axe-core finds nothing, no script fails, nothing is wider than the window, and what is German is all German. Sizes, schemes
and languages are dealt out, not multiplied. The states of the picture are judged in test_pictures.py.
"""

import re
import sqlite3
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest
from django.db.models import QuerySet
from django.template.loader import render_to_string
from playwright.sync_api import Browser, WebSocketRoute, expect

from core.lib.instance.environment import DATABASE
from core.models import IdentityProvider
from core.web.common.guards import exam_access
from core.web.dashboard.inspect.registry import PANELS
from tests.support.axe import violations
from tests.support.lib.language.english import english_in
from tests.support.machine import ROOT, Machine, eventually
from tests.support.web.dashboard.menus import revealed
from tests.support.web.dashboard.pictures.states import Story, at_rest, eventful
from tests.support.web.reports.samples import MANIFEST

LOOKS = {
    # name → width, height, is dark, language
    "laptop": (1280, 800, False, "de"),
    "screen": (1920, 1080, True, "en"),
    "phone": (390, 844, True, "de"),
}
STAGE, WEB = "clusters/eventful/", "deployments.apps/default/web"
SUBJECTS = {
    # kind of panel → what it is opened for
    **dict.fromkeys(("everything", "etcd", "keys", "apiserver", "controllers", "scheduler", "volumes", "chaos"), ""),
    **dict.fromkeys(("workloads", "services", "workers", "moments", "apply", "sharing"), ""),
    **dict.fromkeys(("object", "versions", "edit", "delete"), WEB),
    "values": "pods/default/lone",
    "member": "etcd-0",
    "controller": "replicaset",
    "attempt": "default/keeper",
    "node": "worker-2",
    "component": "kubelet/worker-2",
    "pod": "default/keeper",
    "container": "default/lone/app",
    "files": "default/lone/app/etc",
    "secret-file": "default/lone/app/etc/hostname",
    "service": "default/web",
    "call": "",
    "waterfall": "default/web",
    "autoscaler": "default/web",
    "claim": "default/files",
    "storageclass": "standard",
    "predict": "kill/node/worker-2",
    "fault": "node/worker-1",
    "volume": r"/(pvc-[\w-]+)",
    "attachment": r"/(csi-\w+)",
    "follow": r"follow/(\d+)",
    "packet": ",service/default/web,,1",
    "terminal": "",
    "impair": "node/worker-2",
    "raft": "",
    "by-hand": "",
}
TOLD_BY = {
    # where the cluster makes up the name: the panel in which the pattern above finds it
    "volume": "everything/persistentvolumes",
    "attachment": "everything/volumeattachments.storage.k8s.io",
    "follow": f"versions/{WEB}",
}
PAGES = {
    # template → address, look
    "dashboard/api_docs.html": ("api/docs", "phone"),
    "dashboard/text.html": (f"{STAGE}text/", "phone"),
    "dashboard/by_hand/page.html": (f"{STAGE}by-hand/", "phone"),
    "challenges/start.html": ("challenge/", "phone"),
    "dashboard/history.html": (f"{STAGE}history/?table", "screen"),
    "recording/form.html": (f"{STAGE}record/", "phone"),
    "resilience/page.html": (f"{STAGE}resilience/", "phone"),
    "labs/labs.html": ("labs/", "laptop"),
    "learn/path.html": ("learn/", "laptop"),
    "learn/continue.html": ("learn/continue/", "laptop"),
    "learn/step.html": ("learn/steps/basics-services/repair/", "phone"),
    "learn/topic.html": ("learn/topics/services/", "phone"),
    "links/open.html": ("link/", "phone"),
    "material/list.html": ("own-labs/", "phone"),
    "drills/list.html": ("drills/", "phone"),
    "drills/start.html": ("drills/release-never-arrives/", "screen"),
    "drills/exam_start.html": ("exams/ckad-short/", "phone"),
    "glossary/page.html": ("glossary/", "phone"),
    "labs/demos.html": ("demos/", "laptop"),
    "manual/index.html": ("manual/", "laptop"),
    "manual/page.html": ("manual/own-kubectl/", "phone"),
    "manual/search.html": ("manual/?q=etcd+restore", "screen"),
    "classroom/login.html": ("login/", "laptop"),
    "classroom/no-link.html": ("shared/none/", "screen"),
    "404.html": ("nowhere", "laptop"),
}
MISHAPS = ("403.html", "403_csrf.html", "500.html", "hosting/refused.html")  # no address leads to these
CAMPUS = [f"campus/{name}.html" for name in ("connect", "frame", "join", "linked", "refused", "required")]


class Visitor:
    """Somebody at a browser, who notes all that is wrong on the way."""

    def __init__(self, browser: Browser, home: str, look: str) -> None:
        width, height, is_dark, self.language = LOOKS[look]
        self.page = browser.new_page(
            base_url=home,
            viewport={"width": width, "height": height},
            color_scheme="dark" if is_dark else "light",
            locale=self.language,
            reduced_motion="reduce",
        )
        self.found: list[str] = []
        self.page.on("pageerror", lambda error: self.found.append(str(error)))

    def see(self, selector: str) -> None:
        expect(self.page.locator(selector).first).to_be_visible()

    def press(self, selector: str, then: str) -> None:
        self.page.locator(selector).first.click()
        self.see(then)

    def enter(self, address: str = STAGE) -> None:
        self.page.goto(address)
        self.see("#picture .hit")

    def open(self, subject: str) -> None:
        """A panel, on the stage that is open."""
        self.page.evaluate("(to) => { document.querySelector('#inspector h2')?.remove(); location.hash = to }", subject)
        if subject == "terminal/":  # it opens the terminal too, which on a phone is another tab
            self.see("#shell .xterm")
            self.page.locator("#pane-bar [data-pane-open=inspector]").dispatch_event("click")
        self.see("#inspector h2:focus" if subject != "terminal/" else "#inspector h2")

    def edit(self, subject: str) -> None:
        """Open a manifest in the editor pane."""
        self.page.evaluate("(to) => { location.hash = to }", subject)
        self.see(f'#manifest-editor[data-here="{subject}"] .cm-editor')

    def judge(self, name: str, within: str = "") -> None:
        """A page is called as its template is."""
        part = self.page.locator(within or "html")
        found = violations(self.page, within)
        if part.evaluate("(part) => part.scrollWidth > part.clientWidth + 1"):
            found.append("wider than its room")
        if self.language == "de":
            found += [f"English: {text}" for text in english_in(part.evaluate("(part) => part.outerHTML"))]
        self.found += [f"{name}: {each}" for each in found]


Visit = Callable[..., Visitor]


@pytest.fixture(scope="module")
def stories() -> dict[str, Story]:
    return {"eventful": eventful, "healthy": at_rest}


@pytest.fixture
def visit(album: str, browser: Browser) -> Iterator[Visit]:
    """Lets visitors in; none of them may have found anything in the end."""
    visitors: list[Visitor] = []

    def let_in(look: str) -> Visitor:
        visitors.append(Visitor(browser, album, look))
        return visitors[-1]

    yield let_in
    for visitor in visitors:
        visitor.page.close()
    found = [each for visitor in visitors for each in visitor.found]
    assert not found, "\n".join(found)


@pytest.mark.quick
def test_no_panel_and_no_page_is_forgotten() -> None:
    folder, whole = (
        ROOT / "templates",
        re.compile(
            r"{% extends .*(dashboard/(base|stage)|classroom/(course|console)|(drills|learn|manual|material)/base)"
            r"\.html|<html"
        ),
    )
    pages = {str(path.relative_to(folder)) for path in folder.rglob("*.html") if whole.search(path.read_text())}
    on_the_way = re.findall(r'\.judge\("(\S+\.html)"\)', Path(__file__).read_text())
    bases = {
        "dashboard/base.html",
        "classroom/course.html",
        "drills/base.html",
        "learn/base.html",
        "manual/base.html",
        "material/base.html",
        "recording/base.html",
        "site/base.html",  # tests/e2e/site/test_build.py checks its pages
    }
    assert pages - bases == {*PAGES, *MISHAPS, *CAMPUS, *on_the_way}
    assert SUBJECTS.keys() == PANELS.keys()


@pytest.mark.soak
@pytest.mark.parametrize(("look", "kinds"), [("laptop", list(SUBJECTS)[::2]), ("phone", list(SUBJECTS)[1::2])])
def test_panels(visit: Visit, look: str, kinds: list[str]) -> None:
    one = visit(look)
    one.enter()
    for kind in kinds:
        subject = f"{kind}/{SUBJECTS[kind]}"
        if kind in TOLD_BY:
            told = one.page.request.get(f"{STAGE}inspect/{TOLD_BY[kind]}").text()
            subject = f"{kind}/{re.findall(SUBJECTS[kind], told)[0]}"
        if kind in ("apply", "edit"):
            one.edit(subject)
            one.judge(kind, "#editor")
            continue
        one.open(subject)
        assert one.page.locator("#inspector .facts").count(), f"there is no {subject}"
        one.judge(kind, "#inspector")


@pytest.mark.parametrize("look", LOOKS)
def test_pages_that_have_an_address(visit: Visit, look: str) -> None:
    one = visit(look)
    for template, (address, dealt) in PAGES.items():
        if dealt == look:
            answer = one.page.goto(address)
            assert answer is not None
            assert answer.ok != (template in ("404.html", "classroom/no-link.html")), address
            one.judge(template)


@pytest.mark.soak
def test_a_recording(visit: Visit, tmp_path: Path) -> None:
    one = visit("laptop")
    one.page.goto(f"{STAGE}record/")
    with one.page.expect_download() as download:
        one.page.locator("#record button").click()
    download.value.save_as(tmp_path / "eventful.html")
    one.enter((tmp_path / "eventful.html").as_uri())
    one.page.click("#menu > summary")
    one.press("#open-history", "#history .lane")
    one.judge("recording/player.html")


@pytest.mark.soak
def test_the_challenge(visit: Visit) -> None:
    one = visit("laptop")
    one.page.goto("challenge/")
    one.page.locator("main form button.first").click()
    expect(one.page.locator("#by-hand .by-hand")).to_be_visible(timeout=300_000)
    one.judge("challenges/run.html")


def test_a_resilience_report(visit: Visit, tmp_path: Path) -> None:
    one = visit("laptop")
    one.page.goto("resilience/")
    one.press("#new-run summary", "[name=skip-advice]")
    one.page.check("[name=skip-advice]")
    upload = {"name": "web.yaml", "mimeType": "text/yaml", "buffer": MANIFEST}
    one.page.set_input_files("#choose-files", upload)
    expect(one.page.locator("#run-again")).to_be_visible(timeout=300_000)
    one.see("#finding-0 [data-field]")  # it is hidden until the diagram is drawn
    one.page.locator("#finding-0 [data-field]").press("Enter")
    expect(one.page.locator(".is-selected[data-row=finding-0]")).to_be_focused()
    one.page.keyboard.press("Enter")
    expect(one.page.locator("#finding-0")).to_be_focused()
    one.press("#report-table tbody th", "#details:target")
    one.judge("resilience/page.html")

    one.page.click("#watch")
    player = one.page.frame_locator("#replay-dialog iframe")
    expect(player.locator("#picture .hit").first).to_be_visible(timeout=120_000)
    # The recording starts earlier, and plays by itself.
    expect(player.locator("#clock")).not_to_contain_text("00:00:", timeout=60_000)
    one.press("#replay-dialog button", "#watch:focus")

    with one.page.expect_download() as download:
        one.page.click("[download]")
    download.value.save_as(tmp_path / "report.html")
    one.page.goto((tmp_path / "report.html").as_uri())
    one.press(".result", ".report-details:target")
    one.judge("resilience/document.html")


@pytest.mark.soak
def test_mishaps(visit: Visit) -> None:
    one = visit("screen")
    pages = {template: render_to_string(template, {"exception": "not so", "message": "not so"}) for template in MISHAPS}
    one.page.route(
        "**/*.html",
        lambda route: route.fulfill(body=pages[route.request.url.split("/", 3)[3]], content_type="text/html"),
    )
    for template in MISHAPS:
        one.page.goto(template)
        one.judge(template)


@pytest.mark.soak
def test_what_opens_over_the_stage(visit: Visit) -> None:
    one = visit("laptop")
    one.enter()
    one.judge("dashboard/stage.html")
    for opener, opened in (
        ("#faults", "#faults + .sheet"),
        ("#menu > summary", "#menu .sheet"),
    ):
        one.press(opener, opened)
        one.judge(opener, opened)
    revealed(one.page.locator("[data-help]"))
    one.press("[data-help]", "#help")
    one.judge("the shortcuts", "#help")
    one.page.keyboard.press("Escape")
    one.open("pod/default/nobody")
    one.judge("nothing there", "#inspector")
    one.open("packet/,service/default/web,,1")
    one.see("#guide")
    one.judge("what is played", "#guide")
    one.page.click("[data-guide=end]")
    one.edit("apply/")
    one.page.locator(".cm-content").fill("apiVersion: v1\nkind: Pod\nmetadata: {name: Odd}\nspec: {containers: 3}")
    one.press("[data-verb=try]", ".outcome .faults")
    one.judge("an error in the editor", "#editor")
    one.open("terminal/")
    one.see("#shell .xterm-rows :text('$')")
    one.judge("the terminal", "#shell")


@pytest.mark.soak
def test_stage_mode_and_a_server_that_is_lost(visit: Visit) -> None:
    one = visit("screen")
    lines: list[WebSocketRoute] = []
    one.page.route_web_socket(re.compile("/ws/"), lambda line: lines.append(line))
    one.enter(f"{STAGE}?big=yes")
    one.judge("stage mode")
    one.page.click("#menu > summary")
    one.page.click("[data-big-button]")
    one.page.emulate_media(color_scheme="light")  # where what is pale is the harder to read
    lines[-1].close()
    one.see(".veil.lost")
    one.judge("lost")
    eventually(lambda: one.page.title() and len(lines) > 1)  # only while the page is asked does a new line come in
    lines[-1].send('{"t": "gone"}')
    one.see(".gone-veil")
    one.judge("gone")


@pytest.mark.soak
def test_a_bill_and_a_link(visit: Visit) -> None:
    one = visit("phone")
    one.enter()
    one.open("sharing/")
    one.press("#make-link", ".address input")
    one.judge("a link", "#inspector")
    link = one.page.input_value(".address input")
    embedded = one.page.input_value("#embed-code").split('"')[1]
    one.open("fault/node/worker-1")
    one.page.goto(one.page.get_attribute("#inspector a[href*='/faults/']", "href") or "")
    one.judge("dashboard/impact_report.html")
    one.enter(link)
    one.judge("looking on")
    one.page.goto(f"{link.partition('?')[0]}labs/")
    one.judge("dashboard/forbidden.html")
    one.enter(embedded)
    one.judge("dashboard/embed.html")
    one.page.goto("embed/none/none/de/")
    one.judge("classroom/no-embedded-link.html")


@pytest.mark.soak
def test_two_endings_home_and_a_script(visit: Visit) -> None:
    one = visit("laptop")
    one.enter(f"{STAGE}?at=118")
    one.press("#was [data-part]", "#differing")
    for side in one.page.locator("iframe").all():
        side.content_frame.locator("#picture .hit").first.wait_for()
    one.judge("dashboard/compare.html")
    one.page.goto("")
    one.page.frame_locator("#live iframe").locator("#picture .hit").first.wait_for()
    one.judge("dashboard/home.html")
    one.press("[data-delete] button", "#question")
    one.judge("really delete?", "#question")
    one.page.keyboard.press("Escape")
    one.press("#way-teach .button", "#demo-topics")
    one.press("[action^='/scripts/'] button", "#picture .hit")
    one.judge("labs/showing.html")


def test_the_console_of_a_live_drill(visit: Visit) -> None:
    teacher, student = visit("laptop"), visit("phone")
    teacher.page.goto("live-drills/new")
    teacher.judge("classroom/live/console/new.html")
    teacher.press("#new-live-drill button", ".typed-code")
    code = teacher.page.inner_text(".typed-code")
    student.page.goto(f"join/{code}")
    student.page.fill("[name=name]", "Student 1")
    student.page.locator("main button").first.click()
    student.see("#own-team")
    student.judge("classroom/live/students/waiting.html")
    teacher.press("#change-teams summary", "[name=team_size]")
    teacher.see(".live-teams a")
    teacher.judge("the teams of a live drill")
    teacher.page.click("#start")
    teacher.page.wait_for_selector(".live-rows")
    teacher.judge("classroom/live/console.html")
    student.press("#help-button", "#help-button[data-requested]")
    teacher.see(".asking")
    teacher.page.click("li[id^=help-] button")
    expect(teacher.page.locator(".asking")).to_have_count(0)
    teacher.press("#change-teams summary", "[name=team]")
    teacher.page.focus("[name=team]")
    teacher.page.dispatch_event("#pause", "click")
    teacher.see("#resume")
    expect(teacher.page.locator("[name=team]")).to_be_focused()
    student.see("#live-paused")
    student.judge("a team's page")


@pytest.mark.soak
def test_the_debrief_of_a_live_drill(visit: Visit, tmp_path: Path) -> None:
    teacher, student, room = visit("laptop"), visit("phone"), visit("screen")
    teacher.page.goto("live-drills/new")
    teacher.press("#new-live-drill button", ".typed-code")
    code = teacher.page.inner_text(".typed-code")
    student.page.goto(f"join/{code}")
    student.page.fill("[name=name]", "Student 1")
    student.press("main button", "#own-team")
    teacher.page.click("#start")
    teacher.page.wait_for_selector(".live-rows")
    teacher.press("#ending summary", "#ending button")
    teacher.press("#ending button", "#debrief-controls")
    teacher.press("#debrief-next", "#debrief-next[value=responses]")
    teacher.judge("the controls of a debrief")
    student.press(".ballot button[value='1']", ".ballot [aria-pressed=true]")

    room.page.goto(f"class/{code}/room/")
    diagram = room.page.frame_locator("#chain-diagram")
    for step in ("link-1", "link-2", "overview-1", "team-1"):
        teacher.press("#debrief-steps summary", f"#debrief-steps [value={step}]")
        teacher.press(f"#debrief-steps [value={step}]", f"[name=shown][value={step}] ~ p")
        kind, number = step.split("-")
        room.see(f".slide-{kind}")
        if kind == "link":
            expect(diagram.locator("body")).to_have_attribute("data-scene", number)
        room.judge(f"the step {step}")

    with teacher.page.expect_download() as started:
        teacher.page.click("[href$='/debrief.html']")
    started.value.save_as(tmp_path / "debrief.html")
    teacher.page.goto((tmp_path / "debrief.html").as_uri())
    teacher.page.frame_locator("iframe").locator("[data-turn=on]").click()
    expect(teacher.page.frame_locator("iframe").locator("body")).to_have_attribute("data-scene", "2")
    teacher.judge("classroom/live/debrief/file.html")

    teacher.page.goto(f"class/{code}/assignments/")
    teacher.page.select_option("[name=activity]", "drill/service-unreachable")
    teacher.press("form:has([name=activity]) button.first", "#assignments a")
    teacher.press("#assignments a", ".heading [href$='/results/']")
    teacher.press(".heading [href$='/results/']", ".heading [href*='results.csv']")
    teacher.judge("classroom/drill-results.html")


@pytest.mark.soak
def test_a_class(visit: Visit) -> None:
    teacher, student = visit("laptop"), visit("phone")
    teacher.page.goto("class/")
    teacher.judge("classroom/classes.html")
    teacher.page.select_option("[name=lab]", "why-three")
    teacher.press("form:has([name=lab]) button", ".typed-code")
    code = teacher.page.inner_text(".typed-code")
    teacher.page.goto(f"class/{code}/projector/")
    teacher.judge("nobody on the projector")

    student.page.goto(f"join/{code}")
    student.judge("classroom/join.html")
    student.page.fill("[name=name]", "Ada")
    student.press("main button", "#lab-on")
    student.press("#lab-on", "#lab [type=radio]")
    student.page.get_by_role("radio").first.check()
    student.judge("labs/desk.html")
    with student.page.expect_response("**/lab/do/*"):
        student.page.locator("#lab .question button").first.click()
    student.page.goto("me/")
    student.judge("classroom/me.html")
    student.page.goto("me/labs/")
    student.judge("classroom/my-labs.html")

    teacher.page.goto(f"class/{code}/")
    teacher.press("[value=guesses]", ".polls meter")
    teacher.press(".students button", ".students button[value='']")
    teacher.judge("classroom/console.html")
    teacher.press(".students [href*='/runs/']", "#lab .reviewed")
    teacher.press("#lab .reviewed a", "section.form-card")
    teacher.judge("classroom/review.html")
    teacher.press(".class-tabs [href$='/staff/']", "[href$='/staff/'][aria-current]")
    teacher.judge("classroom/staff.html")
    teacher.page.goto(f"class/{code}/")
    teacher.press(".students a.button:not([href*='/follow/'])", "[value=show]")
    teacher.judge("classroom/student.html")
    teacher.press("#last-commands a", "#ask-to-project")
    teacher.judge("classroom/watching/follow.html")
    teacher.page.go_back()
    teacher.press("main table a[href*='/grade']", "[value=override]")
    teacher.judge("classroom/grade.html")
    teacher.press(".class-tabs [href$='/kit/']", "#upload-kit")
    teacher.judge("classroom/kit.html")
    teacher.page.goto(f"class/{code}/campus/")
    teacher.judge("campus/class.html")
    teacher.press(".class-tabs [href$='/students/']", "[name=file]")
    roster = {"name": "roster.csv", "mimeType": "text/csv", "buffer": b"ID,Name\n007,Kim\n"}
    teacher.page.set_input_files("[name=file]", roster)
    teacher.press("form:has([name=file]) button", "#preview")
    teacher.judge("classroom/roster-preview.html")
    teacher.press("[value=import]", "#people")
    teacher.judge("classroom/students.html")
    teacher.press("[href$='/access-words/']", ".slips")
    teacher.judge("classroom/access-words.html")
    teacher.press(".class-tabs [href$='/assignments/']", "#assignments")
    teacher.judge("classroom/assignments.html")
    teacher.press("#assignments a", "[value=collect]")
    teacher.judge("classroom/assignment.html")
    teacher.press("[value=collect]", "#gradebook")
    teacher.judge("classroom/gradebook.html")
    teacher.press(".class-tabs [href$='/assignments/']", "#assignments")
    teacher.page.select_option("[name=activity]", "exam/cka-short")
    teacher.press("form:has([name=activity]) button.first", "#assignments a:has-text('CKA')")
    teacher.press("#assignments a:has-text('CKA')", ".heading [href$='/tasks/']")
    teacher.press("[href$='/tasks/']", "#exam-plan")
    teacher.judge("classroom/exam-tasks.html")
    teacher.page.goto(teacher.page.url.replace("/tasks/", "/results/"))
    teacher.judge("classroom/exam-results.html")
    teacher.press(".class-tabs [href$='/assignments/']", "#assignments")
    teacher.page.select_option("[name=activity]", "lab/basics-services")
    teacher.page.check("[name=in_week]")
    teacher.press("form:has([name=activity]) button.first", "#assignments [href*='/weeks/']")
    teacher.press("#assignments [href*='/weeks/']", "[name=remove]")
    teacher.judge("classroom/week.html")
    teacher.press(".class-tabs [href$='/gradebook/']", "#gradebook")
    teacher.press("#gradebook tbody tr:first-child .week a", ".week-actions")
    teacher.judge("classroom/week-grade.html")
    teacher.press(".class-tabs [href$='/written-answers/']", "[href$='/written-answers/'][aria-current]")
    teacher.judge("classroom/written_answers.html")
    teacher.press(".class-tabs [href$='/images/']", "[name=has_known_images_only]")
    teacher.judge("classroom/images.html")
    teacher.press(".class-tabs [href$='/settings/']", "[name=is_roster_only]")
    teacher.judge("classroom/settings.html")
    teacher.page.goto(f"class/{code}/projector/")
    teacher.page.frame_locator("iframe").locator("#picture .hit").first.wait_for()
    teacher.judge("classroom/projector.html")

    teacher.page.goto(f"class/{code}/polls/new")
    teacher.judge("classroom/room/new_poll.html")
    for field in ("question", "A", "B"):
        teacher.page.fill(f"[name={field}]", f"{field}?")
    teacher.press("[name=open]", "#room-controls [value=responses]")
    student.page.reload()
    student.press(".ballot button[value='1']", ".ballot [aria-pressed=true]")
    student.judge("a vote")
    teacher.press("#room-controls [value=responses]", "#room-controls .polls:not(:has([value=responses]))")
    teacher.page.goto(f"class/{code}/room/")
    teacher.see("#room-poll rect[width='100%']")
    teacher.judge("classroom/room/page.html")
    teacher.page.goto(f"class/{code}/")
    teacher.page.select_option("#select select", index=1)
    teacher.press("#select button", ".exam-students")
    teacher.judge("classroom/exam-console.html")
    student.page.goto("me/labs/")
    student.press("main li:has-text('CKA') button", "#exam-timer")
    student.page.goto("learn/")
    student.see("main a[href*='/exams/']")
    student.judge("dashboard/closed-book.html")


@pytest.mark.soak
def test_the_pages_of_a_campus_login(visit: Visit, monkeypatch: pytest.MonkeyPatch) -> None:
    """Only a provider leads to them, so they are rendered here."""
    one = visit("screen")
    login = {"claims": {"name": "Student"}, "provider": {"name": "Campus"}}
    context = {"login": login, "code": "ABCDE", "course": "Cloud", "problem": "expired", "csrf_token": "token"}
    monkeypatch.setattr(IdentityProvider.objects, "get_queryset", QuerySet(IdentityProvider).none)  # no database
    context["why"] = exam_access.LOGIN_REQUIRED
    for template, changes in [*((each, {}) for each in CAMPUS), ("campus/frame.html", {"problem": ""})]:
        body = render_to_string(template, context | changes)
        one.page.route(f"**/{template}", lambda route, _, body=body: route.fulfill(body=body, content_type="text/html"))
        one.page.goto(template)
        one.judge(template)


@pytest.mark.soak
def test_staff_of_an_upload(visit: Visit, album_machine: Machine) -> None:
    teacher, folder = visit("phone"), album_machine.data / "labs" / "staffed"
    folder.mkdir(parents=True)
    try:
        teacher.page.goto("own-labs/staffed/staff/")
    finally:
        folder.rmdir()
    teacher.see("h1:has-text('staffed')")
    teacher.judge("labs/staff.html")


@pytest.mark.soak
@pytest.mark.parametrize("look", ["laptop", "screen"])
def test_the_editor_of_each_kind(visit: Visit, look: str) -> None:
    teacher = visit(look)
    for kind in ("drill", "demo", "lab"):
        teacher.page.goto("own-labs/")
        teacher.press(f"[name=kind][value={kind}]", "#open-card")
        expect(teacher.page.locator("#menu > summary")).to_be_in_viewport(ratio=1)  # a script folds the top bar
        teacher.judge("material/editor/page.html")
        teacher.press("#parts .entry", "#select-card")
        teacher.judge(f"the first part of a {kind}", "#lab")
    for part_kind in ("predict", "act"):
        entries = teacher.page.locator("#parts .entries > li")
        count = entries.count()
        teacher.page.click(f"#add-{part_kind}")
        expect(entries).to_have_count(count + 1)
        teacher.judge(f"a step of the kind {part_kind}", "#lab")


@pytest.mark.soak
def test_a_refused_draft(visit: Visit) -> None:
    teacher = visit("laptop")
    teacher.page.goto("own-labs/")
    teacher.page.locator("[name=kind][value=lab]").evaluate("(button) => { button.value = 'unknown' }")
    teacher.press("[name=kind][value=unknown]", ".material-problems")
    teacher.judge("material/refusal.html")


@pytest.mark.soak
def test_the_notice_of_changed_totals(visit: Visit, album_machine: Machine) -> None:
    teacher = visit("laptop")
    teacher.page.goto("class/")
    teacher.page.select_option("[name=lab]", "why-three")
    teacher.press("form:has([name=lab]) button", ".typed-code")
    code = teacher.page.inner_text(".typed-code")
    with closing(sqlite3.connect(album_machine.data / DATABASE, timeout=60, isolation_level=None)) as database:
        database.execute("UPDATE core_course SET has_unconfirmed_totals = 1 WHERE code = ?", [code])
    teacher.page.goto(f"class/{code}/gradebook/")
    teacher.see(".unconfirmed-totals")
    teacher.judge("the notice of changed totals")


@pytest.mark.soak
def test_waiting_in_line(visit: Visit, album_machine: Machine) -> None:
    teacher, late = visit("laptop"), visit("phone")
    teacher.page.goto("class/")
    teacher.page.select_option("[name=lab]", "why-three")
    teacher.press("form:has([name=lab]) button", ".typed-code")
    code = teacher.page.inner_text(".typed-code")
    with overloaded(album_machine):
        late.page.goto(f"join/{code}")
        late.page.fill("[name=name]", "Ben")
        late.press("main button", ".waiting .place")
        late.judge("classroom/waiting.html")
        teacher.page.goto(f"class/{code}/")
        teacher.see("#overload .admission strong")
        teacher.judge("the warning of an overload")
        teacher.page.click("#overload button")
        late.page.wait_for_url("**/lab/", wait_until="commit")  # at its next poll
        late.see("#lab-on")


@contextmanager
def overloaded(machine: Machine) -> Iterator[None]:
    """Store an episode of strain that outlasts the block."""
    with closing(sqlite3.connect(machine.data / DATABASE, timeout=60, isolation_level=None)) as database:
        database.execute(
            "REPLACE INTO core_serverload"
            " (id, strained_since, strained_at, running, slow, page_wait, admitted_at, allowance)"
            " VALUES (1, 0, ?, 10, 10, 2, 0, 0)",
            [time.time() + 3600],
        )
        try:
            yield
        finally:
            database.execute("DELETE FROM core_serverload")


def test_an_exam_a_debrief_and_a_game_day(visit: Visit) -> None:
    one, phone = visit("laptop"), visit("phone")
    one.page.goto("exams/ckad-short/?seed=1")
    one.press("main form button", "#exam-timer")
    one.judge("drills/exam.html")
    exam = one.page.url
    one.press(".drill-list button", "#lab #exam-timer")
    one.press("#pane-bar [data-pane-open=diagram]", "#picture .hit")
    one.judge("a task of an exam")
    task = one.page.url
    one.page.goto(task.replace("/lab/", "/resilience/"))
    one.see("main a[href$='/lab/']")
    one.judge("drills/closed.html")
    one.page.goto(exam)
    one.press(".end-exam summary", ".end-exam button")
    one.press(".end-exam button", "#results")
    one.page.locator("#results:not([hx-get])").wait_for()
    one.judge("the results of an exam")

    phone.page.goto(task)
    phone.press("#debrief-history > summary", "#debrief .drill-timeline")
    phone.see("#debrief cluster-history .marker")
    phone.judge("a debrief")
    phone.judge("the column of a debrief", "#lab")

    one.page.goto("drills/")
    one.press("#lab-losing-a-node button.button", "#lab-on")
    one.press("#lab-on", "#start-experiment")
    one.page.click("#start-experiment")
    one.page.click("#skip-experiment")
    one.page.locator("#experiment .runs").wait_for()
    one.judge("a game day", "#lab")
    phone.page.goto(f"{one.page.url.partition('/lab/')[0]}/lab/runs")
    phone.see(".run-comparison cluster-history .lane")
    phone.judge("game_days/compare.html")
