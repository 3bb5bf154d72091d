"""Who writes next. Two lines before one file are two processes: a lock on a file belongs to whoever opened it."""

from threading import Thread

import pytest

from core.db.sqlite import turns
from core.db.sqlite.turns import Line
from core.lib.instance.waits import Waits
from tests.support.machine import eventually
from tests.support.models.locks import is_locked

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("together", "order"),
    [(600, ["person", "person", "worker"]), (-1, ["worker", "person", "person"])],
    ids=["those of a process go together", "but not for long"],
)
def test_who_is_next(tmp_path, monkeypatch, together, order):
    monkeypatch.setattr(turns, "TOGETHER", together)
    web, worker, wrote = Line(f"{tmp_path}/db"), Line(f"{tmp_path}/db"), []

    def write(line, who):
        with line.turn():
            wrote.append(who)

    threads = [Thread(target=write, args=one) for one in ((worker, "worker"), (web, "person"), (web, "person"))]
    with web.turn():
        for thread in threads:
            thread.start()
        eventually(lambda: len(web._waiting) == 2 and is_locked(tmp_path / "db.next"), every=0.001)
        assert wrote == []
    for thread in threads:
        thread.join()
    assert wrote == order
    assert not is_locked(tmp_path / "db.turn")


def test_a_turn_lasts_until_the_outermost_ends_or_fails(tmp_path):
    line, held = Line(f"{tmp_path}/db"), []

    def write():
        with line.turn():
            with line.turn():
                pass
            held.append(is_locked(tmp_path / "db.turn"))
            raise KeyError

    with pytest.raises(KeyError):
        write()
    assert (held, is_locked(tmp_path / "db.turn")) == ([True], False)


def test_only_the_wait_for_the_write_lock_is_measured(tmp_path, monkeypatch):
    monkeypatch.setattr(turns, "lock_waits", Waits())
    path = f"{tmp_path}/db"
    with turns.advisory_lock_at(path, 1), turns.turn_at(path), turns.turn_at(path):
        assert turns.lock_waits.take()[0] == 1
