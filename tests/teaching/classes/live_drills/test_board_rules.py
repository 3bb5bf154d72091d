"""The arithmetic of the board, without clusters."""

import pytest

from core.teaching.classes.live_drills.board.buckets import Bucket, Buckets
from core.teaching.classes.live_drills.board.chart import STEPS_MAX, TICKS_MAX, chart_of
from core.teaching.classes.live_drills.board.comparison import Expected, rounding_unit, users_factor
from core.teaching.classes.live_drills.board.series import Series
from core.teaching.classes.live_drills.board.status import Status, latest, status_of

pytestmark = pytest.mark.quick

SHOP = "Service/shop/web"
GOOD, BAD = Bucket(100, 0), Bucket(100, 100)


def series_of(*buckets):
    series = Series(last_count=10 * len(buckets))
    for index, (requests, failed) in enumerate(buckets):
        series.add_requests(SHOP, 10 * index, 10 * index + 10, requests, failed)
    return series


def failures(own, untouched):
    return [bucket.failed for bucket in Expected(untouched, []).compare(own, own.counted)]


def test_a_period_is_spread_over_its_buckets_without_the_time_before_the_start():
    series = Series()
    series.add_requests(SHOP, -5, 25, 300, 31)
    series.add_requests(SHOP, 12, 12, 1, 1)
    assert series.requests == {SHOP: [100, 101, 50]}
    assert sum(series.failed[SHOP]) == 26 + 1


@pytest.mark.parametrize(
    ("own", "failed"),
    [
        pytest.param((90, 0), 0, id="a second of requests falls into another bucket"),
        pytest.param((40, 10), 70, id="requests are missing"),
        pytest.param((0, 0), 100, id="all are missing"),
        pytest.param((900, 900), 100, id="more fail than the users send"),
    ],
)
def test_missing_requests_count_as_failed(own, failed):
    assert failures(series_of(own), series_of((100, 0))) == [failed]


def test_load_that_starts_a_moment_later_is_not_missing():
    assert failures(series_of((100, 0), (20_000, 0)), series_of((1100, 0), (20_000, 0))) == [0, 0]


@pytest.mark.parametrize(
    ("target_written", "failed"),
    [pytest.param(None, 0, id="a worker was killed"), pytest.param(24, 150, id="the team replaced its Service")],
)
def test_a_gap_in_the_counts_is_the_teams_only_after_a_write_to_a_target(target_written, failed):
    own = Series(target_written=target_written)
    for start, end in ((0, 25), (40, 60)):
        own.add_period(start, end)
        own.add_requests(SHOP, start, end, 10 * (end - start), 0)
    buckets = Expected(series_of(*[(100, 0)] * 6), own.lost).compare(own, 60)
    assert sum(bucket.failed for bucket in buckets) == failed


def test_a_team_that_multiplies_its_users_keeps_its_share():
    own, untouched = series_of((100, 30), (1000, 300)), series_of((100, 30), (100, 30))
    untouched.add_users(SHOP, 0, {"/": 10})
    own.add_users(SHOP, 10, {"/": 100})
    assert failures(own, untouched) == [30, 30]


def test_a_team_cannot_shrink_the_failures_of_added_load_by_multiplying_its_users():
    own, untouched = series_of((11_900, 11_900)), series_of((2000, 2000))
    untouched.add_users(SHOP, 0, {"/": 10})
    own.add_users(SHOP, 0, {"/": 1000})
    assert failures(own, untouched) == pytest.approx([2000])


@pytest.mark.parametrize(
    ("changed", "factor"),
    [({}, 0), ({"/": 300}, 0.75), ({"/": 60, "/pay": 90}, 2), ({"/": 30, "/pay": 10, "/healthz": 500}, 1)],
)
def test_only_the_original_paths_count_as_users(changed, factor):
    assert users_factor({"/": 30, "/pay": 10}, changed) == factor


@pytest.mark.parametrize(
    ("own", "untouched", "has_passed", "status"),
    [
        ([], [], False, Status.WORKING),
        ([GOOD] * 4, [GOOD] * 4, False, Status.HEALTHY),
        pytest.param([BAD, *[GOOD] * 3], [BAD, *[GOOD] * 3], False, Status.HEALTHY, id="the outage pauses by itself"),
        ([BAD, BAD, GOOD, GOOD], [BAD] * 4, False, Status.HEALTHY),
        ([BAD, GOOD, GOOD, GOOD], [BAD] * 4, False, Status.RESTORED),
        ([BAD, GOOD], [BAD, BAD], True, Status.LASTING),
        ([GOOD, BAD], [BAD, BAD], True, Status.FAILING),
        ([GOOD], [GOOD], True, Status.REPAIRED),
    ],
)
def test_restored_needs_live_counts(own, untouched, has_passed, status):
    assert status_of(own, untouched, has_passed=has_passed) == status


def test_the_first_seconds_of_a_bucket_do_not_decide_the_status():
    assert latest([BAD, GOOD], 14) == [BAD]
    assert latest([BAD, GOOD], 15) == [BAD, GOOD]
    assert latest([BAD, Bucket(0, 0)], 20) == [BAD]


@pytest.mark.parametrize(("rate", "unit"), [(0, 1), (5, 10), (30, 100), (3000, 10_000)])
def test_totals_are_rounded_to_about_two_seconds_of_traffic(rate, unit):
    assert rounding_unit(60 * rate, 60) == unit


def test_the_size_of_a_chart_has_a_limit():
    seconds = range(7200)
    chart = chart_of(Buckets([1000] * 720, list(range(720))), 7200, seconds, seconds, 7200)
    assert 50 < chart.failed.count("H") <= STEPS_MAX
    assert chart.commands.count("M") == chart.changes.count("M") == TICKS_MAX
