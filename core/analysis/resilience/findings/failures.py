"""What each run has done to each workload. Pure."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from math import ceil

from core.analysis.resilience.results import Figures, Impact
from core.analysis.resilience.table import Result
from core.lib.kube.objects import key_of, labels_of
from core.lib.kube.pods import node_of, workload_of
from core.lib.kube.wellknown import ZONE
from core.lib.language import LANGUAGES

LOSSES, DRAINS, RELEASES = ("node", "zone"), ("drain", "drain-all"), ("rollout", "bad-release")
BRIEF_S = 5  # seconds' worth of a workload's requests
NOTICED_S = 60  # by then, a lost node's Pods get no requests
DOWN_SHARE = 0.9


@dataclass(frozen=True, slots=True)
class Failure:
    """One effect of one run on `workload`. A run can stop a workload, be blocked by it, and delete its data."""

    workload: str
    run: Result
    impact: Impact
    figures: Figures

    @property
    def severity(self) -> int:
        """Higher for a worse impact."""
        return -list(Impact).index(self.impact)

    @property
    def cost(self) -> float:
        """The seconds of a full outage that would fail as many requests."""
        return _cost(self.figures)

    @property
    def has_lost_majority(self) -> bool:
        """Whether the workload is a store that had too few members."""
        return self.workload in self.run.measured.lost_majority

    @property
    def cause(self) -> dict[str, str]:
        """The explanation by language. For a failure that has ended, it is the incident of a run with no other."""
        measured = self.run.measured
        others = {*measured.workloads, *measured.affected, *self.run.application.unhealthy} - {self.workload}
        if others or not (incident := measured.incident) or self.impact in (Impact.NO_RECOVERY, Impact.BLOCKED):
            return measured.causes.get(self.workload, {})
        tables = {code: incident.translations.get(code, {}) for code in LANGUAGES}
        return {code: " ".join(each.get(text, text) for text in incident.explanation) for code, each in tables.items()}

    @property
    def is_unstarted(self) -> bool:
        """Whether a sound replacement for one of its Pods never started."""
        return self.workload in self.run.measured.unstarted and not self.run.target.defect

    @property
    def is_down(self) -> bool:
        """Whether the workload stopped as a whole."""
        return self.figures.outage_share >= DOWN_SHARE

    @property
    def sidecar(self) -> str:
        """The container with the defect of a release, unless it is the first one."""
        workload, _, name = self.run.target.name.rpartition("/")
        if workload != self.workload:
            return ""
        first = self.run.application.workloads[workload]["spec"]["template"]["spec"]["containers"][0]
        return "" if name == first["name"] else name

    @property
    def has_service(self) -> bool:
        """Whether a Service that the report judges selects the workload."""
        return bool(self.run.application.services_of(self.workload))

    @property
    def is_of_node_agent(self) -> bool:
        """Whether the workload is a DaemonSet without a Service, whose figures count the outage of any one node."""
        return self.workload.startswith("DaemonSet/") and not self.has_service

    @property
    def is_crowded(self) -> bool:
        """Whether the target had more of the Pods than an even spread over the zones would give it."""
        application = self.run.application
        zones = {key_of(node).name: labels_of(node).get(ZONE) for node in application.nodes}
        nodes = [node_of(pod) for pod in application.pods if workload_of(pod) == self.workload]
        hit = sum(self.run.target.name in (f"node/{node}", f"zone/{zones.get(node)}") for node in nodes)
        least = 1 if self.run.fault == "zone" else min(len(zones), 2)
        return hit > ceil(len(nodes) / max(len(set(zones.values()) - {None}), least))

    @property
    def is_unavoidable(self) -> bool:
        """Whether only a fair share of the requests failed, and only until Kubernetes could notice the fault."""
        limit = {"node": NOTICED_S, "zone": NOTICED_S, "crash": BRIEF_S}.get(self.run.fault, 0)
        return self.figures.outage_s <= limit and not (self.is_down or self.has_lost_majority or self.is_crowded)


def failures_in(runs: Iterable[Result]) -> list[Failure]:
    """Return the failures of the workloads that the report counts."""
    judged = (run for run in runs if not run.target.doubt_if_failed or run.measured.lost_data or run.measured.blocking)
    return [each for run in judged for each in _failures(run) if each.workload not in run.application.unrelated]


def _failures(run: Result) -> Iterator[Failure]:
    measured = run.measured
    for name, figures in (measured.workloads or _at_entries(run)).items():
        yield Failure(name, run, _impact(figures), figures)
    for name in measured.lost_data:
        yield Failure(name, run, Impact.DATA_LOSS, measured.workloads.get(name, Figures()))
    for name in measured.blocking:
        yield Failure(name, run, Impact.BLOCKED, Figures())


def _at_entries(run: Result) -> dict[str, Figures]:
    """Keep the failures that no workload has caused. That a call to a lost dependency fails is the fault itself."""
    if run.fault == "lost-dependency" or run.measured.unknown_hooks:
        return {}
    failing = {name: figures for name, figures in run.measured.services.items() if figures.outage_s}
    return {each: failing[name] for name in failing for each in sorted(run.application.backends.get(name, ()))}


def _impact(figures: Figures) -> Impact:
    if figures.is_ongoing:
        return Impact.NO_RECOVERY
    return Impact.OUTAGE if _cost(figures) > BRIEF_S else Impact.BRIEF_ERRORS


def _cost(figures: Figures) -> float:
    return figures.outage_s * (figures.outage_share or 1)
