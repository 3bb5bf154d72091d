"""Checks what the Application view draws during a lab's solution, with the browser's own layout code."""

import json
import re
import subprocess
from collections.abc import Iterator
from dataclasses import asdict
from fnmatch import fnmatchcase
from pathlib import Path

from core.analysis.readmodel.cluster_view import ClusterView
from core.teaching.exercise_format.model.step import Step
from core.teaching.parsing.text import THING
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.fields import is_named
from core.web.dashboard.application.model import Card, Document
from core.web.dashboard.application.objects import path_patterns
from core.web.dashboard.application.traffic_map import traffic_map
from core.web.dashboard.marks.model import Mark, Slots, Timer
from core.web.dashboard.marks.table import TABLE
from core.web.dashboard.marks.words import caption_of, details_of

LAYOUT = Path(__file__).parents[4] / "static/js/application/layout.js"
MEASURE = f"""
import {{ readFileSync }} from 'node:fs';
import {{ layOut }} from '{LAYOUT.as_uri()}';
import {{ withPodNames }} from '{LAYOUT.with_name("pod-names.js").as_uri()}';
const cases = JSON.parse(readFileSync(0, 'utf8'));
const layouts = cases.map(([graph, pane, highlight]) => layOut(withPodNames(graph, highlight), pane));
console.log(JSON.stringify(layouts.map(({{ fits, folding }}) => [fits, folding])));
"""
WIDE, NARROW = {"width": 930, "height": 270}, {"width": 544, "height": 525}
BESIDE_BROWSER = {"width": 656, "height": 306}
BESIDE_EDITOR = {
    "basics-configuration": ("mount", "sub-path"),
    "apps-gateways": ("https",),
    "apps-network-policies": ("egress",),
}
"""The steps whose cards are too wide for a row in the narrow pane."""
SHOWN = {
    ("07-a-rollout-gone-wrong", "Four that answer", "end"): r"readinessProbe.*<ticks",
    ("07-a-rollout-gone-wrong", "A slip of the finger", "end"): r"<slots 3 ready.* min. 3 available, max. 5>",
    ("07-a-rollout-gone-wrong", "Back", "begin"): r"<timer progress deadline",
    ("admin-node-maintenance", "budget", "end"): r"Node worker-2[\s\S]*<slots 2 ready.* min. 1 available>",
    ("admin-node-maintenance", "stall", "end"): r"<slots 1 ready.* min. 1 available>",
    ("admin-quotas", "defaults", "end"): r"ResourceQuota .*<gauge .*<gauge",
    ("apps-init-containers", "helper", "end"): r"NotReady \(unready\)",
    ("apps-pod-termination", "endpoint", "end"): r"Terminating .*<timer grace period",
    ("apps-pod-termination", "prestop", "end"): r"preStop: .*sleep",
    ("apps-blue-green", "switch", "end"): r"shop:1\.0[\s\S]*shop:2\.0",
    ("apps-jobs", "fail", "end"): r"<ticks 3 of 3 failures",
    ("apps-jobs", "manual", "end"): r"<timer next run",
    ("basics-deployments", "predict-update", "begin"): r"<slots 4 ready, 0 not ready, 4 desired",
    ("basics-probes", "readiness", "begin"): r"(?m)^Pod of Deployment web.*\nPod of Deployment web",
    ("basics-probes", "liveness", "end"): r"2 Pods .*Container nginx +\w{5}: 1 restart",
    ("basics-probes", "unready", "end"): r"<ticks fails: not ready",
    ("basics-services", "expose", "end"): r"2 Pods .*podIP: (\S+) .*podIP: (?!\1 )",
    ("operations-resources", "overload", "end"): r"Queue .*<gauge[\s\S]*<gauge CPU.* limit 200m>",
    ("operations-resources", "neighbor", "end"): r"<gauge CPU: 3\d{3}m request 1900m>",
    ("04-nobody-overwrites-me", "The first sale", "end"): r"seats: 9 .*resourceVersion",
    ("11-one-packet", "New pods, old rules", "end"): r"DNAT[\s\S]*no Pod on this node",
    ("11-one-packet", "An address for the world", "end"): r"Service shop .*loadBalancer: \d+\.",
    ("admin-cluster-upgrades", "kubelet", "end"): r"kubeletVersion: (\S+) [\s\S]*kubeletVersion: (?!\1)",
    ("apps-storage-classes", "expand", "end"): r"StorageClass durable .*allowVolumeExpansion: true",
    ("apps-storage-classes", "release", "end"): r"PersistentVolume \S+ Released",
    ("apps-statefulsets", "scale", "end"): r"data-db-2 Bound[\s\S]*StatefulSet db 1 of 1",
    ("operations-quality-of-service", "pressure", "end"): r"cache \S+ \(failed\) qosClass: Burstable +reason: Evicted",
    ("operations-quality-of-service", "resize", "end"): r"qosClass: Guaranteed .*limit 2560Mi",
    ("apps-ingress", "class", "begin"): r"Users .*404",
    ("basics-namespaces", "previous", "begin"): r"orders .*Container .*Container .*\nNamespace shop",
    ("basics-configuration", "change", "end"): r"GREETING: bonjour[\s\S]*\$GREETING hello old value",
    ("admin-rbac", "role", "end"): r"Role pod-reader .*pods: \S*list",
    ("apps-daemonsets", "create", "end"): r"worker-2 .*dedicated=db NoSchedule",
    ("apps-gateways", "weights", "end"): r"canary:80 weight 1",
    ("operations-admission", "policy", "end"): r"expression: .*replicas",
    ("operations-custom-resources", "validate", "end"): r"maximum=5 .*required: image",
    ("operations-image-builds", "push", "end"): r"Image registry .*Image layers .*COPY .*FROM",
    ("operations-image-builds", "stale", "end"): r"digest: (\S+)[\s\S]*digest: \1",
}
"""What a picture must say, by lab, step and moment."""
ANSWERS = {
    ("07-a-rollout-gone-wrong", "A version that is not there", "begin"): r"min\. \d",
    ("basics-namespaces", "usage", "begin"): r"<gauge",
    ("basics-probes", "predict-readiness", "begin"): r"fails",
    ("admin-kustomize", "generate", "end"): r"Probe|listens",
    ("admin-kustomize", "patch", "begin"): r"Probe|listens",
    ("apps-ingress", "class", "begin"): r"available:",
    ("apps-network-policies", "deny", "end"): r"5678",
    ("basics-probes", "limits", "end"): r"200m",
    ("basics-probes", "usage", "begin"): r"200m",
    ("basics-services", "dns", "begin"): r"clusterIP",
    ("basics-services", "node-port", "end"): r"nodePort",
    ("basics-services", "predict-label", "begin"): r"selector",
    ("basics-volumes", "policy", "begin"): r"Delete",
    ("operations-image-builds", "predict-tag", "begin"): r"IfNotPresent",
    ("operations-quality-of-service", "classes", "begin"): r"qosClass",
}
"""What a picture must not say, because the student has yet to find or predict it."""


