"""The figures and lines of the chart pane."""

import pytest

from core.teaching.game_days.budget import Objective, Result
from core.teaching.game_days.plots import plots_of
from core.teaching.game_days.replicas import average_cpu

pytestmark = pytest.mark.quick

OBJECTIVE = Objective(percent=50, millis=300, seconds=20, rate=4)


def lines_of(result):
    plots = plots_of(result, OBJECTIVE, None)["plots"]
    return {line.label: line.points for plot in plots for line in plot.lines}


def deployment(replicas):
    container = {"name": "web", "resources": {"requests": {"cpu": "100m"}}}
    return {"spec": {"replicas": replicas, "template": {"spec": {"containers": [container]}}}}


def test_lines_end_at_the_present_second():
    lines = lines_of(Result([0] * 5 + [2] * 5, 40, 80, replicas={"web": [(0, 3), (5, 1)]}))
    assert lines["web: 1"] == "0.0,25.0 25.0,25.0 25.0,75.0 50.0,75.0"
    assert lines["Bad requests"] == "0.0,100.0 25.0,100.0 25.0,50.0 50.0,50.0 50.0,100.0"
    assert lines["This run"].endswith(" 50.0,87.5")


def test_each_plot_has_its_values_as_text():
    plots = plots_of(Result([1] * 10, 40, 80, replicas={"web": [(0, 3), (5, 1)]}), OBJECTIVE, None)["plots"]
    readings = [plot.readings for plot in plots]
    assert readings == ["4 (0:00), 4 (0:20)", "web: 3 (0:00), 1 (0:10)", "0% (0:00), 25% (0:10)"]


def test_run_of_an_earlier_release_has_no_plot_of_replicas():
    plots = plots_of(Result([0] * 20, 40, 80), OBJECTIVE, None)["plots"]
    assert [plot.title for plot in plots] == ["Requests per second", "Budget spent"]


def test_average_cpu_weighs_each_version_by_its_time():
    assert average_cpu({"web": {0: deployment(2), 5: deployment(6), 15: {}}}, 20) == 350
    assert average_cpu({"web": {0: deployment(2)}}, 0) == 200
