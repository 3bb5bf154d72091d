"""Runs the jobs that capture a cluster for an exercise."""

from collections.abc import Callable
from typing import Any

from django.http import HttpRequest
from django.utils.crypto import salted_hmac

from core.analysis.readmodel.hidden_components import hidden_in
from core.analysis.readmodel.known_secrets import confidential_values
from core.lib.language import tr, translate_noted
from core.models import Cluster
from core.simulator.jobs.client import JobClient
from core.teaching.drills.results import is_drill
from core.teaching.history_scripts.exercise_placeholders import SecretFilter
from core.teaching.scripts import jobs
from core.terminal.workstation.home import home_of_user
from core.web.common.access.visitor import requester_for, visitor_of

JOB = "check"
SALT = "core.teaching.history_scripts.placeholders"


class Refused(Exception):
    """The cluster cannot be captured. The message says why, in the current language."""


def hidden_fault_refusal(cluster: Cluster) -> str:
    """Return a message if saving the cluster would reveal the cause of an exercise."""
    is_hidden = hidden_in(cluster.pk) or (hasattr(cluster, "run") and is_drill(cluster.run))
    return tr("This cluster hides a fault of a lab or a drill, so you cannot save it.") if is_hidden else ""


def secret_filter(request: HttpRequest, cluster: Cluster, authored: str = "") -> SecretFilter:
    """Return the filter for the confidential values of a cluster."""
    known = confidential_values(cluster.pk)
    return SecretFilter(placeholder_key(request), frozenset(known.values), frozenset(known.public), authored)


def placeholder_key(request: HttpRequest) -> bytes:
    """Each user has a key, so that no other user can test a guess against a placeholder."""
    home = home_of_user(visitor_of(request).user)
    return salted_hmac(SALT, str(home), algorithm="sha256").digest()


def call[T](request: HttpRequest, function: Callable[..., T], *arguments: Any) -> T:
    """Return the result of a module-level function, which runs as a job. Raises Refused."""
    try:
        with jobs.using(JobClient(JOB, requester_for(visitor_of(request)))):
            return jobs.call(function, *arguments)
    except jobs.JobFailed as error:
        raise Refused(translate_noted(str(error))) from None
