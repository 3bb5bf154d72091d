"""Describes a cluster as the start of an exercise."""

from django.http import HttpRequest

from core.lib.confidential import values_in_text
from core.lib.kube.import_notes import is_import_notes
from core.lib.language import tr, translate_noted
from core.models import Cluster
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.runner import state_of
from core.teaching.drills.reading import WORKERS_MAX
from core.teaching.history_scripts import jobs
from core.teaching.history_scripts.capture import Capture, capture
from core.teaching.history_scripts.exercise_placeholders import ExercisePlaceholders, SecretFilter, with_placeholders
from core.teaching.history_scripts.jobs import Refused as Refused
from core.teaching.history_scripts.scenes import omission_notes


def start_of(request: HttpRequest, cluster: Cluster) -> Capture:
    """Return the manifests and the set-up of a cluster, with placeholders for confidential values. Raises Refused."""
    if refusal := jobs.hidden_fault_refusal(cluster):
        raise Refused(refusal)
    return checked(jobs.call(request, describe_start, state_of(cluster), jobs.secret_filter(request, cluster)))


def checked(found: Capture) -> Capture:
    """Return a description that an exercise can start from, with its notes as sentences. Raises Refused."""
    found.omitted = [f"{note}." for note in omission_notes(map(translate_noted, found.omitted))]
    if found.has_node_aliases:
        raise Refused(tr("An exercise cannot have the node names of a course kit. Use a cluster without them."))
    if found.workers > WORKERS_MAX:
        raise Refused(tr("An exercise can have at most {most} workers.", most=WORKERS_MAX))
    return found


def describe_start(state: Checkpoint, secrets: SecretFilter) -> Capture:
    """In a job: return the description without the notes of an import, which are for the cluster's owner."""
    found = capture(state)
    objects = [obj for obj in found.objects if not is_import_notes(obj)]
    placeholders = ExercisePlaceholders(
        secrets, [*objects, *found.in_setup], values_in_text("\n---\n".join(found.setup))
    )
    found.objects, lost = with_placeholders(objects, placeholders)
    found.omitted += lost
    found.setup = list(map(placeholders.text, found.setup))
    found.in_setup = []
    return found
