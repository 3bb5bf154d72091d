"""Checks the output and the exit status of a course's commands."""

import re

READY = "kubectl wait --for=condition=Ready pod --all >/dev/null"


def assert_transcript(shell, *rows):
    """Each row has a command, a pattern for its whole output, and its exit status."""
    results = [(typed, shell.run(typed), pattern, status) for typed, pattern, status in rows]
    wrong = [
        (typed, got)
        for typed, got, pattern, status in results
        if not re.fullmatch(pattern, got.out, re.DOTALL) or got.status != status
    ]
    assert not wrong, "\n".join(map(str, wrong))
