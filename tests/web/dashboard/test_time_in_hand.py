"""A person who stops the clock, goes back, looks ahead, and has played what happened."""

import re

import pytest
from playwright.sync_api import Page, expect

from bench.manifests import deployment
from tests.support.machine import Machine
from tests.support.web.dashboard.menus import action, from_menu, revealed
from tests.support.web.dashboard.staging import keep_event_log_open


def test_reset_undoes_a_fault_and_another_ending_stands_beside_the_first(page: Page) -> None:
    page.locator('#picture [data-inspect="scheduler/"]').first.click()
    page.locator("#inspector").get_by_role("button", name="Kill", exact=True).click()
    expect(page.locator("#faults")).to_contain_text("Incidents · 1")
    from_menu(page, "Reset").click()
    expect(page.locator("#faults")).to_contain_text("Healthy")
    from_menu(page, "Checkpoints").click()
    page.get_by_role("button", name="Fork now").click()
    expect(page.locator("#differing")).to_contain_text("Differences")
    for number in range(2):
        stage = page.frame_locator("iframe").nth(number)
        expect(stage.locator("#picture .member.leader")).to_have_count(1)


@pytest.mark.soak
def test_scheduler_decides_again_in_thought_and_the_cluster_stays_as_it_is(page: Page) -> None:
    page.locator('#picture [data-inspect="scheduler/"]').first.click()
    panel = page.locator("#inspector")
    panel.get_by_role("button", name="What if…").click()
    expect(panel.locator(".why")).to_contain_text("Why worker-")
    chosen = panel.locator(".facts dd").last.inner_text()
    panel.locator("select[name=node]").select_option(chosen)
    panel.locator("select[name=change]").select_option("taint")
    panel.locator("input[name=text]").fill("for=nobody:NoSchedule")
    panel.get_by_role("button", name="Recalculate").click()
    expect(panel.locator(".why")).to_contain_text(f"instead of {chosen}")
    expect(panel).to_contain_text("The cluster is not affected.")
    page.go_back()
    expect(panel.locator(".why")).to_contain_text(f"Why {chosen}?")


def test_clock_is_paused_and_stepped_by_keys(open_page: Page) -> None:
    page = open_page
    page.keyboard.press("Space")
    expect(page.locator("#timeline")).to_contain_text("PAUSED")
    page.keyboard.press(".")
    expect(page.locator("#reconciliation-status")).to_contain_text(
        re.compile(r"Woken by: .+ Wrote: .+ (Next, |the next timer wakes )")
    )
    page.keyboard.press("Space")
    expect(page.locator("#reconciliation")).to_be_hidden()
    expect(page.locator("#timeline")).to_contain_text("LIVE")


@pytest.mark.soak
def test_a_write_is_followed_and_plays_on_the_diagram(machine: Machine, open_page: Page) -> None:
    page = open_page
    demo, path = machine.cluster("demo"), "/apis/apps/v1/namespaces/default/deployments"
    demo.post(path, deployment(1, "followed")).raise_for_status()
    keep_event_log_open(page)
    chapter = page.locator("#story-list > li", has_text="created Deployment followed")
    chapter.get_by_role("button", name="follow", exact=True).click()
    expect(page.locator("#inspector h2")).to_contain_text("created Deployment followed")
    expect(page.locator(".waterfall summary", has_text="StartContainer")).not_to_have_count(0)
    page.get_by_role("button", name="Play on the diagram").click()
    expect(page.locator(".stored-object.is-written")).to_contain_text("followed")
    page.keyboard.press("ArrowRight")
    expect(page.locator("#reconciliation")).to_contain_text("Created ReplicaSet followed-")
    expect(page.locator('#inspector [aria-current="step"]').first).to_contain_text("created ReplicaSet followed-")
    page.keyboard.press("ArrowLeft")
    expect(page.locator("#reconciliation")).to_contain_text("Created Deployment followed")
    page.keyboard.press("Escape")
    expect(page.locator("#reconciliation")).to_be_hidden()
    expect(page.locator("#inspector h2")).to_be_visible()
    demo.session.delete(f"{demo.url}{path}/followed", timeout=30).raise_for_status()


@pytest.mark.soak
def test_a_packet_walks_beside_the_rules_that_it_meets(open_page: Page) -> None:
    page = open_page
    page.locator('#picture [data-inspect="service/default/web"]').click()
    expect(page.locator(".chains li")).to_have_count(5)  # the Service's chain, and its four endpoints
    page.get_by_role("button", name="Send a packet").click()
    current = page.locator('#inspector [aria-current="step"]')
    expect(current).to_contain_text("resolver")
    for _ in range(4):
        page.keyboard.press("ArrowRight")
    expect(current).to_contain_text("nat PREROUTING")
    expect(page.locator("#guide")).to_contain_text("Random selection: ")
    expect(page.locator(".chains .taken")).to_have_count(2)


# In the page, frame by frame: the rollout goes on, so a moment later the picture is behind again.
CATCH_UP = """async () => {
  const late = document.getElementById('late');
  for (const until = Date.now() + 20_000; late.hidden && Date.now() < until;) await new Promise(requestAnimationFrame);
  const said = late.hidden ? '' : late.textContent.trim();
  for (let frames = 0; frames < 4 && !late.hidden; frames += 1) {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'c', bubbles: true }));
    await new Promise(requestAnimationFrame);
  }
  return [said, late.hidden];
}"""


