"""The files of a drill about a finding. Its ticket reports what users saw, and never the weakness."""

from core.analysis.readmodel.known_secrets import confidential_values
from core.analysis.resilience.findings.weaknesses import WEAKNESSES
from core.analysis.resilience.results import Finding, Impact, Report
from core.lib.kube.objects import key_of
from core.lib.language import marked, tr, translate_noted
from core.teaching.drills.steps import OTHERS_MIN
from core.teaching.history_scripts.capture import Capture
from core.teaching.history_scripts.exercise_placeholders import SecretFilter
from core.teaching.history_scripts.object_commands import argument_of
from core.teaching.history_scripts.starts import describe_start
from core.teaching.material.finding_scripts import Subject, scripts_of, subject_of
from core.teaching.material.folders.drill import CAUSE, DEBRIEF, REPAIR, SETUP, TICKET, DrillFolder
from core.teaching.material.folders.folder import CannotEdit
from core.teaching.scripts.virtual_cluster import VirtualCluster
from core.web.reports.stored_baseline import StoredBaseline
from core.web.reports.work import unpacked

EVENTS = {
    "node": marked("A node has lost power"),
    "zone": marked("A zone has failed"),
    "drain": marked("We are draining a node"),
    "crash": marked("A Pod has crashed"),
    "rollout": marked("We are rolling out a release"),
    "bad-release": marked("We are rolling out a defective release"),
    "spike": marked("Traffic has tripled"),
}
OTHER_EVENT = marked("A part of the system has failed")
ERRORS = marked("{event}, and our users get errors.")
REPORTS = {
    Impact.BLOCKED: marked("{event}, but that never finishes."),
    Impact.DATA_LOSS: marked("{event}, and we have lost data."),
}
COMMON_WEAKNESSES = (
    "one-replica",
    "no-spreading",
    "no-budget",
    "no-pre-stop",
    "wrong-readiness-probe",
    "dependent-liveness-probe",
    "one-node",
    "unready-addresses",
    "one-zone",
    "strategy",
)
"""The wrong causes come from these."""


def start_of_baseline(stored: StoredBaseline, key: bytes) -> Capture:
    """In a job: describe the cluster that a report has tested, with placeholders for its confidential values."""
    state = unpacked(stored)
    with VirtualCluster.restore(state) as cluster:
        known = confidential_values(cluster.cluster.pk)
    return describe_start(state, SecretFilter(key, frozenset(known.values), frozenset(known.public)))


def drill_of_finding(report: Report, finding: Finding, start: Capture) -> DrillFolder:
    """Return the drill in the current language. Raises CannotEdit."""
    subject = subject_of(report, finding, start.objects)
    if subject is None:
        raise CannotEdit(tr("A drill cannot contain the workload of this finding."))
    event, scripts = tr(EVENTS.get(subject.fault, OTHER_EVENT)), scripts_of(subject)
    folder = DrillFolder(DrillFolder.new_files("", event, start))
    folder = folder.with_script(SETUP, scripts.fault).with_script(REPAIR, scripts.repair)
    folder = folder.with_script(TICKET, scripts.symptom).with_text(TICKET, _ticket(subject, event))
    folder = folder.with_field(TICKET, "hints", _hints())
    if scripts.goal:
        goal = {
            "name": tr("The application survives the same event"),
            "script": scripts.goal,
            "say": tr("The problem returns when the same event is repeated."),
        }
        folder = folder.with_field(REPAIR, "wants", [goal])
    return _with_explanation(folder, subject)


def _ticket(subject: Subject, event: str) -> str:
    report = tr(REPORTS.get(subject.finding.impact, ERRORS), event=event)
    request = tr(
        "Repair the application in the namespace {namespace}, so that it survives this the next time.",
        namespace=f"`{key_of(subject.workload).namespace}`",
    )
    return f"{report} {request}"


def _hints() -> list[str]:
    return [
        tr("Find out which Pods the event has stopped, with `kubectl get pods -o wide` and `kubectl events`."),
        tr("Read the manifest of their workload. What should have kept it available?"),
    ]


def _with_explanation(folder: DrillFolder, subject: Subject) -> DrillFolder:
    finding, target = subject.finding, argument_of(subject.workload)
    cause = translate_noted(finding.text)
    kind, namespace, name = (finding.subject or finding.workload).split("/", 2)
    folder = folder.with_field(CAUSE, "object", f"{kind.lower()}/{name} -n {namespace}")
    folder = folder.with_field(CAUSE, "cause", cause).with_field(CAUSE, "others", _wrong_causes(subject))
    shown = f"name: {key_of(subject.workload).name}"
    folder = folder.with_field(
        DEBRIEF, "path", [{"run": f"kubectl get {target} -o yaml", "shows": shown, "say": cause}]
    )
    prevention = tr("Run a resilience report before each change to the manifests.")
    text = f"{cause} {translate_noted(finding.cost)}"
    return folder.with_field(DEBRIEF, "prevention", prevention).with_text(DEBRIEF, text)


def _wrong_causes(subject: Subject) -> list[str]:
    """Return weaknesses that the report has not found in the same workload."""
    findings = subject.report.findings or ()
    found = {each.weakness for each in findings if each.workload == subject.finding.workload}
    texts = {each.key: each.text for each in WEAKNESSES}
    keys = sorted(COMMON_WEAKNESSES, key=found.__contains__)[:OTHERS_MIN]
    return [translate_noted(texts[key].format(name=key_of(subject.workload).name)) for key in keys]
