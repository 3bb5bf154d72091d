"""The parts of `make compare` that need no peer."""

from pathlib import Path
from unittest.mock import Mock, patch

import pytest

from core.lib.kube.apiservices import NOT_PROXIED
from tests.support.compare.__main__ import main
from tests.support.compare.comparison import Comparison
from tests.support.compare.differences import Difference, compare, known, topic_of
from tests.support.compare.mutations import Mutation
from tests.support.compare.servers import Response, load_peer
from tests.support.machine import ROOT

pytestmark = pytest.mark.quick


def rejection(*causes: tuple[str, str]) -> Response:
    return Response(422, {"details": {"causes": [{"field": field, "message": message} for field, message in causes]}})


def test_identifiers_and_times_are_not_differences() -> None:
    def created(digit: str, replicas: int) -> Response:
        uid = "-".join(digit * length for length in (8, 4, 4, 4, 12))
        meta = {"uid": uid, "resourceVersion": digit, "creationTimestamp": f"202{digit}-01-01T00:00:00Z"}
        return Response(201, {"metadata": meta, "spec": {"replicas": replicas}})

    assert compare(created("1", 1), created("2", 1)) == []
    assert compare(created("1", 1), created("2", 3)) == [Difference(".spec.replicas", "1", "3")]


def test_causes_are_compared_by_field() -> None:
    peer = rejection(("a", "Required value"), ("a", "Required value"), ("b", "Forbidden"))
    (found,) = compare(peer, rejection(("a", "Required value")))
    assert found == Difference("cause", "b: Forbidden", "(absent)")
    assert topic_of("Pod create", found) is None


def test_mutation_adds_missing_parents_to_a_copy() -> None:
    sample = {"spec": {"ports": []}}
    mutation = Mutation(("spec", "ports", 0, "name"), "a", ({}, [], {"port": 1}))
    assert mutation.apply(sample) == {"spec": {"ports": [{"port": 1, "name": "a"}]}}
    assert sample == {"spec": {"ports": []}}


def test_a_new_warning_of_the_simulator_is_a_new_difference() -> None:
    assert topic_of("APIService create", Difference("warning", "(absent)", NOT_PROXIED))
    assert not topic_of("Pod create", Difference("warning", "(absent)", "cluster-viz: something else"))


def test_every_known_difference_is_documented() -> None:
    pages = ("reference/differences.md", "internals/comparisons.md")
    manual = "".join((ROOT / "docs" / page).read_text() for page in pages)
    assert [topic for topic in known() if f"\n| {topic} |" not in manual and f"## {topic}\n" not in manual] == []


@pytest.mark.parametrize(("cluster_scoped", "writes"), [(False, []), (True, ["POST", "DELETE"])])
def test_only_a_flag_allows_writes_outside_the_namespace(cluster_scoped: bool, writes: list[str]) -> None:
    peer = Mock(**{"send.return_value": Response(201, {})})
    ours = Mock(**{"send.return_value": Response(201, {})})
    with patch.object(Comparison, "_mutations", return_value=[]):
        Comparison(peer, ours, 1, 0, cluster_scoped=cluster_scoped).run(["ClusterRole"])
    calls = [each.args[0] for each in peer.send.call_args_list if "clusterroles" in each.args[0].path]
    assert [
        call.method for call in calls if call.method != "GET" and "dryRun" not in f"{call.path}{call.body}"
    ] == writes


def test_the_kubeconfig_must_exist(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    with patch("sys.argv", ["compare", str(tmp_path / "absent")]), pytest.raises(SystemExit):
        main()
    assert "absent does not exist" in capsys.readouterr().err


@pytest.mark.parametrize("content", [b"", b"{", b"\xff", b"kind: Pod", b"{current-context: gone, contexts: []}"])
def test_an_invalid_kubeconfig_is_refused(content: bytes, tmp_path: Path) -> None:
    (tmp_path / "config").write_bytes(content)
    with pytest.raises(SystemExit, match="config is not a readable kubeconfig"):
        load_peer(tmp_path / "config", tmp_path)
