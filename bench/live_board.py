"""The CPU time of a refresh of the room view during a live drill, after a minute and after an hour of cluster time.

Ten teams of three run inline. Each student has entered a command every 20 seconds, and each team a change every minute.
"""

import time
from collections.abc import Iterator
from typing import Any

from django.test import override_settings

from bench.inline import temporary_database

TEAMS, TEAM_SIZE = 10, 3
COMMAND_EVERY, CHANGE_EVERY = 20, 60  # virtual seconds
REFRESHES = 20  # one a second, so that two of them store the series


def figures() -> Iterator[tuple[str, float]]:
    from tests.support.teaching.classroom.live import LiveRoom
    from tests.support.teaching.classroom.live_clusters import LiveClusters

    clusters = LiveClusters(LiveRoom(students=TEAMS * TEAM_SIZE, team_size=TEAM_SIZE))
    for team in range(1, TEAMS + 1, 2):
        clusters.repair(team)
    for seconds in range(CHANGE_EVERY, 3600 + 1, CHANGE_EVERY):
        _work_until(clusters, seconds)
        if seconds in (60, 3600):
            name = "live_board_cpu_ms" if seconds == 60 else "live_board_hour_cpu_ms"
            yield name, max(_refresh_millis(clusters, seconds))
    clusters.close()


def _work_until(clusters: Any, seconds: int) -> None:
    from core.models import WatchedCommand
    from core.simulator.engine.clock import wall_time

    clusters.run_to(seconds)
    WatchedCommand.objects.bulk_create(
        WatchedCommand(
            enrollment_id=member.enrollment_id,
            cluster_id=member.team.cluster_id,
            wall=wall_time(),
            time=clusters.live.began + seconds - ago - member.pk % COMMAND_EVERY,
            text="kubectl get pods",
        )
        for member in clusters.live.members.select_related("team")
        for ago in range(0, CHANGE_EVERY, COMMAND_EVERY)
    )
    for team in range(1, TEAMS + 1):
        clusters.kubectl(team, f"label --overwrite service router changed={seconds}")
    _refresh(clusters)


def _refresh_millis(clusters: Any, seconds: int) -> Iterator[float]:
    for later in range(1, REFRESHES + 1):
        clusters.run_to(seconds + later)
        began = time.thread_time()
        _refresh(clusters)
        yield 1000 * (time.thread_time() - began)


def _refresh(clusters: Any) -> None:
    response = clusters.room.teacher.get(f"{clusters.room.base}room/", headers={"HX-Request": "true"})
    assert response.text.count('class="failed" d=') == TEAMS + 1, response.text


if __name__ == "__main__":
    with temporary_database(), override_settings(ALLOWED_HOSTS=["testserver"]):
        for figure in figures():
            print(*figure, flush=True)