class Pictures:
    """The documents of one lab, by step id and moment: `begin` or `end`."""

    def __init__(self, lab: str) -> None:
        self.lab = lab
        self.steps: dict[str, Step] = {}
        self.documents: dict[tuple[str, str], Document] = {}

    def add(self, step: Step, view: ClusterView, moment: str) -> None:
        if any("/" in part for part in step.presentation.parts):  # an open workload or node replaces the view
            return
        if step.presentation.level == "application":
            self.steps[step.id] = step
            self.documents[step.id, moment] = document_of(view, Query(step.focus))
        elif step.presentation.level == "traffic":
            self.documents[step.id, moment] = traffic_map(view, step.focus)

    def problems(self) -> list[str]:
        return [*self._absent_subjects(), *self._wrong_text(), *self._misfits()]

    def _absent_subjects(self) -> Iterator[str]:
        """A step can create or delete its subject, so either moment counts."""
        for step in self.steps.values():
            cards = [card for moment in ("begin", "end") for card in self.documents[step.id, moment].cards]
            marks = [subject for subject, _ in THING.findall(step.text) if "#" in subject]
            if not step.focus:
                yield f"{step.id} has no subject"
            for subject in (*step.focus, *step.presentation.highlight, *marks):
                if not subject.startswith(("packet/", "registry/")) and not any(
                    _shows(card, subject) for card in cards
                ):
                    yield f"{step.id} lacks {subject}"
            named = [subject for subject in step.focus if "/kube-system/" in subject]
            others = [card for card in cards if not any(_shows(card, subject) for subject in named)]
            if any(card.id == "service/default/kubernetes" or card.group == "kube-system" for card in others):
                yield f"{step.id} draws a system object that it does not name"

    def _wrong_text(self) -> Iterator[str]:
        for table in (SHOWN, ANSWERS):
            for (lab, step, moment), pattern in table.items():
                if lab == self.lab:
                    text = text_of(self.documents[step, moment])
                    if bool(re.search(pattern, text)) != (table is SHOWN):
                        yield f"{step} {'lacks' if table is SHOWN else 'reveals'} {pattern}: {text}"

    def _misfits(self) -> Iterator[str]:
        if not self.documents:
            return
        cases = [(key, WIDE) for key in self.documents]
        cases += [(key, NARROW) for key in self.documents if key[0] in BESIDE_EDITOR.get(self.lab, ())]
        browsing = {step.id for step in self.steps.values() if step.presentation.browse}
        cases += [(key, BESIDE_BROWSER) for key in self.documents if key[0] in browsing]
        highlights = {step.id: step.presentation.highlight for step in self.steps.values()}
        documents = json.dumps([(asdict(self.documents[key]), pane, highlights.get(key[0], ())) for key, pane in cases])
        output = subprocess.check_output(["node", "--input-type=module", "-e", MEASURE], input=documents, text=True)
        for ((step, moment), pane), (fits, folding) in zip(cases, json.loads(output), strict=True):
            # A traffic map only moves its figures into the cards.
            if not fits or (folding and step in self.steps and pane is WIDE):
                yield f"{step} {'folds' if fits else 'scrolls'} at its {moment}"


