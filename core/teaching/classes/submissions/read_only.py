"""Hides the Secrets in a submission from an assistant, who cannot change the student's cluster (decision 92)."""

import io
from contextlib import suppress
from dataclasses import replace
from typing import Any

from core.analysis.readmodel.known_secrets import confidential_values
from core.analysis.readmodel.secret_filter import CheckpointFilter, SecretFilter
from core.lib.language import marked, tr
from core.models import ArchivedRun, Cluster, DrillEvent, FrozenSubmission, LabRun
from core.simulator.engine.history.clusterfile import BadFile, read
from core.simulator.engine.lifecycle.servers import server_of
from core.teaching.classes.submissions.kept_values import kept_values
from core.teaching.drills.timeline import Entry

UNKNOWN_SECRETS = marked("[hidden from assistants, because the Secrets of the deleted cluster are unknown]")


def filter_of(submission: FrozenSubmission) -> SecretFilter:
    """Return the filter for the submission's copy of the cluster, or else for the live cluster."""
    source = Cluster.objects.filter(pk=submission.source_id or 0).first()
    if submission.cluster:
        values = confidential_values(source.pk).values if source else kept_values(submission)
        with suppress(BadFile):
            return CheckpointFilter(read(io.BytesIO(submission.cluster))[1], values)
    return live_filter(source.pk) if source else CheckpointFilter(None, kept_values(submission))


def masked_answer(run: LabRun | ArchivedRun, step_id: str) -> str:
    """Return a written answer with masks. A run whose cluster is deleted has them from `with_masked_answers`."""
    record = run.steps[step_id]
    if isinstance(run, LabRun):
        return live_filter(run.cluster_id).document(record["given"])
    return str(record["masked"]) if "masked" in record else tr(UNKNOWN_SECRETS)


def with_masked_answers(steps: dict[str, Any], cluster_id: int | None) -> dict[str, Any]:
    """Return the records of a run with a masked copy of each text that the student gave. The cluster must still exist."""
    texts = {name: record["given"] for name, record in steps.items() if isinstance(record.get("given"), str)}
    rule = live_filter(cluster_id if texts else None)
    return steps | {name: steps[name] | {"masked": rule.document(text)} for name, text in texts.items()}


def live_filter(cluster_id: int | None) -> SecretFilter:
    """Return the filter for a cluster as it is now. If the cluster is deleted, the filter knows no Secret."""
    if cluster := Cluster.objects.filter(pk=cluster_id or 0).first():
        server_of(cluster.pk).cache.catch_up()
        return SecretFilter(cluster.pk)
    return CheckpointFilter(None)


def filtered_card(card: dict[str, Any], rule: SecretFilter) -> dict[str, Any]:
    """Filter the result of `work_context`."""
    return card | {
        "verdicts": [_verdict(verdict, rule) for verdict in card["verdicts"]],
        "timeline": [_entry(entry, rule) for entry in card["timeline"]],
        "files": [file._replace(text=rule.document(file.text)) for file in card["files"]],
    }


def _verdict(verdict: dict[str, Any], rule: SecretFilter) -> dict[str, Any]:
    """The reason for an unmet goal can quote a response or a command's output, and does not record from which Pod."""
    answers = {name: rule.document(verdict.get(name, "")) for name in ("answer", "passing_answer")}
    goals = [goal | {"reason": rule.output_of_any_pod(goal.get("reason", ""))} for goal in verdict["goals"]]
    return verdict | answers | {"goals": goals}


def _entry(entry: Entry, rule: SecretFilter) -> Entry:
    shown = rule.output_of_any_pod if entry.kind == DrillEvent.Kind.SYMPTOM else rule.text
    return replace(entry, text=shown(entry.text))
