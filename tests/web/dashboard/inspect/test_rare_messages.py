"""Errors and sentences that the scenarios of the other panel tests do not reach."""

import pytest

from core.analysis.readmodel.cluster_view import NothingThere
from core.web.common.access.rights import Permission
from core.web.dashboard.inspect.attempt.changes import NotSo, Thought, think
from core.web.dashboard.inspect.autoscaler.facts import Metric
from core.web.dashboard.inspect.autoscaler.words import reckoned
from core.web.dashboard.inspect.fault.panel import share
from core.web.dashboard.inspect.panel_access import why_not
from core.web.dashboard.inspect.registry import PANELS
from core.web.dashboard.inspect.workers.facts import Crew
from core.web.dashboard.inspect.workers.words import killed
from tests.support.web.dashboard.scene import scene, stamp

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("kind", "subject", "error"),
    [
        ("predict", "kill", "cannot predict 'kill': specify a fault and its target, such as kill/node/worker-1"),
        ("versions", "configmaps/default/a", "no versions of configmap/a are stored"),
    ],
)
def test_an_invalid_subject_is_explained(kind, subject, error):
    with pytest.raises(NothingThere, match=error):
        PANELS[kind](scene(), subject)


@pytest.mark.parametrize(
    ("kind", "error"),
    [
        ("values", "you need permission to change this cluster to see the values of Secrets"),
        ("workers", "you need permission to change this cluster to see its worker processes"),
        ("sharing", "you do not have permission to share this cluster"),
    ],
)
def test_a_viewer_learns_which_permission_is_missing(kind, error):
    assert why_not(kind, frozenset({Permission.LOOK})) == error
    assert why_not(kind, frozenset(Permission)) == ""


def test_an_unknown_what_if_change_lists_the_valid_ones():
    thought = Thought("worker-1", "color", "blue")
    with pytest.raises(NotSo, match=f"unknown change {thought.change!r}; choose from: label, taint"):
        think(scene().objects, "default/web", thought)


def test_an_unmeasured_metric_shows_only_its_target():
    assert reckoned(Metric("cpu", "", "50%", None), 4) == "the target is 50%; the current value is unknown"


def test_a_single_endpoint_is_described_in_the_singular():
    assert share({"answering": 1, "listed": 1, "start": 0, "end": 4}) == ("ok", "1 of 1 endpoint responds for 4 s")


def test_the_terminal_panel_states_its_limits():
    assert "The shell cannot reach the server's files or network." in PANELS["terminal"](scene(), "").why.text


def test_a_deleted_attachment_is_detaching():
    attachment = {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "VolumeAttachment",
        "metadata": {"name": "a", "uid": "1", "deletionTimestamp": stamp(1)},
        "spec": {"attacher": "disk", "nodeName": "worker-1", "source": {}},
    }
    assert (
        "The CSI driver is detaching the volume from worker-1." in PANELS["attachment"](scene(attachment), "a").why.text
    )


def test_killing_celery_beat_delays_timers():
    crew = Crew(drivers=(), broker=None, swept=None, pids={}, watched=frozenset())
    assert "s away and lost wake-ups are delayed until it restarts." in killed(crew, "beat")
