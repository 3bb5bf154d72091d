"""A person at the stage of the whole running machine: look inside, break things, watch what follows."""

import os
import re
import signal

import pytest
from playwright.sync_api import Page, expect

from bench.manifests import config_map
from tests.support.builders import make_pod
from tests.support.machine import Machine
from tests.support.volumes import make_claim
from tests.support.web.dashboard.menus import action, from_menu
from tests.support.web.dashboard.staging import keep_event_log_open


@pytest.fixture
def page(open_page: Page) -> Page:
    return open_page


def test_killed_leader_is_seen_to_be_replaced(page: Page) -> None:
    leader = page.locator("#picture .member.leader")
    expect(leader).to_have_count(1)
    name = re.search(r"etcd-\d", leader.get_attribute("aria-label") or "")
    assert name
    leader.click()
    expect(page.locator("#inspector h2")).to_contain_text(name[0])
    expect(page.locator("#inspector .why")).to_contain_text("Why is it the leader?")
    page.locator("#inspector").get_by_role("button", name="Kill", exact=True).click()
    expect(page.locator(f'#picture [data-inspect="member/{name[0]}"]')).to_have_class(re.compile("down"))
    expect(page.locator("#quorum")).to_have_attribute("title", re.compile("one more failure blocks all writes"))
    expect(page.locator("#picture .member.leader")).to_have_count(1)
    expect(page.locator("#story-list")).to_contain_text(re.compile(r"became the leader in term"))
    page.locator("#inspector").get_by_role("button", name="Restart", exact=True).click()
    expect(page.locator("#quorum")).to_have_attribute("title", re.compile("^3 of 3 running"))


# In the page, at each drawing: who asks from outside may miss what is seen for a second.
AN_ELECTION = """(picture) => {
  const awaited = [
    () => picture.textContent.includes('no leader: writes wait for the election'),
    () => picture.querySelector('.member:is(.candidate, .pre-candidate)'),
    () => picture.querySelector('.member.leader'),
  ];
  const look = () => { while (awaited[0]?.()) awaited.shift(); };
  new MutationObserver(look).observe(picture, { subtree: true, childList: true, attributes: true, characterData: true });
  return awaited;
}"""


@pytest.mark.soak
def test_election_is_told_before_what_follows_it(page: Page) -> None:
    expect(page.locator("#quorum")).to_have_attribute("title", re.compile("^3 of 3 running"))
    page.locator("#picture .member.leader").click()
    awaited = page.locator("#picture").evaluate_handle(AN_ELECTION)
    page.locator("#inspector").get_by_role("button", name="Kill", exact=True).click()
    page.wait_for_function("(awaited) => !awaited.length", arg=awaited)
    page.locator("#inspector").get_by_role("button", name="Restart", exact=True).click()
    expect(page.locator("#quorum")).to_have_attribute("title", re.compile("^3 of 3 running"))


@pytest.mark.soak
def test_killed_scheduler_leaves_its_room_stopped_until_it_is_back(page: Page) -> None:
    page.locator('#picture [data-inspect="scheduler/"]').first.click()
    panel = page.locator("#inspector")
    panel.get_by_role("button", name="Kill", exact=True).click()
    expect(panel.locator(".why")).to_contain_text("Why do new Pods stay Pending?")
    expect(page.locator("#faults")).to_contain_text("Incidents · 1")
    panel.get_by_role("button", name="Restart", exact=True).click()
    expect(page.locator("#faults")).to_contain_text("Healthy")


@pytest.mark.soak
def test_packet_is_sent_to_a_service_and_its_way_shown(page: Page) -> None:
    page.locator('#picture [data-inspect="service/default/web"]').click()
    page.locator("#inspector").get_by_role("button", name="Send a packet").click()
    expect(page.locator("#inspector .why")).to_contain_text("responded")
    expect(page.locator("#inspector")).to_contain_text("DNAT")


@pytest.mark.soak
def test_volume_appears_leads_to_its_class_and_goes(machine: Machine, page: Page) -> None:
    demo, path = machine.cluster("demo"), "/api/v1/namespaces/default/persistentvolumeclaims"
    expect(page.locator("#picture")).not_to_contain_text("Volumes")
    demo.post(path, make_claim("notes", storageClassName="standard-immediate")).raise_for_status()
    row = page.locator('#picture [data-inspect="claim/default/notes"]')
    expect(row).to_contain_text("not attached")
    row.click()
    panel = page.locator("#inspector")
    expect(panel.locator(".why")).to_contain_text("None right now. The volume keeps its data.")
    panel.get_by_role("button", name="standard-immediate").click()
    expect(panel.locator(".kick")).to_have_text("storage class")
    page.locator('#picture [data-inspect="volumes/"]').click()
    expect(panel).to_contain_text("default/notes")
    demo.session.delete(f"{demo.url}{path}/notes", timeout=30).raise_for_status()
    expect(page.locator("#picture")).not_to_contain_text("Volumes")


