"""Tries every route and socket in a live drill as each kind of visitor. It also runs on PostgreSQL.

The routes come from the URL tables, so a new one is tried without a change to this file.
"""

import pytest

from core.models import limits
from core.teaching.classes.live_drills import lifecycle
from core.web.common.access.rights import Permission
from core.web.common.guards.permissions import CLUSTERS
from tests.support.teaching.classroom.live_visitors import VisitedRoom
from tests.support.teaching.classroom.routes import is_refused
from tests.support.teaching.classroom.staff import shared
from tests.support.web.dashboard.routes.policies import HTTP_ROUTES, POLICIES

__all__ = ["shared"]

pytestmark = [pytest.mark.django_db, pytest.mark.timeout(300)]

OF_CLUSTER = [route for route in HTTP_ROUTES if route.pattern.converters.keys() & set(CLUSTERS)]
WITH_CODE = [route for route in HTTP_ROUTES if "code" in route.pattern.converters]
OF_CLASS = [route for route in WITH_CODE if POLICIES[route.name].permission != Permission.ENTER]
READS, WRITES = ["GET"], ["POST", "DELETE"]
LAB_ACTIONS = ("hint", "check", "answer", "abandon", "debrief", "over")
IMPORT = "/api/clusters/{name}/file"  # its POST creates another cluster
OUTSIDERS = ("other team", "unrelated instructor", "user", "stranger")
TERMINALS = {"terminal", "workstation", "shell"}
BROWSER_PANE = {"browser", "browser-load", "browser-frame"}
TEAM_WRITES = {"do-deed", "do-apply", "do-save", "cluster-check", "do-lab:hint", "do-lab:check", *BROWSER_PANE}


@pytest.fixture
def room(monkeypatch):
    monkeypatch.setattr(limits, "GUEST", limits.ALONE)  # so that no rate limit refuses a request
    return VisitedRoom()


def cluster_paths(room, team=1):
    paths = room.paths(OF_CLUSTER, team)
    return paths | {f"do-lab:{action}": paths["do-lab"].removesuffix("x") + action for action in LAB_ACTIONS}


def writes(room, who, team=1):
    return room.admitted(who, cluster_paths(room, team), WRITES) - {IMPORT}


def needing(permission, names):
    return {name for name in names if POLICIES[name.partition(":")[0]].permission == permission}


def test_outsiders_reach_nothing_in_a_teams_cluster(room):
    assert len(OF_CLUSTER) > 70
    for who, team in [*((who, 1) for who in OUTSIDERS), ("teammate", 0), ("teammate", 2)]:
        assert room.admitted(who, cluster_paths(room, team), READS) == set(), who
        assert writes(room, who, team) == set(), who
        assert room.sockets(who, team) == set(), who


def test_only_staff_reach_the_pages_of_the_class(room):
    paths = room.paths(OF_CLASS)
    assert {"live-console", "do-live-drill"} <= room.admitted("instructor", paths, READS + WRITES)
    for who in ("teammate", *OUTSIDERS):
        assert room.admitted(who, paths, READS + WRITES) == set(), who
    of_live_drill = {name: path for name, path in paths.items() if "/live/" in path or "/teams/" in path}
    assert "live-console" in room.admitted("assistant", of_live_drill, READS)
    assert room.admitted("assistant", of_live_drill, WRITES) == set()


def test_no_other_page_names_the_cluster_to_an_outsider(room):
    lists = ["/", "/api/clusters", "/class/", "/me/", "/clusters/none/", "/admin/core/cluster/", "/admin/core/team/"]
    name = room.cluster(1).name
    assert name in room.teacher.get("/api/clusters").text
    for who in OUTSIDERS:
        for path in (*lists, *room.paths(set(WITH_CODE) - set(OF_CLASS)).values()):
            response = room.browsers[who].get(path)
            assert response.status_code < 500, (who, path)
            assert name not in response.content.decode(errors="replace") + response.get("Location", ""), (who, path)


def test_an_assistant_only_looks(room):
    paths = cluster_paths(room)
    reads = room.admitted("assistant", paths, READS)
    assert {"stage", "snapshot"} <= reads == needing(Permission.LOOK, reads)
    assert writes(room, "assistant") <= reads
    assert room.sockets("assistant") == {"feed"}
    assert is_refused(room.assistant.get(paths["kubeconfig"]))


def test_a_team_only_repairs_and_only_while_the_live_drill_runs(room):
    paths = cluster_paths(room)
    reads = room.admitted("teammate", paths, READS)
    assert {"lab", "lab-step", "stage", "snapshot", "kubeconfig"} <= reads
    assert not any(POLICIES[name].closed_in_drill for name in reads if ":" not in name)
    assert writes(room, "teammate") == TEAM_WRITES
    assert room.sockets("teammate") == {"feed", *TERMINALS}
    lifecycle.pause(room.live)
    assert writes(room, "teammate") == set()
    lifecycle.end(room.live)
    assert writes(room, "teammate") == {"do-lab:debrief"}
    lifecycle.finish(room.live)
    assert room.students[1].post(paths["do-lab:debrief"]).status_code == 302
    assert writes(room, "teammate") == {"do-lab:debrief"}
    reads = room.admitted("teammate", paths, READS)
    assert "history" in reads
    assert reads.isdisjoint({"cluster-file", "hand-in", IMPORT})


@pytest.mark.soak
def test_every_page_that_a_visitor_can_read_opens(room):
    paths = cluster_paths(room)
    for who in ("teammate", "assistant", "instructor"):
        for name in room.admitted(who, paths, READS):
            assert room.browsers[who].get(paths[name]).status_code < 500, (who, name)


def test_an_instructor_changes_one_team_after_allowing_it_but_never_its_clock(room):
    assert needing(Permission.WORK, {name for name in writes(room, "instructor") if "/api/" not in name}) == set()
    assert room.sockets("instructor") == {"feed"}
    room.allow_changes()
    allowed = writes(room, "instructor")
    assert {"do-deed", "do-apply"} <= allowed
    assert not any(POLICIES[name].moves_clock for name in allowed if ":" not in name)
    assert allowed.isdisjoint({"delete", "do-lab:hint", "do-lab:debrief"})
    assert room.teacher.delete(f"/api/clusters/{room.cluster(1).name}").status_code == 409
    assert (room.sockets("instructor"), room.sockets("instructor", 2)) == ({"feed", *TERMINALS}, {"feed"})
    lifecycle.end(room.live)
    assert needing(Permission.WORK, writes(room, "instructor")) == set()
    room.allow_changes(0)
    assert room.sockets("instructor", 0) == {"feed"}
