"""The challenge through its views, from the start screen to the result."""

import re

import pytest
from django.test import Client
from django.urls import reverse

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.instance.paths import ROOT
from core.lib.kube.manual_roles import ManualRole
from core.models import ChallengeRun, Cluster
from core.simulator.engine.history import forks
from core.simulator.engine.injection import chaos
from core.simulator.engine.injection.dispatch import do
from core.simulator.engine.loop.clock_changes import skip_to
from core.simulator.jobs.protocol import JobDied
from core.teaching.challenges import starting
from core.teaching.challenges.catalog import FOLDER
from core.teaching.challenges.progress import Phase
from core.teaching.challenges.scenario import events_of
from core.terminal.kubectl.client import Client as ApiClient
from tests.support.teaching.classroom.people import address_of
from tests.support.teaching.labs.challenge_games import SEED, Game, shared_simulation
from tools.site.play.program import UNUSED

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.usefixtures("wall_clock")]


@pytest.fixture
def game(client):
    with shared_simulation():
        return Game(client, client.post("/challenge/", {"seed": SEED}).url)


def roles_in(game):
    return ClusterView.of(game.cluster).manual_roles


def fail_jobs(monkeypatch):
    def fail(*_):
        raise JobDied("the simulation ended without a result")

    monkeypatch.setattr(starting.jobs, "call", fail)


def test_the_clock_waits_at_the_rules(game, client):
    page = client.get(game.url).text
    assert (game.cluster.paused, roles_in(game)) == (True, tuple(ManualRole))
    assert len(re.findall(r'name="role"[^>]* checked>', page)) == 4
    assert ">3:00<" in page
    assert game.name in client.get("/challenge/").text


def test_the_player_chooses_the_jobs(game):
    assert game.post("start").status_code == 400
    assert game.post("start", role="kubelet").status_code == 400
    assert game.cluster.paused
    assert 'data-phase="running"' in game.start(["scheduler"])
    assert roles_in(game) == (ManualRole.SCHEDULER,)


def test_the_panel_reveals_nothing_that_is_still_to_come(game):
    game.start()
    game.run(65)
    panel = game.panel()
    assert ">1:55<" in panel
    assert "Users now send 65 requests a second" in panel
    assert "crashed" in panel
    assert "lost power" not in panel
    assert re.findall(r'class="served" width="(\d+)"', panel) == ["64", "64"]
    assert "> 0 in the same scenario" in panel


def test_the_chaos_panel_and_the_feed_reveal_nothing_that_is_still_to_come(game, client):
    game.start()
    game.run(10)
    panel = client.get(f"/clusters/{game.name}/inspect/chaos/").text
    assert "Stop and recover" in panel
    assert not re.search("Next actions|worker-", panel)
    snapshot = client.get(f"/clusters/{game.name}/snapshot.json").json()
    assert snapshot["status"]["programme"]["next"] == []


def test_the_copy_is_not_ahead_of_late_counts(game):
    game.start()
    game.run(90)
    game.cluster.journal.filter(time__gt=game.row.began + 87).delete()
    assert len(game.progress.kubernetes.sent) < 88
    assert min(game.progress.player.sent) > 25


def test_doing_nothing_ends_at_the_stop_with_both_counts(game):
    game.start()
    game.run(500)
    progress, panel = game.progress, game.panel()
    assert game.cluster.clock_base == game.row.began + 180
    assert sum(progress.player.sent) == pytest.approx(sum(progress.kubernetes.sent), rel=0.01)
    assert "Kubernetes lost fewer requests" in panel
    own, other = sum(progress.player.failed), sum(progress.kubernetes.failed)
    assert f"<td>{own}</td> <td>{other}</td>" in panel
    assert "waits 50 seconds" in panel
    assert "Pods stayed ready endpoints for longer" in panel
    assert "another reason" not in panel
    assert f'href="{reverse("learn")}"' in panel
    assert not re.search("for you, at least|extra time|not comparable", panel)


def test_a_deleted_pod_that_stays_an_endpoint_is_not_blamed_on_its_node(game):
    (node,) = (event.target for event in events_of(game.row.experiment) if event.target.startswith("node/"))
    pods = ClusterView.of(game.cluster).objects.all("pods", "default")
    (pod,) = (each for each in pods if f"node/{each['spec']['nodeName']}" == node)
    game.start()
    ApiClient.of(game.cluster).ask("delete", "pods", "default", pod["metadata"]["name"])
    game.run(180)
    panel = game.panel()
    assert "You left deleted Pods in the EndpointSlice" in panel
    assert re.search(r"node was down</th> <td>0</td> <td>[1-9]", panel)
    assert "No request went to a Pod on the failed node" in panel
    assert "stayed ready endpoints" not in panel


def test_exploring_hands_everything_back_and_keeps_the_result(game):
    game.start()
    game.run(180)
    failed = game.progress.player.failed
    game.post("resume")
    assert game.cluster.paused
    assert game.post("explore")["HX-Redirect"] == f"/clusters/{game.name}/?challenge"
    game.run(30)
    assert (roles_in(game), game.progress.phase) == ((), Phase.EXPLORING)
    assert game.progress.player.failed == failed
    assert "for you, at least" not in game.panel()


def test_the_result_names_a_pause_and_a_job_that_was_handed_back(game):
    game.start()
    game.run(20)
    assert 'data-phase="paused"' in game.post("pause").text
    do(game.cluster, "hand-back", "scheduler")
    game.post("resume")
    game.run(160)
    assert "at least for a while: Scheduler." in game.panel()
    assert "gave you extra time" in game.panel()
    assert "not comparable" not in game.panel()


