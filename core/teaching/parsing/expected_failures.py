"""The fields in which a lab declares what fails on purpose."""

from core.teaching.parsing.fields import Fields
from core.teaching.parsing.presentation import subject_problem

FAILURES, INCIDENTS = "expected_failures", "expected_incidents"


def read_expected(fields: Fields, name: str) -> tuple[str, ...]:
    """Take a list of subjects from `lab.yaml` or from a step. Raises BadLab."""
    subjects = fields.texts(name, [])
    for subject in subjects:
        if problem := subject_problem(subject):
            fields.report(f"{name!r}: {problem}", name)
        elif "#" in subject:
            fields.report(f"{name!r}: a subject fails as a whole; write {subject.partition('#')[0]!r}", name)
    return subjects
