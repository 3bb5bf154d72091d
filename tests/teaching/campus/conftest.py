"""A registered platform, and an assignment to launch."""

import pytest

from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from tests.support.teaching.campus.fixtures import mode, platform
from tests.support.teaching.classroom.shared_results import cached_catalog

__all__ = ["cached_catalog", "mode", "platform"]  # fixtures


@pytest.fixture
def exam():
    return assignments.add(courses.create("Cloud"), "exam", "cka-short", assignments.Schedule())
