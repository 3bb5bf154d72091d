"""A grade's scale, its history, and the written answers of earlier attempts."""

import pytest

from core.classroom import pinning
from core.labs.loading import registry
from tests.classroom.test_policy import GOAL, QUESTION, Assigned, folder
from tests.labs.test_authoring import home, write_lab

__all__ = ["folder", "home"]

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize(
    ("upgraded", "regraded"),
    [(QUESTION.replace("5", "20") + GOAL, ("20", "22")), (GOAL, ("0", "2"))],
    ids=["points", "removed"],
)
def test_changed_built_in_lab_keeps_its_scale_until_a_regrade(home, folder, settings, monkeypatch, upgraded, regraded):
    monkeypatch.setattr(registry, "CATALOGUE", folder.parent)
    settings.LABS = []
    work = Assigned()
    work.open()
    work.do("answer", "etcd")
    write_lab(home, upgraded)
    pinning.pin_missing()
    assert "out of 7" in work.configure("collect")
    assert work.exported() == ("5", "7", "handed in")
    assert "An upgrade has changed" in work.configure("")
    work.configure("regrade")
    assert work.exported()[:2] == regraded
