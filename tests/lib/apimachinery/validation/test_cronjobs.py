"""CronJobs: one row a rule."""

from typing import Any

import pytest

from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, container, created

pytestmark = pytest.mark.quick

AT_LEAST_0 = "must be greater than or equal to 0"
CRON: Obj = {
    "metadata": {"name": "c"},
    "spec": {
        "schedule": "*/5 * * * *",
        "jobTemplate": {"spec": {"template": {"spec": {"restartPolicy": "Never", "containers": [container()]}}}},
    },
}
CRONJOBS: Table = {
    "plain": ({},),
    "by name": ({"spec.schedule": "@hourly"},),
    "every nothing": (
        {"spec.schedule": "*/0 * * * *"},
        'spec.schedule: Invalid value: "*/0 * * * *": step of range should be a positive number: */0',
    ),
    "beyond the hour": (
        {"spec.schedule": "1-99999 * * * *"},
        'spec.schedule: Invalid value: "1-99999 * * * *": end of range (99999) above maximum (59): 1-99999',
    ),
    "eighth day": (
        {"spec.schedule": "* * * * 8"},
        'spec.schedule: Invalid value: "* * * * 8": end of range (8) above maximum (6): 8',
    ),
    "fields": (
        {"spec.schedule": "* *"},
        'spec.schedule: Invalid value: "* *": expected exactly 5 fields, found 2: [* *]',
    ),
    "zone in the schedule": (
        {"spec.schedule": "TZ=UTC * * * * *"},
        'spec.schedule: Invalid value: "TZ=UTC * * * * *": cannot use TZ or CRON_TZ in schedule, use timeZone field'
        " instead",
    ),
    "zone": ({"spec.timeZone": "Europe/Berlin"},),
    "unknown zone": (
        {"spec.timeZone": "Mars/Base"},
        'spec.timeZone: Invalid value: "Mars/Base": unknown time zone Mars/Base',
    ),
    "local zone": (
        {"spec.timeZone": "Local"},
        'spec.timeZone: Invalid value: "Local": timeZone must be an explicit time zone as defined in'
        " https://www.iana.org/time-zones",
    ),
    "concurrency": (
        {"spec.concurrencyPolicy": "X"},
        'spec.concurrencyPolicy: Unsupported value: "X": supported values: "Allow", "Forbid", "Replace"',
    ),
    "history": (
        {"spec.failedJobsHistoryLimit": -1},
        f"spec.failedJobsHistoryLimit: Invalid value: -1: {AT_LEAST_0}",
    ),
    "starting deadline": (
        {"spec.startingDeadlineSeconds": -1},
        f"spec.startingDeadlineSeconds: Invalid value: -1: {AT_LEAST_0}",
    ),
    "long name": (
        {"metadata.name": "c" * 53},
        f'metadata.name: Invalid value: "{"c" * 53}": must be no more than 52 characters',
    ),
    "zone of no name": (
        {"spec.timeZone": ""},
        'spec.timeZone: Invalid value: "": timeZone must be nil or non-empty string',
    ),
    "zone that leads away": (
        {"spec.timeZone": "../etc"},
        'spec.timeZone: Invalid value: "../etc": unknown time zone ../etc',
    ),
    "zone of this machine": (
        {"spec.timeZone": "local"},
        'spec.timeZone: Invalid value: "local": timeZone must be an explicit time zone as defined in'
        " https://www.iana.org/time-zones",
        'spec.timeZone: Invalid value: "local": unknown time zone local',
    ),
}


@cases(
    cron=("cronjobs.batch", CRON, CRONJOBS),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes
