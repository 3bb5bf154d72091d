"""Assigns a topic through the instructor's form."""

from datetime import UTC, datetime


def assign(work, topic, start=None, **more):
    form = {"topic": topic, "start": datetime.now(UTC).date() if start is None else start, **more}
    return work.teacher.post(f"{work.base}assignments/topics", form, follow=True)