@pytest.mark.soak
def test_pending_pod_says_why_and_leads_to_the_node_that_is_too_small(machine: Machine, page: Page) -> None:
    demo, path = machine.cluster("demo"), "/api/v1/namespaces/default/pods"
    demo.post(path, make_pod("big").asks(cpu="64").obj()).raise_for_status()
    page.locator('#picture [data-inspect="pod/default/big"]').first.click()
    panel = page.locator("#inspector")
    expect(panel.locator(".why")).to_contain_text("It requests 64 CPU, but no node has more than")
    expect(panel.locator(".reasons .next")).to_contain_text("the scheduler tries to schedule it again")
    panel.locator(".why a.proof").click()
    expect(panel.locator(".kick")).to_have_text("worker node")
    demo.session.delete(f"{demo.url}{path}/big", timeout=30).raise_for_status()


@pytest.mark.soak
def test_packet_goes_from_node_to_node_while_their_wire_is_whole(page: Page) -> None:
    page.locator('#picture [data-inspect="node/worker-2"]').first.click()
    panel = page.locator("#inspector")
    panel.get_by_role("button", name="Send a packet from here").click()
    panel.locator("select[name=to]").select_option("node/worker-1")
    panel.get_by_role("button", name="Send", exact=True).click()
    expect(panel.locator(".why")).to_contain_text("and worker-1 responded")
    action(panel, "Partition worker-1 – worker-2").click()
    expect(panel.locator(".why")).to_contain_text("timed out")
    panel.get_by_role("button", name="Reconnect worker-1 – worker-2").click()
    expect(panel.locator(".why")).to_contain_text("and worker-1 responded")


@pytest.mark.soak
def test_service_dies_with_a_kube_proxy_of_the_first_mode(page: Page) -> None:
    page.locator('#picture [data-inspect="component/kube-proxy/worker-1"]').click()
    panel = page.locator("#inspector")
    action(panel, "Switch to userspace mode").click()
    expect(panel).to_contain_text("Proxy ports and their endpoints")
    page.evaluate("location.hash = 'packet/node/worker-1,service/default/web,,1'")
    expect(panel.locator(".why")).to_contain_text(re.compile(r"and default/web\S+ responded"))
    panel.get_by_role("button", name="Kill kube-proxy on worker-1").click()
    expect(panel.locator(".why")).to_contain_text("connection refused")
    panel.get_by_role("button", name="Restart kube-proxy on worker-1").click()
    action(panel, "Switch to iptables mode").click()
    expect(panel).to_contain_text("KUBE-SVC-")


@pytest.mark.soak
def test_pod_leads_to_its_container_and_what_is_unfolded_stays_so(page: Page) -> None:
    page.locator('#picture .pod.ok[data-inspect^="pod/default/web"]').first.click()
    panel = page.locator("#inspector")
    panel.get_by_role("button", name="nginx", exact=True).click()
    expect(panel.locator(".kick")).to_have_text("container")
    panel.get_by_text("Simulated system calls that created the container").click()
    expect(panel.locator("details").first).to_have_attribute("open", "")
    with page.expect_response(lambda answer: "/inspect/container/" in answer.url):
        pass  # the panel is renewed
    page.wait_for_function("() => !document.querySelector('.htmx-request')")
    expect(panel.locator("details").first).to_have_attribute("open", "")
    expect(panel).to_contain_text("clone3(")


@pytest.mark.soak
def test_what_is_broken_is_healed_from_the_menu_and_the_open_panel_shows_it(page: Page) -> None:
    page.locator('#picture [data-inspect="scheduler/"]').first.click()
    page.locator("#inspector").get_by_role("button", name="Kill", exact=True).click()
    page.locator("#faults").click()
    page.locator("#fault-list").get_by_role("button", name="Restart").click()
    expect(page.locator("#faults")).to_contain_text("Healthy")
    expect(page.locator("#inspector").get_by_role("button", name="Kill", exact=True)).to_be_visible()


@pytest.mark.soak
def test_workers_are_found_from_the_menu_and_can_be_killed_as_it_says(machine: Machine, page: Page) -> None:
    keep_event_log_open(page)
    from_menu(page, "Workers").click()
    panel = page.locator("#inspector")
    expect(panel.locator("h2")).to_have_text("Worker processes")
    pid = machine.children()["worker"]
    expect(panel).to_contain_text(f"kill -9 {pid}")
    os.kill(pid, signal.SIGKILL)
    expect(panel).not_to_contain_text(f":{pid}", timeout=60_000)
    expect(panel).to_contain_text(re.compile(r"worker@\S+:\d+"), timeout=60_000)
    assert machine.children()["worker"] != pid


