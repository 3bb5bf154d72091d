"""Plants values in Secrets, lets Pods use them, and searches everything that the dashboard shows."""

import re
from base64 import b64encode
from dataclasses import replace
from unittest.mock import Mock, patch

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.analysis.references.calls import call_references, recent_failures
from core.analysis.why.request_examples import failed_lookup
from core.journal.events import RequestSampled, Span
from core.lib.kube.objects import Key
from core.models import LabRun
from core.web.common.access.rights import Permission
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.traffic_map import traffic_map
from core.web.dashboard.feed.reading import read_batch, status_at
from core.web.dashboard.inspect.panel_access import as_seen
from core.web.dashboard.recording.page import content_of
from core.web.dashboard.recording.period import period_of
from tests.support.traffic.clusters import isolate, kubectl, view_of
from tests.support.web.dashboard import hand
from tests.support.web.dashboard.recorded_site import in_virtual_time, responses_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

READ_ONLY = frozenset({Permission.LOOK})
PLANTED = re.compile(rf"planted|{b64encode(b'plante').decode()}|(?<![\w.])2718\d(?!\w)")
MANIFEST = b"""
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {HOST: planted-host, PORT: "27181", LISTEN: "27182", SHARED: twin, URL: "http://a:planted@web/planted-path"}
---
{apiVersion: v1, kind: Secret, metadata: {name: file}, stringData: {url: "http://db:27183/planted-file"}}
---
apiVersion: v1
kind: Secret
type: helm.sh/release.v1
metadata: {name: sh.helm.release.v1.site.v1, labels: {owner: helm, name: site}}
stringData: {release: planted-release}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: words}, data: {WORDS: "a twin"}}
---
apiVersion: v1
kind: Pod
metadata: {name: app, labels: {app: app}, annotations: {meta.helm.sh/release-name: site, note: twin}}
spec:
  volumes: [{name: file, projected: {sources: [{secret: {name: file}}]}}]
  containers:
    - name: app
      image: busybox:1.36
      envFrom: [{secretRef: {name: login}}, {configMapRef: {name: words}}]
      env: [{name: DERIVED, value: "http://web:$(PORT)"}]
      volumeMounts: [{name: file, mountPath: /file}]
      livenessProbe: {tcpSocket: {port: 80}, failureThreshold: 99}
      command: [sh, -c]
      args:
        - httpd -p $(LISTEN); while sleep 1; do
          for url in proxy $(HOST) $SHARED $URL $DERIVED `cat /file/url`; do wget -T 1 -O - $url; done; done >/dev/null 2>&1
---
apiVersion: v1
kind: Pod
metadata: {name: unready}
spec:
  containers:
    - name: app
      image: busybox:1.36
      env: [{name: LISTEN, valueFrom: {secretKeyRef: {name: login, key: LISTEN}}}]
      command: [httpd, -f, -p, $(LISTEN)]
      readinessProbe: {tcpSocket: {port: 80}}
---
apiVersion: v1
kind: Secret
metadata: {name: proxy}
stringData: {default.conf: "server { listen 80; location / { proxy_pass http://web/planted-hook; } }"}
---
apiVersion: v1
kind: Pod
metadata: {name: proxy, labels: {app: proxy}}
spec:
  volumes: [{name: conf, secret: {secretName: proxy}}]
  containers: [{name: app, image: "nginx:1.27", volumeMounts: [{name: conf, mountPath: /etc/nginx/conf.d}]}]
"""
PANELS = (
    *("pod/default/app", "pod/default/unready", "container/default/app/app", "waterfall/default/proxy"),
    *("service/default/app", "service/default/web", "service/default/db", "packet/pod/default/web,pod/default/app"),
    *("object/secrets/default/login", "versions/secrets/default/login", "keys/secrets/default/login"),
    "object/secrets/default/sh.helm.release.v1.site.v1",
)


@played_once
def planted() -> World:
    """One Secret has changed since the containers read it. `kubectl apply` has copied the values to annotations."""
    world = World("demo", members=1, workers=1)
    for name in ("web", "db"):
        kubectl(world, f"run {name} --image=nginx:1.27 --port=80 --expose")
    isolate(world, {"run": "db"})
    hand.kubectl(world, "apply -f -", stdin=MANIFEST)
    kubectl(world, "expose pod app proxy --port=80")
    world.run(40)
    world.patch("secrets", "default", "login", {"stringData": {"PORT": "27184", "SHARED": "planted-new"}})
    world.run(8)
    return world


def leaks(content: object) -> list[str]:
    text = repr(content)
    return [text[max(0, found.start() - 60) : found.end()] for found in PLANTED.finditer(text)]


def test_a_call_has_no_name_or_port_from_a_secret_even_if_the_manifest_has_it():
    view = view_of(planted())
    assert {"twin", "planted-host", 27181, 27183} <= {value for call in recent_failures(view) for value in call}
    references = list(call_references(view))
    assert leaks(references) == []
    assert "twin" not in repr(references)


@pytest.mark.parametrize("hidden", ["", CAUSES, EXPLANATIONS])
def test_no_document_page_or_feed_message_has_a_value(hidden):
    world = planted()
    if hidden:
        LabRun.objects.create(cluster=world.cluster, fog={hidden: "hidden"})
    since = status_at(view_of(world).cluster)
    world.run(6)
    view = view_of(world)
    with patch("core.web.dashboard.views.inspector.as_seen", lambda view, rights: as_seen(view, READ_ONLY)):
        shown = responses_of(world, "text/", *(f"inspect/{panel}" for panel in PANELS))
    shown["feed"] = read_batch(world.host.server, since)
    for name, each in {
        "owner": view,
        "viewer": as_seen(view, READ_ONLY),
        "past": ClusterView.at(view.cluster, view.now - 1),
    }.items():
        ids = [card.id for card in document_of(each, Query()).cards]
        focuses = ([], ["object/secrets/*/sh.*"], ["packet/pod/default/web,pod/default/app"], ids)
        shown[name] = [document_of(each, Query(focus, ids)) for focus in focuses] + [traffic_map(each)]
    assert {name: found for name, content in shown.items() if (found := leaks(content))} == {}


def test_an_explanation_names_no_host_from_a_secret():
    world = planted()
    whole = Span(0, "call", 0, 10, "app", "default/app", "answered", 502)
    lookup = Span(1, "call", 0, 5, outcome="unresolved", request="http://planted-host/")
    example = RequestSampled("default/app", "failed", 0, "", (whole, lookup))
    view = replace(view_of(world), journal=lambda *kinds, **fields: [Mock(event=example, age=0)])
    service = {"metadata": {"namespace": "default", "name": "app"}, "spec": {"selector": {"app": "app"}}}
    (clause,) = failed_lookup(view, Mock(key=Key("default", "app"), obj=service))
    assert clause.text.startswith("A call from app to")
    assert leaks(clause) == []


def test_no_recording_has_a_value():
    world = planted()
    with in_virtual_time(world):
        assert leaks(content_of(period_of(view_of(world).cluster, "", ""))) == []