CHANGES = {
    "fault": lambda cluster: do(cluster, "unload", "service/default/web"),
    "stopped experiment": chaos.stop,
    "write": lambda cluster: Client().post(
        f"/clusters/{cluster.name}/do/deed",
        {"verb": "scale", "target": "deployments.apps/default/web", "to": "9"},
    ),
}


@pytest.mark.parametrize("change", CHANGES)
def test_another_scenario_has_no_winner(game, change):
    game.start()
    game.run(10)
    CHANGES[change](game.cluster)
    game.run(170)
    assert "not comparable" in game.panel()
    assert not re.search("You beat|lost fewer", game.panel())


@pytest.mark.soak
def test_an_event_that_did_not_happen_is_not_announced(game):
    game.start()
    game.run(10)
    chaos.stop(game.cluster)
    game.run(80)
    assert not re.search("lost power|was scaled", game.panel())
    game.run(90)
    assert "not comparable" in game.panel()
    assert "lost power" not in game.panel()


@pytest.mark.soak
def test_playing_again_repeats_the_seed_or_draws_another(game, monkeypatch):
    first = game.row
    game.start(["node"])
    game.run(180)
    assert 'data-phase="ready"' in game.post("same-seed").text
    assert (game.row.experiment, game.row.kubernetes) == (first.experiment, first.kubernetes)
    assert roles_in(game) == tuple(ManualRole)
    monkeypatch.setattr(starting, "random_seed", lambda: 4)
    game.post("new-seed")
    assert events_of(game.row.experiment) != events_of(first.experiment)
    assert Cluster.objects.count() == 1


def test_a_reset_ends_the_game_and_offers_another(game):
    game.start()
    game.run(30)
    forks.go_back(game.cluster)
    assert "no longer available" in game.panel()
    assert 'data-phase="ready"' in game.post("same-seed").text


def test_the_dashboard_of_a_game_leads_back_to_it(game, client):
    link = f'href="{game.url}"'
    assert link in client.get(f"/clusters/{game.name}/").text
    game.start()
    game.run(180)
    dashboard = game.post("explore")["HX-Redirect"]
    forks.go_back(game.cluster)
    assert link in client.get(dashboard).text
    assert link not in client.get(f"{dashboard}&beside").text
    forks.fork(game.cluster, "copy")
    assert "Back to the challenge" not in client.get("/clusters/copy/?challenge").text


def test_the_home_page_leads_back_to_a_game(game, client):
    home = client.get("/").text
    assert f'<a href="{game.url}">{game.name}</a>' in home
    assert "Open the dashboard" not in home


def test_the_text_view_keeps_the_game_after_every_job_is_handed_back(game, client):
    game.start()
    starting.set_roles(game.cluster, ())
    assert f"{game.url}panel?text" in client.get(reverse("text", args=[game.name])).text


def test_the_stop_returns_after_a_skip(game):
    game.start()
    skip_to(game.cluster, game.row.began + 600)
    game.panel()
    assert game.cluster.clock_stop == game.row.began + 180


def test_a_run_without_its_first_counts_has_no_result(game):
    game.start()
    game.run(180)
    game.cluster.journal.filter(time__lt=game.row.began + 100).delete()
    assert "no longer available" in game.panel()


def test_a_failed_copy_starts_nothing(client, monkeypatch):
    fail_jobs(monkeypatch)
    response = client.post("/challenge/")
    assert (response.status_code, Cluster.objects.count()) == (409, 0)
    assert "The challenge could not start" in response.text


def test_a_failed_copy_keeps_the_last_game(game, monkeypatch):
    game.start()
    game.run(180)
    fail_jobs(monkeypatch)
    assert game.post("new-seed").status_code == 409
    assert (game.row.seed, game.progress.phase) == (SEED, Phase.FINISHED)


@pytest.mark.parametrize("seed", ["0", "10000", "-1", "x", "1.5"])
def test_an_invalid_seed_is_refused(client, seed):
    assert client.post("/challenge/", {"seed": seed}).status_code == 400
    assert not ChallengeRun.objects.exists()


def test_the_text_view_has_the_counts_and_works_without_scripts(game, client):
    for page in ("text", "by-hand"):
        assert f"{game.url}panel?text" in client.get(reverse(page, args=[game.name])).text
    response = client.post(f"{game.url}do?text", {"do": "start", "role": "endpoint-slice"})
    assert response.url == f"/clusters/{game.name}/text/"
    game.run(20)
    assert re.search(r"[1-9]\d* simulated requests failed", game.panel("?text"))
    assert "<svg" not in game.panel("?text")


def test_a_viewer_watches_but_cannot_act(game, settings):
    viewer = Game(Client(), game.url)
    settings.IS_SHARED = True
    viewer.client.get(address_of(game.cluster))
    viewer.url = f"/shared/{game.cluster.link.door}{game.url}"
    assert ">3:00<" in viewer.panel()
    assert "<button" not in viewer.panel()
    assert viewer.post("start", role="node").status_code == 403
    assert game.cluster.paused


def test_the_browser_gets_the_files_of_the_challenge():
    paths = [path.relative_to(ROOT).as_posix() for path in FOLDER.glob("*/*")]
    assert paths
    assert not any(map(UNUSED.search, paths))
