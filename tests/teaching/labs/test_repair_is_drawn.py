"""When a goal reports that requests succeed, the Application view no longer draws the failure that came before."""

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import EdgeCount, PathCount, RequestsCounted
from core.journal.recovery import has_recovered
from core.journal.traffic import recent_in
from core.lib.kube.failed_calls import Cause, FailedCall
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.teaching.labs.solutions.proofs import read_solution
from core.web.dashboard.application.document import Query, document_of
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


@pytest.mark.parametrize(("outcomes", "failed"), [("----+", 0), ("-++++", 0), ("-----", 5), ("-+--+", 3), ("---+-", 4)])
def test_only_an_outage_that_has_ended_leaves_the_current_figures(outcomes: str, failed: int) -> None:
    (edge,), paths, _ = recent_in(counted(outcomes))
    assert edge.failed == failed
    assert sum(path.outcome != "success" for path in paths) == failed


@pytest.mark.parametrize(
    ("outcomes", "service", "is_over"),
    [("--+", "default/api", True), ("+-+", "default/api", False), ("--+", "default/db", False)],
    ids=["repaired", "fails now and then", "reaches another Service"],
)
def test_a_failed_lookup_is_over_once_its_service_responds(outcomes: str, service: str, is_over: bool) -> None:
    lookup = FailedCall("default/web", Cause.DNS_TIMEOUT, "api.default")
    assert has_recovered(lookup, 1, counted(outcomes, service)) == is_over


@pytest.mark.long
@pytest.mark.django_db(transaction=True)
def test_the_failed_lookup_is_gone_when_the_requests_succeed_again(monkeypatch: pytest.MonkeyPatch) -> None:
    with player_at("apps-network-policies", "dns") as player:
        monkeypatch.setattr(WallClock, "now", lambda clock, cluster: player.cluster.now())

        def broken_lines() -> list[str]:
            document = document_of(
                ClusterView.of(Cluster.read(player.cluster.cluster.pk)), Query(focus=("pod/default/web",))
            )
            return [edge.message for edge in document.edges if edge.state == "broken"]

        assert "No DNS server responds." in broken_lines()
        commands = read_solution(CATALOGUE / "apps-network-policies", player.session.lab.release).commands
        player.execute(next(each for each in commands if "web-to-dns" in "".join(each.given)))
        for _ in range(60):
            player.cluster.run(0.5)
            player.session.refresh()
            if player.session.judge().standing == "passed":
                break
        assert player.session.judge().standing == "passed"
        assert broken_lines() == []
