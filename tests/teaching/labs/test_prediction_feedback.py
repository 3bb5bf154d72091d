"""Feedback does not give away the answer to an open prediction."""

from pathlib import Path

import pytest

from tests.support.teaching.labs.small_lessons import played, shown


@pytest.mark.django_db(transaction=True)
def test_scaling_down_does_not_reveal_what_apply_restores():
    with played(Path("core/teaching/catalog/labs/basics-deployments")) as player:
        shown(player, "kubectl create deployment hello --image=nginx:1.27 --replicas=4", "open apply")
        text = shown(player, "kubectl scale deployment hello --replicas=2", "run 1s")
    assert "You applied the file afterward" in text
    assert not any(answer in text.lower() for answer in ("4", "four"))
