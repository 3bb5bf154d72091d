"""Checks what a terminal prints for a list of commands."""

import re


def check(shell, transcript):
    """Each row has a command, a pattern that its output contains, and its exit status."""
    wrong = []
    for typed, pattern, status in transcript:
        got = shell.run(typed)
        if not re.search(pattern, got.out, re.DOTALL) or got.status != status:
            wrong.append(f"{typed!r}: {got}")
    assert not wrong, "\n".join(wrong)
