"""The dashboard's routes."""

from dataclasses import replace

from django.views.decorators.http import require_GET

from core.web.common import trouble
from core.web.common.body_limits import MANIFEST
from core.web.common.job_position import job_position
from core.web.common.policies import (
    ALWAYS_OPEN,
    CLUSTER,
    COSTLY,
    ENTER,
    EXPORT,
    KEEP,
    KEEP_UNLESS_DRILL,
    LOOK,
    LOOK_UNLESS_DRILL,
    MAKE,
    MOVE_CLOCK,
    POLLED,
    WORK,
    WORK_UNLESS_DRILL,
    route,
)
from core.web.dashboard.api.copies import download
from core.web.dashboard.api.urls import routes
from core.web.dashboard.manual import views as manual
from core.web.dashboard.views import browser, by_hand, by_hand_page, commands, editor, fixes, history, recording, trials
from core.web.dashboard.views.application import application
from core.web.dashboard.views.compare import compare
from core.web.dashboard.views.dashboard import dashboard, replay, snapshot, timeline
from core.web.dashboard.views.find import find
from core.web.dashboard.views.glossary import glossary
from core.web.dashboard.views.home import home
from core.web.dashboard.views.inspector import inspect, misspelt
from core.web.dashboard.views.kubectl import kubeconfig
from core.web.dashboard.views.matrix import matrix
from core.web.dashboard.views.outlook import outlook, try_cause, undo_cause
from core.web.dashboard.views.parts import part
from core.web.dashboard.views.reconciliation import reconciliation
from core.web.dashboard.views.sharing import share
from core.web.dashboard.views.stand_in import stand_in
from core.web.dashboard.views.text import text

PANEL = replace(LOOK, closed_in_pause=True)
BUTTON = replace(WORK, closed_in_exam=True, open_to_teams=True)
SEND_MANIFEST = replace(BUTTON, body_limit=MANIFEST)
BY_HAND = replace(WORK_UNLESS_DRILL, closed_in_pause=True)
BROWSE = replace(BUTTON, closed_in_pause=True)
DO_BY_HAND = replace(BY_HAND, open_to_teams=True)

