"""The threads of a process postpone their queries while one of them has SQLite's write lock."""

from concurrent.futures import ThreadPoolExecutor, wait

import pytest

from cluster_viz.sqlite import turns


@pytest.fixture
def line(tmp_path):
    line = turns.Line(str(tmp_path / "database"))
    yield line
    line.close()


def test_a_reader_waits_until_the_write_ends_and_the_writer_does_not(line, monkeypatch):
    monkeypatch.setattr(turns, "PRIORITY", 60)
    with ThreadPoolExecutor(1) as threads:
        with line.turn():
            reader = threads.submit(line.yield_to_writer)
            line.yield_to_writer()
            assert not wait([reader], 0.05).done
        assert wait([reader], 30).done


def test_a_writer_can_wait_for_a_reader(line):
    with ThreadPoolExecutor(1) as threads, line.turn():
        assert wait([threads.submit(line.yield_to_writer)], 30).done
