"""Writes a data folder with the code of 0.6.0 or later, as fixtures:

    cd RELEASE && PYTHONPATH=. python UPGRADE/record_live_drill.py UPGRADE/fixtures/COMMIT-live

UPGRADE is this folder, in a checkout of the current code.

A class of two students has played one live drill, and is 30 seconds into a second one, which is paused.
Each student is a team. In both drills, team 1 has applied the repair, and team 2 has only listed the Pods.

`COMMIT-live.json` has the time, and that version's results of the finished drill.
The data folder is a dump of its database. The files have no keys, tokens, passwords or sessions.
"""

import json
import lzma
import os
import re
import sys
import tempfile
from pathlib import Path

import django

from tests.e2e.upgrade.record import dump
from tests.e2e.upgrade.record_term import day


def play(room) -> None:
    room.clusters.run_to(10)
    room.kubectl(2, "get pods")
    room.clusters.repair(1)
    room.clusters.run_to(30)


def record_finished_drill(room) -> str:
    """Return the download of its results."""
    from core.teaching.classroom.live import lifecycle

    play(room)
    room.pass_check(1)
    room.end()
    room.wait_for_chain()
    results = room.download("csv")
    lifecycle.finish(room.live)
    room.clusters.close()
    return results


def record_paused_drill(room) -> None:
    from core.teaching.classroom.live import lifecycle, teams

    from tests.support.teaching.classroom.live import OUTAGE
    from tests.support.teaching.classroom.live_clusters import LiveClusters

    room.live = room.room.live = lifecycle.prepare(room.room.course, OUTAGE, team_size=1, seed=2)
    for number in (1, 2):
        teams.join(room.live, room.room.enrollment(number))
    lifecycle.start(room.live)
    room.clusters = LiveClusters(room.room)
    play(room)
    lifecycle.pause(room.live)
    room.clusters.close()


def main(prefix: str) -> None:
    with tempfile.TemporaryDirectory() as folder:
        os.environ |= {"DJANGO_SETTINGS_MODULE": "cluster_viz.settings", "CLUSTER_VIZ_DATA": folder}
        django.setup()
        from django.conf import settings

        from core.models.schema import update_schema
        from tests.support.teaching.classroom.live import OUTAGE
        from tests.support.teaching.classroom.live_debrief import Debriefing
        from tests.support.wall_clock import stop_wall_clock

        settings.ALLOWED_HOSTS = ["testserver"]
        update_schema()
        clock = stop_wall_clock()
        clock.time = day(0)
        room = Debriefing(OUTAGE, teams=2)
        results = record_finished_drill(room)
        clock.advance(600)
        record_paused_drill(room)
        script = dump(Path(folder, "cluster-viz.sqlite3"))
        script = re.sub(r"(?<=,)Inf(?=[,)])", "9e999", script)  # SQLite cannot read the infinity that it dumps
        Path(f"{prefix}.sql.xz").write_bytes(lzma.compress(script.encode(), preset=9))
        Path(f"{prefix}.json").write_text(json.dumps({"time": clock.time, "results": results}, indent=2) + "\n")


if __name__ == "__main__":
    main(sys.argv[1])