@pytest.mark.soak
def test_group_is_opened_by_its_gauge_grows_and_leads_to_its_keys(page: Page) -> None:
    panel = page.locator("#inspector")
    page.locator('#picture [data-inspect="etcd/"]').click()
    expect(panel.locator(".why")).to_contain_text(
        "Why an odd number of members? Each write needs a quorum, which is a majority of the members: 2 of 3"
    )
    expect(panel.locator("tr[aria-current]")).to_contain_text("this cluster")
    panel.get_by_role("button", name="Add etcd-3").click()
    expect(page.locator('#picture [data-inspect="member/etcd-3"]')).to_have_count(1)
    panel.get_by_role("button", name="etcd-3", exact=True).click()
    panel.get_by_role("button", name="Promote").click()
    expect(page.locator("#quorum")).to_have_attribute("title", "4 of 4 running: tolerates one failure")
    action(panel, "Remove member").click()
    expect(page.locator("#quorum")).to_have_attribute("title", re.compile("^3 of 3 running"))
    page.locator('#picture [data-inspect="etcd/"]').click()
    for name in ("Browse keys", "configmaps/", "kube-system/"):
        panel.get_by_role("button", name=name, exact=True).click()
    expect(panel.locator(".real")).to_contain_text("etcdctl get --prefix /registry/configmaps/kube-system/ --keys-only")


@pytest.mark.soak
def test_standby_takes_over_from_a_killed_scheduler(page: Page) -> None:
    page.locator('#picture [data-inspect="scheduler/"]').first.click()
    inspector = page.locator("#inspector")
    action(inspector, "Start a standby").click()
    leader = page.locator("#picture .instance.leads")
    expect(leader).to_have_count(1)
    expect(inspector).to_contain_text("only the leader is active")
    inspector.get_by_role("button", name="Kill scheduler", exact=True).click()
    expect(leader).to_have_attribute("aria-label", re.compile("scheduler-2, leader"), timeout=60_000)


@pytest.mark.soak
def test_component_that_lost_an_event_acts_on_the_past_until_it_lists_anew(machine: Machine, page: Page) -> None:
    """It runs before the tests that lose a node: the next change of a busy object would repair the cache at once."""
    page.locator('#picture [data-inspect="controllers/"]').first.click()
    panel = page.locator("#inspector")
    action(panel, "Drop next watch event").click()
    expect(page.locator("#said")).not_to_be_empty()
    demo = machine.cluster("demo")
    demo.post("/api/v1/namespaces/default/configmaps", config_map("unheard-of")).raise_for_status()
    expect(panel.locator(".why")).to_contain_text("Why is it acting on stale data?")
    panel.get_by_role("button", name="Relist").click()
    expect(panel.locator(".why")).to_contain_text("What does it do?")


@pytest.mark.soak
def test_machine_that_is_terminated_at_the_cloud_takes_its_node_with_it(machine: Machine, page: Page) -> None:
    room = page.locator('#picture [data-inspect="node/worker-3"]')
    room.first.click()
    action(page.locator("#inspector"), "Terminate instance").click()
    expect(page.locator("#picture")).to_contain_text("no machine")
    machine.control("POST", "/demo/clock/speed", speed=10)
    expect(room).to_have_count(0, timeout=60_000)
    expect(page.locator("#story-list")).to_contain_text("does not exist in the cloud provider")


@pytest.mark.soak
def test_node_that_runs_short_of_memory_by_a_click_says_so_and_gets_it_back(page: Page) -> None:
    page.locator('#picture [data-inspect="node/worker-2"]').first.click()
    panel = page.locator("#inspector")
    action(panel, "Exhaust memory").click()
    expect(page.locator("#picture")).to_contain_text("MemoryPressure")
    expect(panel).to_contain_text("The node is low on memory")
    panel.get_by_role("button", name="Free memory").click()
    expect(action(panel, "Exhaust memory")).to_be_visible()


@pytest.mark.soak
def test_who_watches_is_listed_and_an_admission_plugin_switched(page: Page) -> None:
    page.locator('#picture [data-inspect="apiserver/"]').click()
    panel = page.locator("#inspector")
    panel.get_by_text("Watchers and their latest events").click()
    expect(panel.get_by_role("button", name=re.compile("^scheduler"))).to_be_visible()  # whichever leads
    panel.get_by_text("Admission plugins, in the order they run").click()
    panel.get_by_role("button", name="Enable AlwaysPullImages").click()
    panel.get_by_role("button", name="Disable AlwaysPullImages").click()
    expect(panel.get_by_role("button", name="Enable AlwaysPullImages")).to_be_visible()


@pytest.mark.soak
def test_load_is_turned_up_by_a_click_and_the_autoscaler_says_what_it_reckons(machine: Machine, page: Page) -> None:
    demo = machine.cluster("demo")
    reference = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    scaler = {
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "metadata": {"name": "web"},
        "spec": {"scaleTargetRef": reference, "maxReplicas": 5},
    }
    path = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers"
    demo.post(path, scaler).raise_for_status()
    page.evaluate("location.hash = 'autoscaler/default/web'")
    panel = page.locator("#inspector")
    panel.get_by_role("button", name="Simulate 20 requests/s").click()
    expect(panel).to_contain_text("20 requests/s")
    demo.session.delete(f"{demo.url}{path}/web", timeout=30).raise_for_status()
