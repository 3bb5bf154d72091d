"""Says in words when a CronJob's schedule is due. Pure."""

from core.lib.kube.cron import FIELDS, Schedule, parse_schedule
from core.lib.kube.objects import Obj
from core.lib.language import noted

TIMES_MAX = 4  # that a sentence lists
MINUTES, HOURS, DAYS, MONTHS, WEEKDAYS = (last - first + 1 for first, last, _ in FIELDS)

EVERY_MINUTE = noted("That schedule means every minute.")
EVERY_MINUTES = noted("That schedule means every {count} minutes.")
HOURLY = noted("That schedule means hourly, at minute {found}.")
DAILY = noted("That schedule means daily at {found}, in the time zone {target}.")
TIMES_A_DAY = noted("That schedule means {count} times a day, first at {found} and last at {name}.")
SOME_DAYS = noted("That schedule is not due every day, because it limits the day, the month or the weekday.")


def meaning_of(cronjob: Obj) -> str:
    """Return a `noted` sentence, or "" for an interval or an invalid schedule."""
    try:
        schedule = parse_schedule(cronjob["spec"]["schedule"])
    except ValueError:
        return ""
    if schedule.every or not (schedule.minutes and schedule.hours):
        return ""
    if not _is_due_every_day(schedule):
        return SOME_DAYS
    if len(schedule.hours) == HOURS and (sentence := _in_every_hour(schedule.minutes)):
        return sentence
    times = [f"{hour:02}:{minute:02}" for hour in schedule.hours for minute in schedule.minutes]
    if len(times) > TIMES_MAX:
        return TIMES_A_DAY.format(count=len(times), found=times[0], name=times[-1])
    return DAILY.format(found=", ".join(times), target=cronjob["spec"].get("timeZone") or "UTC")


def _is_due_every_day(schedule: Schedule) -> bool:
    has_all = len(schedule.days) == DAYS, len(schedule.weekdays) == WEEKDAYS
    return len(schedule.months) == MONTHS and (any(has_all) if schedule.either_day else all(has_all))


def _in_every_hour(minutes: tuple[int, ...]) -> str:
    if len(minutes) == MINUTES:
        return EVERY_MINUTE
    interval = MINUTES // len(minutes)
    if len(minutes) > 1 and minutes == tuple(range(0, MINUTES, interval)):
        return EVERY_MINUTES.format(count=interval)
    return HOURLY.format(found=", ".join(map(str, minutes))) if len(minutes) <= TIMES_MAX else ""
