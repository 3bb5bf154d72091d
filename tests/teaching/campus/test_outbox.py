"""Which gradebooks a round of the outbox reads."""

import pytest

from core.models import Assignment, IdentityProvider
from core.teaching.campus import outbox
from tests.support.teaching.classroom.assignments import Assigned


@pytest.mark.django_db(transaction=True)
def test_an_idle_class_is_read_only_at_a_resync(monkeypatch, wall_clock):
    read = []
    monkeypatch.setattr(outbox, "enqueue", read.append)
    work = Assigned("lab/why-three")
    platform = IdentityProvider.objects.create(name="LMS", kind=IdentityProvider.Kind.LTI, next_delivery=0)
    platform.links.create(assignment=Assignment.objects.get(), line_item="scores")

    def is_read_after(seconds):
        wall_clock.advance(seconds)
        read.clear()
        outbox.deliver_due()
        return bool(read)

    assert [is_read_after(700), is_read_after(15)] == [True, False]
    work.change("override", points=1)
    assert [is_read_after(700), is_read_after(15)] == [True, False]
    work.browser.get("/me/labs/")
    assert [is_read_after(700), is_read_after(15)] == [True, False]
    Assignment.objects.update(closes=wall_clock.time + 100)
    assert [is_read_after(15), is_read_after(700), is_read_after(15)] == [False, True, False]
    assert [is_read_after(3600), is_read_after(15)] == [True, False]