def text_of(document: Document) -> str:
    """Return a line for each card, frame, note and message. A card's marks come last, as `<type text>`."""
    cards = (" ".join(_words_of(card)) for card in document.cards)
    frames, messages = (group.label for group in document.groups), (edge.message for edge in document.edges)
    return "\n".join([*cards, *frames, *document.notes, *messages])


def _words_of(card: Card) -> Iterator[str]:
    yield from (card.kind, card.name, card.status, *(f"({pod.state})" for pod in card.pods))
    yield from (f"{row.key} {row.value} {row.note}" for row in card.rows)
    for mark in _marks_of(card):
        caption = mark.text if isinstance(mark, Timer) else caption_of(mark, now=0)
        yield f"<{mark.type} {caption} {details_of(mark)}>"


def _marks_of(card: Card) -> list[Mark]:
    return [*card.marks, *(row.mark for row in card.rows if row.mark)]


def _has_field(card: Card, name: str) -> bool:
    """A name stands for a row, or for a mark of the card's kind."""
    paths = [row.id for row in card.rows]
    if any(not isinstance(mark, Slots) for mark in _marks_of(card)):
        paths += [path for use in TABLE if card.object.startswith(f"{use.resource}/") for path in use.fields.split()]
    return any(is_named(path, [name]) for path in paths)


def _shows(card: Card, subject: str) -> bool:
    names = filter(None, subject.partition("#")[2].split("+"))
    has_fields = all(_has_field(card, name) for name in names)
    paths = () if card.is_missing else path_patterns(card.subjects)
    return has_fields and any(fnmatchcase(path, pattern) for path in paths for pattern in path_patterns([subject]))