urlpatterns = [
    route("", home, "home", replace(MAKE, open_during_exam=True), "first-failure/"),
    route("glossary/", glossary, "glossary", ALWAYS_OPEN),
    route("manual/", manual.index, "manual", ALWAYS_OPEN),
    route("manual/<path:address>", manual.page, "manual-page", ALWAYS_OPEN),
    route("job-position", job_position, "job-position", POLLED),
    route("trouble", trouble.banner, "trouble", POLLED),
    route(f"{CLUSTER}/", dashboard, "stage", LOOK, "dashboard/"),
    route(f"{CLUSTER}/delete", commands.delete, "delete", replace(KEEP, deletes_cluster=True)),
    route(f"{CLUSTER}/do/fault", commands.fault, "do-fault", WORK),
    route(f"{CLUSTER}/do/clock/<slug:action>", commands.clock, "do-clock", MOVE_CLOCK),
    route("compare/<cluster:one>/<cluster:other>/", compare, "compare", WORK, "time-travel/#fork-a-cluster"),
    route(f"{CLUSTER}/do/reset", commands.reset, "do-reset", MOVE_CLOCK),
    route(f"{CLUSTER}/do/fork", commands.fork, "do-fork", KEEP_UNLESS_DRILL),
    route(f"{CLUSTER}/do/keep", commands.keep, "do-keep", WORK),
    route(f"{CLUSTER}/do/share", share, "do-share", KEEP),
    route(f"{CLUSTER}/file", require_GET(download), "cluster-file", EXPORT),
    route(f"{CLUSTER}/record/", recording.form, "record", WORK_UNLESS_DRILL, "time-travel/#save-a-recording"),
    route(f"{CLUSTER}/recording.html", recording.download, "recording", WORK_UNLESS_DRILL),
    route(f"{CLUSTER}/do/admission", commands.admission, "do-admission", WORK_UNLESS_DRILL),
    route(f"{CLUSTER}/do/deed", commands.act_on_object, "do-deed", BUTTON),
    route(f"{CLUSTER}/stand-in", stand_in, "stand-in", WORK_UNLESS_DRILL),
    route(f"{CLUSTER}/do/by-hand", by_hand.act, "do-by-hand", DO_BY_HAND),
    route(f"{CLUSTER}/do/hand-back", by_hand.hand_back, "do-hand-back", BY_HAND),
    route(f"{CLUSTER}/by-hand/preview", by_hand.preview, "by-hand-preview", BY_HAND),
    route(f"{CLUSTER}/by-hand/advice", by_hand.advice, "by-hand-advice", BY_HAND),
    route(f"{CLUSTER}/by-hand/", by_hand_page.page, "by-hand", DO_BY_HAND, "by-hand/"),
    route(f"{CLUSTER}/browser/", browser.pane, "browser", BROWSE),
    route(f"{CLUSTER}/browser/load", browser.load, "browser-load", BROWSE),
    route(f"{CLUSTER}/browser/frame", browser.frame, "browser-frame", BROWSE),
    route(f"{CLUSTER}/do/apply", editor.apply, "do-apply", SEND_MANIFEST),
    route(f"{CLUSTER}/do/save", editor.save, "do-save", SEND_MANIFEST),
    route(f"{CLUSTER}/editor/check", editor.checked, "cluster-check", replace(WORK, open_to_teams=True)),
    route(f"{CLUSTER}/editor/schema/", editor.kinds, "cluster-kinds", WORK),
    route(f"{CLUSTER}/editor/schema/<path:version>/<str:kind>", editor.schema, "cluster-schema", WORK),
    route("editor/check", editor.checked, "check", replace(COSTLY, body_limit=MANIFEST)),
    route("editor/schema/", editor.kinds, "kinds", COSTLY),
    route("editor/schema/<path:version>/<str:kind>", editor.schema, "schema", COSTLY),
    route(f"{CLUSTER}/do/guess", trials.guess, "do-guess", WORK_UNLESS_DRILL),
    route(f"{CLUSTER}/do/look", trials.look, "do-look", WORK_UNLESS_DRILL),
    route(f"{CLUSTER}/do/test-cause", try_cause, "do-test-cause", WORK_UNLESS_DRILL),
    route(f"{CLUSTER}/do/undo-cause", undo_cause, "do-undo-cause", WORK_UNLESS_DRILL),
    route(f"{CLUSTER}/do/find-fix", fixes.find, "do-find-fix", WORK_UNLESS_DRILL),
    route(f"{CLUSTER}/do/apply-fix", fixes.apply, "do-apply-fix", replace(WORK_UNLESS_DRILL, body_limit=MANIFEST)),
    route(f"{CLUSTER}/do/programme", trials.experiment, "do-programme", WORK_UNLESS_DRILL),
    route(
        f"{CLUSTER}/faults/<int:seq>/", trials.page, "fault-page", LOOK_UNLESS_DRILL, "reference/faults/#impact-reports"
    ),
    route(f"{CLUSTER}/kubeconfig", kubeconfig, "kubeconfig", WORK),
    route(f"{CLUSTER}/snapshot.json", snapshot, "snapshot", LOOK),
    route(f"{CLUSTER}/replay.json", replay, "replay", LOOK),
    route(f"{CLUSTER}/timeline.json", timeline, "timeline", LOOK),
    route(f"{CLUSTER}/outlook.json", outlook, "outlook", LOOK),
    route(f"{CLUSTER}/history/", history.page, "history", LOOK_UNLESS_DRILL, "why/#read-an-incident"),
    route(f"{CLUSTER}/history.json", history.data, "history-data", LOOK_UNLESS_DRILL),
    route(f"{CLUSTER}/find", find, "find", PANEL),
    route(f"{CLUSTER}/part", part, "part", PANEL),
    route(f"{CLUSTER}/reconciliation.json", reconciliation, "reconciliation", replace(PANEL, closed_in_drill=True)),
    route(f"{CLUSTER}/application.json", application, "application", PANEL),
    route(f"{CLUSTER}/matrix.json", matrix, "matrix", PANEL),
    route(f"{CLUSTER}/text/", text, "text", LOOK, "dashboard/#find-out-what-happened"),
    route(f"{CLUSTER}/inspect/<str:kind>/", inspect, "inspect", PANEL),
    route(f"{CLUSTER}/inspect/<str:kind>/<path:subject>", inspect, "inspect-subject", PANEL),
    route(r"^clusters/[^/]+/inspect/(?P<rest>.*)$", misspelt, "nowhere", ENTER),
    *routes(),
]
