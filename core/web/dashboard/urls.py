"""The dashboard's routes."""

from django.urls import path, re_path, register_converter
from django.views.decorators.http import require_GET

from core.web.common import trouble
from core.web.common.converters import ClusterName
from core.web.dashboard.api.copies import download
from core.web.dashboard.api.urls import routes
from core.web.dashboard.manual import views as manual
from core.web.dashboard.views import commands, editor, history, recording, trials
from core.web.dashboard.views.compare import compare
from core.web.dashboard.views.find import find
from core.web.dashboard.views.glossary import glossary
from core.web.dashboard.views.home import home, open_file
from core.web.dashboard.views.inspector import inspect, misspelt
from core.web.dashboard.views.kubectl import kubeconfig
from core.web.dashboard.views.matrix import matrix
from core.web.dashboard.views.outlook import outlook, try_cause, undo_cause
from core.web.dashboard.views.parts import part
from core.web.dashboard.views.sharing import share
from core.web.dashboard.views.stage import replay, snapshot, stage, timeline
from core.web.dashboard.views.text import text

register_converter(ClusterName, "cluster")

urlpatterns = [
    path("", home, name="home"),
    path("open", open_file, name="open-file"),
    path("glossary/", glossary, name="glossary"),
    path("manual/", manual.index, name="manual"),
    path("manual/<path:address>", manual.page, name="manual-page"),
    path("trouble", trouble.banner, name="trouble"),
    path("clusters/<cluster:name>/", stage, name="stage"),
    path("clusters/<cluster:name>/delete", commands.delete, name="delete"),
    path("clusters/<cluster:name>/do/fault", commands.fault, name="do-fault"),
    path("clusters/<cluster:name>/do/clock/<slug:action>", commands.clock, name="do-clock"),
    path("compare/<cluster:one>/<cluster:other>/", compare, name="compare"),
    path("clusters/<cluster:name>/do/reset", commands.reset, name="do-reset"),
    path("clusters/<cluster:name>/do/fork", commands.fork, name="do-fork"),
    path("clusters/<cluster:name>/do/keep", commands.keep, name="do-keep"),
    path("clusters/<cluster:name>/do/share", share, name="do-share"),
    path("clusters/<cluster:name>/file", require_GET(download), name="cluster-file"),
    path("clusters/<cluster:name>/record/", recording.form, name="record"),
    path("clusters/<cluster:name>/recording.html", recording.download, name="recording"),
    path("clusters/<cluster:name>/do/admission", commands.admission, name="do-admission"),
    path("clusters/<cluster:name>/do/deed", commands.deed, name="do-deed"),
    path("clusters/<cluster:name>/do/apply", editor.apply, name="do-apply"),
    path("clusters/<cluster:name>/do/save", editor.save, name="do-save"),
    path("clusters/<cluster:name>/editor/check", editor.checked, name="cluster-check"),
    path("clusters/<cluster:name>/editor/schema/", editor.kinds, name="cluster-kinds"),
    path("clusters/<cluster:name>/editor/schema/<path:version>/<str:kind>", editor.schema, name="cluster-schema"),
    path("editor/check", editor.checked, name="check"),
    path("editor/schema/", editor.kinds, name="kinds"),
    path("editor/schema/<path:version>/<str:kind>", editor.schema, name="schema"),
    path("clusters/<cluster:name>/do/guess", trials.guess, name="do-guess"),
    path("clusters/<cluster:name>/do/look", trials.look, name="do-look"),
    path("clusters/<cluster:name>/do/test-cause", try_cause, name="do-test-cause"),
    path("clusters/<cluster:name>/do/undo-cause", undo_cause, name="do-undo-cause"),
    path("clusters/<cluster:name>/do/programme", trials.programme, name="do-programme"),
    path("clusters/<cluster:name>/faults/<int:seq>/", trials.page, name="fault-page"),
    path("clusters/<cluster:name>/kubeconfig", kubeconfig, name="kubeconfig"),
    path("clusters/<cluster:name>/snapshot.json", snapshot, name="snapshot"),
    path("clusters/<cluster:name>/replay.json", replay, name="replay"),
    path("clusters/<cluster:name>/timeline.json", timeline, name="timeline"),
    path("clusters/<cluster:name>/outlook.json", outlook, name="outlook"),
    path("clusters/<cluster:name>/history/", history.page, name="history"),
    path("clusters/<cluster:name>/history.json", history.data, name="history-data"),
    path("clusters/<cluster:name>/find", find, name="find"),
    path("clusters/<cluster:name>/part", part, name="part"),
    path("clusters/<cluster:name>/matrix.json", matrix, name="matrix"),
    path("clusters/<cluster:name>/text/", text, name="text"),
    path("clusters/<cluster:name>/inspect/<str:kind>/", inspect, name="inspect"),
    path("clusters/<cluster:name>/inspect/<str:kind>/<path:subject>", inspect, name="inspect-subject"),
    re_path(r"^clusters/[^/]+/inspect/(?P<rest>.*)$", misspelt, name="nowhere"),
    *routes(),
]
