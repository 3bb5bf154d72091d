"""During a drill, a panel says that it withholds its explanation."""

from dataclasses import replace

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import EXPLANATIONS, INTERNALS, UNTIL_DEBRIEF
from core.web.dashboard.inspect.drill_panels import drill_panel
from core.web.dashboard.inspect.text_view.tables import tables
from tests.support.web.dashboard.demo import working_world

pytestmark = pytest.mark.quick


def test_panels_and_the_text_view_say_what_is_withheld(db):
    view = ClusterView.of(working_world().cluster)
    diagnosed = replace(view, hidden={EXPLANATIONS: UNTIL_DEBRIEF})
    undiagnosed = replace(view, hidden=dict.fromkeys((EXPLANATIONS, INTERNALS), UNTIL_DEBRIEF))

    assert "During a drill, this panel shows only what kubectl" in str(drill_panel(undiagnosed, "services", "")[1].why)
    assert drill_panel(undiagnosed, "scheduler", "") is None
    assert "During a drill, this panel shows only the state" in str(drill_panel(diagnosed, "scheduler", "")[1].why)
    assert tables(diagnosed)["notes"][0].startswith("During a drill, this page shows only what kubectl would show.")
