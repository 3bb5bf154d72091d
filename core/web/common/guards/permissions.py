"""The permission that each route needs (`core.web.common.access.rights`).

A route that is missing here is closed to everyone but hosts, and fails `tests/classroom/test_doors.py`.
"""

from collections.abc import Mapping

from django.urls import ResolverMatch

from core.web.common import api_paths as api
from core.web.common.access.rights import Permission

REPORTS = ("report", "report-start", "report-cancel", "report-delete", "report-file", "report-replay")
"""The routes of a cluster's resilience reports."""

BY_ROUTE: Mapping[str, Permission] = {
    # site-wide
    **dict.fromkeys(
        ("login", "admin-login", "logout", "join", "join-class", "me", "my-labs", "word", "trouble"), Permission.ENTER
    ),
    **dict.fromkeys(("shared", "shared-page", "nowhere", "nothing-here", "api-docs", "api-openapi"), Permission.ENTER),
    **dict.fromkeys(("embed", "embed-page"), Permission.ENTER),
    **dict.fromkeys(("check", "kinds", "schema", "glossary"), Permission.ENTER),
    **dict.fromkeys(("manual", "manual-page"), Permission.ENTER),  # the same files in every installation
    **dict.fromkeys(("learn", "learn-topic", "demos"), Permission.MAKE),
    **dict.fromkeys(("home", "open-file", "labs", "begin-lab", "begin-script", api.CLUSTERS), Permission.MAKE),
    **dict.fromkeys(("drills", "begin-drill", "begin-exam"), Permission.MAKE),
    **dict.fromkeys(("exam-tasks", "exam-grading"), Permission.TEACH),
    # The views of an exam check its owner.
    **dict.fromkeys(("exam", "exam-timer", "exam-task", "exam-flag", "end-exam"), Permission.ENTER),
    **dict.fromkeys(
        ("classes", "class", "do-class", "projector", "results", "student", "own-labs", "admin"), Permission.TEACH
    ),
    **dict.fromkeys(
        ("assignments", "assignment", "class-images", "class-settings", "gradebook", "gradebook-csv"), Permission.TEACH
    ),
    **dict.fromkeys(("students", "import-roster", "access-words", "student-run", "grade"), Permission.TEACH),
    **dict.fromkeys(("open-assignment", "wait-for-cluster", "hand-in-assignment"), Permission.ENTER),
    **dict.fromkeys(("own-labs-zip", "written-answers", "class-load", "class-kit"), Permission.TEACH),
    **dict.fromkeys(("room-view", "new-poll", "do-poll", "class-stuck", "exam-results"), Permission.TEACH),
    **dict.fromkeys(("oidc-login", "oidc-callback", "campus-enter"), Permission.ENTER),
    **dict.fromkeys(("lti-login", "lti-launch", "lti-keys"), Permission.ENTER),
    **dict.fromkeys(("class-campus", "class-staff", "upload-staff", "review-run", "add-student"), Permission.TEACH),
    "assign-topics": Permission.TEACH,
    "allow-changes": Permission.TEACH,
    **dict.fromkeys(("submission", "submission-file", "submission-copy"), Permission.TEACH),
    **dict.fromkeys(("learn-continue", "learn-step", "next-assignment"), Permission.ENTER),  # the views check further
    "ballot": Permission.ENTER,
    **dict.fromkeys(("resilience", "resilience-start", "resilience-cancel"), Permission.MAKE),  # the user's own runs
    **dict.fromkeys(("resilience-delete", "resilience-file", "resilience-replay"), Permission.MAKE),
    # in a cluster
    **dict.fromkeys(("stage", "snapshot", "replay", "timeline", "text", "feed", "shared-feed"), Permission.LOOK),
    "matrix": Permission.LOOK,
    "part": Permission.LOOK,
    **dict.fromkeys(("inspect", "inspect-subject", "fault-page", "embed-feed", "outlook", "find"), Permission.LOOK),
    **dict.fromkeys(("do-fault", "do-clock", "do-reset", "do-keep", "do-admission", "do-deed"), Permission.WORK),
    **dict.fromkeys(("do-apply", "do-save", "do-guess", "do-look", "do-test-cause", "do-programme"), Permission.WORK),
    **dict.fromkeys(("lab", "lab-step", "do-lab", "lab-draft", "hand-in", "showing", "do-showing"), Permission.WORK),
    **dict.fromkeys(("cluster-check", "cluster-kinds", "cluster-schema"), Permission.WORK),
    **dict.fromkeys(("history", "history-data"), Permission.LOOK),
    "do-undo-cause": Permission.WORK,
    "lab-picture": Permission.WORK,
    "save-drill": Permission.KEEP,  # the view also requires TEACH
    "game-day-report": Permission.WORK,
    "game-day-runs": Permission.WORK,
    **dict.fromkeys(("compare", "cluster-file", "kubeconfig", "terminal", "shell", "workstation"), Permission.WORK),
    **dict.fromkeys((api.CLUSTER, api.STATUS, api.FAULTS, api.COST, api.PREDICTIONS, api.PROGRAMMES), Permission.WORK),
    **dict.fromkeys((api.ADMISSION, api.WHY, api.RESET, api.FILE, api.CLOCK, api.FOLLOW), Permission.WORK),
    **dict.fromkeys(("record", "recording"), Permission.WORK),  # as for an export
    **dict.fromkeys(REPORTS, Permission.WORK),  # advice quotes uploaded files, which a share link must not show
    "post-mortem": Permission.WORK,
    **dict.fromkeys(("do-fork", "do-share", "delete", api.FORK), Permission.KEEP),
}

BY_METHOD: Mapping[tuple[str, str], Permission] = {
    ("DELETE", api.CLUSTER): Permission.KEEP,
    ("POST", api.FILE): Permission.MAKE,  # an import: the cluster does not exist yet
}
"""Exceptions to `BY_ROUTE`, by HTTP method and route."""

CLUSTERS = ("name", "one", "other")
"""The route parameters that name a cluster."""


COSTLY = frozenset({"check", "kinds", "schema", "api-docs", "api-openapi"})
"""Routes that need no login and no cluster, and take noticeable processor time."""

TERMINALS = frozenset({"terminal", "shell", "workstation"})
"""The sockets that run commands."""

RESETS = frozenset({"do-reset", api.RESET})
"""Routes that restore a checkpoint, including its clock."""


def moves_clock(found: ResolverMatch) -> bool:
    """Whether a POST to this route can start, step or set back a cluster's clock."""
    is_lab_action = found.url_name == "do-lab" and found.kwargs["deed"] in ("over", "rewind", "start-experiment")
    return is_lab_action or found.url_name in RESETS or found.url_name in ("do-clock", api.CLOCK)


def required(found: ResolverMatch, method: str) -> tuple[Permission | None, list[str]]:
    """Return the permission that the request needs and the clusters that it names. An unlisted route gives None."""
    name = "admin" if found.app_names[:1] == ["admin"] else found.url_name or ""
    permission = BY_METHOD.get((method, name), BY_ROUTE.get(name))
    return permission, [found.kwargs[each] for each in CLUSTERS if each in found.kwargs]
