"""The built-in game days, in virtual time: the naive design misses, a hardened one meets, a half-hardened one misses."""

import pytest

from core.labs.game_days import proofs
from core.labs.loading.registry import GAME_DAYS, game_day_catalog, lab_catalog
from tests.soak import cases

FOLDERS = sorted(path for path in GAME_DAYS.iterdir() if path.is_dir())


@pytest.mark.long
@pytest.mark.parametrize("more", cases(1, 4))
@pytest.mark.parametrize("folder", FOLDERS, ids=lambda folder: folder.name)
def test_game_day_is_proven(folder, more):
    """The first seed proves the first two designs of the file, and the seeds of `make soak` prove all."""
    notes = list(proofs.prove(folder, 1 + more, None if more else 2))
    assert [note.text for note in notes if note.is_problem] == []
    assert len(notes) >= 3


def test_game_days_are_translated_and_not_among_the_labs():
    game_days = game_day_catalog()
    assert list(game_days) == ["losing-a-node", "losing-a-zone", "bad-rollout"]
    for lab in game_days.values():
        assert (lab.translations.lacking, list(lab.translations.problems)) == ({"de": 0}, [])
    assert game_days.keys().isdisjoint(lab_catalog().labs)
