"""A lab step can draw a reconciliation, as a demo's scene does."""

import json
import re
from html import unescape

import pytest

from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.parsing.problems import BadLab
from tests.support.teaching.labs.small_lessons import played, shown, write_steps

pytestmark = pytest.mark.quick

STEP = {"kind": "explain", "level": "components", "reconciliation": "replicaset deployments/default/web"}


def drawn(client, player, page):
    text = client.get(f"/clusters/{player.cluster.cluster.name}/lab/{page}").text
    return json.loads(unescape(re.search(r'<article[^>]*data-reconciliation="([^"]*)"', text)[1]))


@pytest.mark.django_db(transaction=True)
def test_a_step_draws_the_reconciliation_once_it_has_run(client, tmp_path, settings):
    settings.LABS = [tmp_path]
    (folder := tmp_path / "mine").mkdir()
    with played(write_steps(folder, STEP)) as player:
        assert drawn(client, player, "") is None
        shown(player, "kubectl create deployment web --image=nginx", "run 5s", "judge")
        assert "ReplicaSet" in drawn(client, player, "")["title"]
        assert drawn(client, player, "step")["write"] == drawn(client, player, "")["write"]


@pytest.mark.parametrize(
    ("fields", "error"),
    [
        ({"reconciliation": "replicaset"}, "needs a loop and an object"),
        ({"level": "overview"}, "needs `level: components`"),
        ({"parts": ["etcd"]}, "no open part"),
    ],
)
def test_a_reconciliation_that_cannot_be_drawn_is_refused(tmp_path, fields, error):
    with pytest.raises(BadLab, match=error):
        read_lab(write_steps(tmp_path, STEP | fields))
