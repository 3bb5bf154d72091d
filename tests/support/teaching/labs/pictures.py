"""Checks what the Application view draws during a lab's solution, with the browser's own layout code."""

import json
import re
import subprocess
from collections.abc import Iterator
from dataclasses import asdict
from fnmatch import fnmatchcase
from pathlib import Path

from core.analysis.readmodel.cluster_view import ClusterView
from core.teaching.labs.model.step import Step
from core.teaching.labs.parsing.text import THING
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.model import Card, Document
from core.web.dashboard.application.objects import path_patterns
from core.web.dashboard.application.traffic_map import traffic_map

LAYOUT = Path(__file__).parents[4] / "static/js/application/layout.js"
MEASURE = f"""
import {{ readFileSync }} from 'node:fs';
import {{ layOut }} from '{LAYOUT.as_uri()}';
const layouts = JSON.parse(readFileSync(0, 'utf8')).map((each) => layOut(each, {{ width: 930, height: 270 }}));
console.log(JSON.stringify(layouts.map(({{ fits, folding }}) => [fits, folding])));
"""
SHOWN = {
    ("04-nobody-overwrites-me", "The first sale", "end"): r"seats: 9 .*resourceVersion",
    ("11-one-packet", "New pods, old rules", "end"): r"DNAT[\s\S]*no Pod on this node",
    ("admin-cluster-upgrades", "kubelet", "end"): r"kubeletVersion: (\S+) [\s\S]*kubeletVersion: (?!\1)",
    ("apps-storage-classes", "expand", "end"): r"StorageClass durable .*allowVolumeExpansion: true",
    ("apps-storage-classes", "release", "end"): r"PersistentVolume \S+ Released",
    ("apps-ingress", "class", "begin"): r"Users .*404",
    ("basics-namespaces", "previous", "begin"): r"orders .*Container .*Container .*\nNamespace shop",
    ("basics-configuration", "change", "end"): r"GREETING: bonjour[\s\S]*\$GREETING hello old value",
    ("admin-rbac", "role", "end"): r"Role pod-reader .*pods: \S*list",
    ("apps-daemonsets", "create", "end"): r"worker-2 .*dedicated=db NoSchedule",
    ("apps-gateways", "weights", "end"): r"canary:80 weight 1",
    ("operations-admission", "policy", "end"): r"expression: .*replicas",
    ("operations-image-builds", "push", "end"): r"Image registry .*Image layers .*COPY .*FROM",
    ("operations-image-builds", "stale", "end"): r"digest: (\S+)[\s\S]*digest: \1",
}
"""What a picture must say, by lab, step and moment."""
ANSWERS = {
    ("admin-kustomize", "generate", "end"): r"Probe|listens",
    ("admin-kustomize", "patch", "begin"): r"Probe|listens",
    ("apps-ingress", "class", "begin"): r"available:",
    ("apps-network-policies", "deny", "end"): r"5678",
    ("basics-probes", "usage", "begin"): r"200m",
    ("basics-services", "dns", "begin"): r"clusterIP",
    ("basics-services", "node-port", "end"): r"nodePort",
    ("basics-services", "predict-label", "begin"): r"selector",
    ("basics-volumes", "policy", "begin"): r"Delete",
    ("operations-image-builds", "predict-tag", "begin"): r"IfNotPresent",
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
        documents = json.dumps(list(map(asdict, self.documents.values())))
        output = subprocess.check_output(["node", "--input-type=module", "-e", MEASURE], input=documents, text=True)
        for (step, moment), (fits, folding) in zip(self.documents, json.loads(output), strict=True):
            if not fits or (folding and step in self.steps):  # a traffic map only moves its figures into the cards
                yield f"{step} {'folds' if fits else 'scrolls'} at its {moment}"


def text_of(document: Document) -> str:
    """Return a line for each card, frame, note and message."""
    cards = (
        " ".join([card.kind, card.name, card.status, *(f"{row.key} {row.value} {row.note}" for row in card.rows)])
        for card in document.cards
    )
    frames, messages = (group.label for group in document.groups), (edge.message for edge in document.edges)
    return "\n".join([*cards, *frames, *document.notes, *messages])


def _shows(card: Card, subject: str) -> bool:
    names = filter(None, subject.partition("#")[2].split("+"))
    has_fields = all(any(f".{name}." in f".{row.id}." for row in card.rows) for name in names)
    paths = () if card.is_missing else path_patterns(card.subjects)
    return has_fields and any(fnmatchcase(path, pattern) for path in paths for pattern in path_patterns([subject]))
