"""The default view draws whatever an outage leaves undone, at the component that must do it."""

import pytest

from tests.support.gaps.cases import drawn_cases, play
from tests.support.gaps.feed import snapshot_of
from tests.support.web.dashboard.drawn_gaps import drawn_gaps

pytestmark = [pytest.mark.system, pytest.mark.django_db]

REGIONS = {"controller-manager": "workloads", "scheduler": "control-plane", "kubelet": "nodes", "kube-proxy": "nodes"}


@pytest.mark.soak
@pytest.mark.parametrize("layout", ["managed", "kubeadm"])
@pytest.mark.parametrize("seed", range(40))
def test_each_gap_is_drawn_at_its_component(seed, layout):
    snapshots = {}
    for case in (each for each in drawn_cases(seed) if each.layout == layout):
        world = play(case)
        snapshots[str(case)] = snapshot_of(world)
        world.cluster.delete()

    drawn = dict(zip(snapshots, drawn_gaps(list(snapshots.values())), strict=True))
    held = {name: [gap for gap in gaps if gap["held_by"]] for name, gaps in drawn.items()}
    assert sum(map(bool, held.values())) > len(held) / 2
    for name, gaps in held.items():
        for gap in gaps:
            assert gap["region"] == REGIONS[gap["component"].partition("/")[0]], (name, gap)
        assert not gaps or "written" in {gap["drawn"] for gap in gaps}, (name, gaps)
