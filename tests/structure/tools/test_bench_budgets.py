"""A benchmark fails if a figure misses its budget."""

import sys
from contextlib import contextmanager

import pytest

from bench import __main__ as bench
from bench import release
from bench.budgets import BUDGETS, LAST_RELEASE_BUDGETS, RATIO_ONLY, budgets_for
from bench.rounds import print_with_budgets
from core.lib.releases import RELEASES

pytestmark = pytest.mark.quick


def test_make_bench_stores_all_figures_and_then_names_the_missed_ones(monkeypatch, tmp_path):
    figures = {"fps": 29, "wake_s": 1, "rss_mib": 451, "mib_per_node": 5}
    monkeypatch.setattr(bench, "RESULTS", tmp_path / "results.json")
    monkeypatch.setattr(bench, "measure", lambda wanted: figures.items())
    monkeypatch.setattr(sys, "argv", ["bench", *figures])
    with pytest.raises(SystemExit, match=r"^Missed budgets: fps, rss_mib$"):
        bench.main()
    assert "mib_per_node" in bench.RESULTS.read_text()


def test_a_mistyped_figure_is_refused_and_keeps_the_last_results(monkeypatch, tmp_path):
    monkeypatch.setattr(bench, "RESULTS", tmp_path / "results.json")
    monkeypatch.setattr(sys, "argv", ["bench", "restart_redy_s"])
    bench.RESULTS.write_text("earlier")
    with pytest.raises(SystemExit, match=r"^Unknown figure restart_redy_s; choose from .*restart_ready_s"):
        bench.main()
    assert bench.RESULTS.read_text() == "earlier"


def test_the_median_of_the_rounds_decides():
    print_with_budgets({"wake_s": {"ours": [0.5, 9, 0.5]}}, "ours")
    with pytest.raises(SystemExit, match="wake_s"):
        print_with_budgets({"wake_s": {"ours": [0.5, 9, 9]}}, "ours")


def test_make_bench_release_fails_if_this_tree_is_slower_than_the_last_release(monkeypatch, tmp_path):
    compared = []

    @contextmanager
    def source_tree(commit):
        compared.append(commit)
        yield tmp_path

    monkeypatch.setattr(release, "source_tree", source_tree)
    monkeypatch.setattr(release.start, "figures", lambda tree: {"first_start_cpu_s": 5 if tree == tmp_path else 6})
    monkeypatch.setattr(sys, "argv", ["release", "", "start"])
    with pytest.raises(SystemExit, match="first_start_cpu_s"):
        release.main()
    assert compared == [RELEASES[-2].commit]


def test_a_figure_without_a_fixed_budget_has_one_relative_to_the_last_release():
    assert budgets_for(40) == BUDGETS
    unbounded = {name for name, budget in budgets_for(100).items() if budget == RATIO_ONLY}
    assert unbounded <= LAST_RELEASE_BUDGETS.keys()