@pytest.mark.soak
def test_picture_that_is_behind_says_so_and_catches_up(machine: Machine, page: Page) -> None:
    demo, path = machine.cluster("demo"), "/apis/apps/v1/namespaces/default/deployments"
    demo.post(path, deployment(3, "late")).raise_for_status()
    said, is_hidden = page.evaluate(CATCH_UP)
    assert re.fullmatch(r"Diagram is \d+\.\d s behind · Catch up", said)
    assert is_hidden
    expect(page.locator("#picture .pod", has_text="late")).to_have_count(3)
    demo.session.delete(f"{demo.url}{path}/late", timeout=30).raise_for_status()


def test_speed_is_set_by_a_click(open_page: Page) -> None:
    page = open_page
    revealed(page.locator('#speeds [data-speed="10"]')).click()
    expect(page.locator('#speeds [data-speed="10"]')).to_have_attribute("aria-pressed", "true")
    revealed(page.locator('#speeds [data-speed="1"]')).click()
    expect(page.locator('#speeds [data-speed="1"]')).to_have_attribute("aria-pressed", "true")


def test_who_drags_back_sees_the_old_leader_and_finds_the_present_again(machine: Machine, page: Page) -> None:
    expect(page.locator("#quorum")).to_have_attribute("title", re.compile("^3 of 3 running"))
    leader = page.locator("#picture .member.leader")
    old = leader.get_attribute("data-inspect")
    assert old
    machine.cluster("demo").fault("kill", old.removeprefix("member/"))
    expect(page.locator(f'#picture .member.leader:not([data-inspect="{old}"])')).to_have_count(1)
    page.locator("#timeline .marks > span").last.wait_for()
    hand, bar = page.get_by_role("slider"), page.locator("#timeline").bounding_box()
    assert bar
    hand.hover()
    page.mouse.down()
    page.mouse.move(bar["x"] + 100, bar["y"] + 50, steps=5)
    page.mouse.up()
    expect(page.get_by_text("PAST STATE 00:00")).to_be_visible()
    expect(page).to_have_url(re.compile(r"\?at=\d+\.\d\d"))
    hand.press("End")
    expect(page.locator("body")).to_have_attribute("data-was", "false")
    hand.press("Shift+ArrowLeft")  # the election, or whatever was marked last
    hand.press("ArrowLeft")
    page.reload()
    expect(page.locator("body")).to_have_attribute("data-was", "true")
    expect(page.locator("#pace")).to_be_hidden()
    page.locator(f'#picture [data-inspect="{old}"]').click()
    expect(page.locator("#inspector")).to_contain_text("This is the state at")
    expect(page.locator("#inspector").get_by_role("button", name="Kill")).to_have_count(0)
    page.get_by_role("button", name="Live", exact=True).click()
    expect(page.locator(f'#picture [data-inspect="{old}"]')).to_have_class(re.compile("down"))
    expect(page.locator("#pace")).to_be_visible()
    machine.cluster("demo").fault("restart", old.removeprefix("member/"))
    page.go_back()
    expect(page.locator("body")).to_have_attribute("data-was", "true")


@pytest.mark.soak
def test_leader_is_killed_after_a_look_ahead_and_fact_stands_beside_prediction(page: Page) -> None:
    page.locator("#picture .member.leader").click()
    panel = page.locator("#inspector")
    action(panel, "Predict…").click()
    guess = panel.get_by_role("button", name="after a short delay")
    guess.click()
    expect(guess).to_have_attribute("aria-pressed", "true")
    panel.get_by_role("button", name="Show estimate").click()
    expect(panel.locator(".predicted").first).to_contain_text("by etcd-", timeout=60_000)
    expect(page.locator("#quorum")).to_have_attribute("title", re.compile("^3 of 3 running"))
    panel.get_by_role("button", name="Inject fault").click()
    expect(panel.locator(".kick")).to_have_text("impact report")
    expect(panel.locator(".happened").first).to_contain_text("by etcd-")
    expect(panel.locator(".guessed")).to_contain_text("✓ correct")
    panel.get_by_role("button", name="Restart", exact=True).click()
    expect(page.locator("#quorum")).to_have_attribute("title", re.compile("^3 of 3 running"))


@pytest.mark.soak
def test_the_copied_link_to_a_time_opens_unless_it_is_cut(page: Page) -> None:
    expect(page.locator("#timeline .marks > span").first).to_be_visible()
    page.get_by_role("slider", name="Time shown").press("ArrowLeft")
    copy = page.locator("#was").get_by_role("button", name="Copy link")
    expect(copy).to_have_attribute("data-copy", re.compile(r"\?check=\w+&at=[\d.]+$"))
    link = copy.get_attribute("data-copy")
    page.goto(link)
    expect(page.locator("#was")).to_be_visible()
    assert "This link is incomplete or malformed" in page.request.get(link[:-1]).text()


@pytest.mark.soak
def test_another_language_shows_the_same_moment_and_panel(page: Page) -> None:
    expect(page.locator("#timeline .marks > span").first).to_be_visible()
    with page.expect_request(re.compile(r"snapshot\.json\?at=")) as present:  # its response names the previous change
        page.get_by_role("slider", name="Time shown").press("ArrowLeft")
    now = float(present.value.url.partition("?at=")[2])
    page.wait_for_function("(now) => Number(new URLSearchParams(location.search).get('at')) < now", arg=now)
    expect(page.locator("#was")).to_be_visible()
    page.locator('#picture [data-inspect="scheduler/"]').first.click()
    expect(page).to_have_url(re.compile(r"\?at=.*#scheduler/"))
    address = page.url
    from_menu(page, "Deutsch").click()
    expect(page.locator("#was")).to_contain_text("RÜCKBLICK")
    expect(page).to_have_url(address)
