"""The panel behind the button Share: who can look on, with a link and without."""

from typing import Any

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.models import ViewLink
from core.web.dashboard.inspect.sharing.panel import sharing
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]


def test_who_can_look_on(settings: Any) -> None:
    moment = ClusterView.of(World(workers=0).cluster)
    alone = sharing(moment, "")
    assert "Only users who can change it, until you create a link." in str(alone.why)
    assert (alone.title, alone.rows["link"], alone.notes) == ("Read-only link", None, ())

    ViewLink.objects.create(cluster=moment.cluster, door="garden")
    shared = sharing(moment, "")
    assert "Anyone with this link, without logging in." in str(shared.why)
    assert shared.rows["key"]
    assert [
        "The server accepts only local connections, so this link works only on this computer." in note
        for note in shared.notes
    ] == [True]

    settings.IS_SHARED = True
    assert sharing(moment, "").notes == ()
