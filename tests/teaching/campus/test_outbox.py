"""Which gradebooks a round of the outbox reads."""

import pytest

from core.models import Assignment, Identity, IdentityProvider, OutgoingScore
from core.teaching.campus import outbox
from tests.support.teaching.classroom.assignments import Assigned

pytestmark = pytest.mark.quick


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


@pytest.mark.django_db(transaction=True)
def test_a_score_that_was_sent_rounded_is_not_sent_again():
    Assigned("lab/why-three").change("override", points=1)
    assignment = Assignment.objects.get()
    platform = IdentityProvider.objects.create(name="LMS", kind=IdentityProvider.Kind.LTI)
    platform.links.create(assignment=assignment, line_item="scores")
    student = assignment.students.get()
    person = Identity.objects.create(provider=platform, subject="1", enrollment=student.enrollment, contexts=[""])

    def is_sent_again(points):
        assignment.students.update(override=points)
        outbox.enqueue(assignment.course)
        return OutgoingScore.objects.filter(identity=person).exclude(retry_at=None).update(retry_at=None) == 1

    assert [is_sent_again(0.56), is_sent_again(0.5556), is_sent_again(0.57)] == [True, False, True]
