"""Turns an instructor's commands and faults since a cluster's last reset into a demo script."""

from functools import partial

from django.http import HttpRequest

from core.lib.language import language, translate_noted
from core.models import Cluster, UserCommand
from core.models.secret_attempts import attempts_in
from core.simulator.engine.lifecycle.checkpoint import take_with_short_lock
from core.simulator.jobs import positions
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.teaching.history_scripts.jobs import Refused, hidden_fault_refusal
from core.terminal.workstation import line_batches
from core.terminal.workstation.home import home_of_user
from core.web.common.access.visitor import requester_for, visitor_of
from core.web.common.pages import is_connected


def demo_of(request: HttpRequest, cluster: Cluster) -> str:
    """Return the script, and publish the number of each scene that the job plays. Raises Refused."""
    if refusal := hidden_fault_refusal(cluster):
        raise Refused(refusal)
    visitor = visitor_of(request)
    line_batches.store(home := home_of_user(visitor.user))
    saved = cluster.checkpoints.all()
    commands = UserCommand.objects.filter(cluster=cluster, home=home)
    client = JobClient("save-demo", requester_for(visitor), is_connected)
    publish = partial(positions.publish, kind=positions.SCENE)

    def arguments() -> tuple[object, ...]:
        state = take_with_short_lock(cluster)
        return state, list(saved), list(commands), language(), attempts_in(cluster.pk).values

    try:
        return client.file(arguments, publish).decode()
    except JobFailed as error:
        raise Refused(translate_noted(str(error))) from None
    finally:
        publish(0)
