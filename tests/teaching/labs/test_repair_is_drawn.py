"""When a goal reports that requests succeed, the Application view no longer draws the failure that came before."""

from dataclasses import replace
from math import inf
from random import Random
from unittest.mock import ANY

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.analysis.references.model import Kind
from core.journal.events import EdgeCount, PathCount, RequestsCounted
from core.journal.recovery import Recoveries, without_failures
from core.journal.traffic import recent_in, window_of
from core.lib.kube.failed_calls import Cause, FailedCall
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.teaching.authoring.solution_file import read_solution
from core.teaching.exercise_format.broken_references import KINDS
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.outlook import report_of
from tests.support.teaching.labs.catalog import CATALOGUE
from tests.support.teaching.labs.detour_player import player_at


def counted(outcomes: str, service: str = "default/api") -> list[RequestsCounted]:
    """One request of the Pod web in each second: `+` succeeds, and `-` fails."""
    entries = []
    for second, sign in enumerate(outcomes):
        path = PathCount("default/web", service, "", "success" if sign == "+" else "timeout", 1)
        edge = EdgeCount("Pod/default/web", "", f"Service/{service}", 1, int(sign == "-"), 1.0)
        entries.append(RequestsCounted(second, second, (), (path,), (edge,)))
    return entries


def recoveries(outcomes: str, service: str = "default/api") -> Recoveries:
    """Somebody changes the cluster at the `!`."""
    entries = counted(outcomes.replace("!", ""), service)
    last_change = outcomes.index("!") - 0.5 if "!" in outcomes else -inf
    return Recoveries(window_of(entries), lambda: entries, lambda: last_change)


@pytest.mark.parametrize(
    ("outcomes", "failed"),
    [
        ("----!+", 0),
        ("++--!--------+", 0),
        ("----+", 4),
        ("!----++", 4),
        ("----+++", 0),
        ("-----", 5),
        ("-+--!+++", 3),
        ("---!+-", 4),
        ("--++++----------+++++", 5),
        ("--++++----------!+", 9),
        ("--++++----------!+++", 0),
    ],
)
def test_only_an_outage_that_has_ended_leaves_the_current_figures(outcomes: str, failed: int) -> None:
    ended = recoveries(outcomes)
    (edge,), paths, _ = recent_in(without_failures(ended.window, ended.edges))
    assert edge.failed == failed
    assert sum(path.outcome != "success" for path in paths) == failed


def test_a_service_that_fails_most_requests_never_looks_healthy() -> None:
    outcomes = "".join(Random(1).choices("-+", weights=(95, 5), k=1000))
    assert "---------+" in outcomes
    assert not any(recoveries(outcomes[end - 60 : end]).edges for end in range(60, 1000))


def test_a_cluster_without_an_ended_outage_causes_no_further_query() -> None:
    for outcomes in ("++++", "----", "+-+-+"):
        assert not Recoveries(counted(outcomes), pytest.fail, pytest.fail).edges


def test_no_goal_depends_on_the_current_calls() -> None:
    assert Kind.CALL not in KINDS


@pytest.mark.parametrize(
    ("outcomes", "service", "is_over"),
    [
        ("--!+", "default/api", True),
        ("--+", "default/api", False),
        ("+-!+", "default/api", False),
        ("--!+", "default/db", False),
    ],
    ids=["repaired", "succeeds once", "fails now and then", "reaches another Service"],
)
def test_a_failed_lookup_is_over_once_its_service_responds(outcomes: str, service: str, is_over: bool) -> None:
    lookup = FailedCall("default/web", Cause.DNS_TIMEOUT, "api.default")
    failures = [second for second, sign in enumerate(outcomes) if sign == "-"]
    assert recoveries(outcomes, service).includes(lookup, failures) == is_over


def test_an_outage_that_begins_within_an_entry_does_not_count_as_two():
    success = PathCount("default/web", "default/api", "", "success", 1)
    first, last = RequestsCounted(0, 4, (), (success,), ()), RequestsCounted(30, 30, (), (success,), ())
    ended = Recoveries([last], lambda: [first, last], lambda: 29)
    assert ended.includes(FailedCall("default/web", Cause.DNS_TIMEOUT, "api.default"), [3.5, 15, 28])


@pytest.mark.django_db(transaction=True)
def test_the_browser_learns_of_an_ended_outage_but_a_drill_and_a_measurement_keep_it() -> None:
    with player_at("apps-network-policies", "dns") as player:
        view = replace(ClusterView.of(player.cluster.cluster), traffic=lambda since: counted("----+++"))
        ended = report_of(view, may_work=True)["ended_outages"]
        assert ended == [["Pod/default/web", "", "Service/default/api", ANY]]
        assert view.recent_traffic.failed_percent("default/api") == 0
        for other in (replace(view, keeps_ended_outages=True), replace(view, hidden={EXPLANATIONS: ""})):
            assert other.recent_traffic.failed_percent("default/api") == 57


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(("interval", "delay"), [(0, 0), (10, 37), (10, 49)])
def test_the_failed_lookup_is_gone_when_the_requests_succeed_again(monkeypatch, interval, delay):
    """A fast or busy cluster journals its counts less often, so one entry has the last failure and the first success."""
    with player_at("apps-network-policies", "dns") as player:
        monkeypatch.setattr(WallClock, "now", lambda clock, cluster: player.cluster.now())

        def broken_lines() -> list[str]:
            document = document_of(
                ClusterView.of(Cluster.read(player.cluster.cluster.pk)), Query(focus=("pod/default/web",))
            )
            return [edge.message for edge in document.edges if edge.state == "broken"]

        player.cluster.count_every(interval)
        player.cluster.run(delay)
        assert "No DNS server responds." in broken_lines()
        commands = read_solution(CATALOGUE / "apps-network-policies").commands
        player.execute(next(each for each in commands if "web-to-dns" in "".join(each.given)))
        for _ in range(80):
            player.cluster.run(0.5)
            player.session.refresh()
            if player.session.judge().standing == "passed":
                break
        assert player.session.judge().standing == "passed"
        assert broken_lines() == []
