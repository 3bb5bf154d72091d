"""The text of the card and the panels about each role. Templates translate it with `tr`."""

from typing import NamedTuple

from core.lib.kube.manual_roles import ManualRole
from core.lib.language import marked


class RoleWords(NamedTuple):
    """The words for one role.

    tab          its shortest name
    title        for the user who has the role
    instruction  what that user must do
    job          what the real loop watches and writes
    idle         what the loop watches, and that it has no work
    """

    tab: str
    name: str
    title: str
    instruction: str
    job: str
    idle: str


WORDS = {
    ManualRole.REPLICA_SET: RoleWords(
        tab=marked("ReplicaSets"),
        name=marked("ReplicaSet controller"),
        title=marked("You are the ReplicaSet controller"),
        instruction=marked("Create or delete Pods until the number is right."),
        job=marked("Counts the Pods of each ReplicaSet, and creates or deletes Pods."),
        idle=marked("This controller watches ReplicaSets, and each has the right number of Pods."),
    ),
    ManualRole.SCHEDULER: RoleWords(
        tab=marked("Scheduler"),
        name=marked("Scheduler"),
        title=marked("You are the scheduler"),
        instruction=marked("Choose a node for a waiting Pod."),
        job=marked("Watches for Pods without a node, and chooses a node for each."),
        idle=marked("The scheduler watches for Pods without a node, and there are none."),
    ),
    ManualRole.ENDPOINT_SLICE: RoleWords(
        tab=marked("Endpoints"),
        name=marked("EndpointSlice controller"),
        title=marked("You are the EndpointSlice controller"),
        instruction=marked("Send traffic only to ready Pods."),
        job=marked("Watches the Pods of each Service, and lists the ready ones as its endpoints."),
        idle=marked("This controller watches each Service's Pods, and all endpoints are up to date."),
    ),
    ManualRole.NODE_LIFECYCLE: RoleWords(
        tab=marked("Nodes"),
        name=marked("Node lifecycle controller"),
        title=marked("You are the node lifecycle controller"),
        instruction=marked("Mark the nodes that stop reporting."),
        job=marked("Watches the nodes' heartbeats, and marks and taints a node that stops reporting."),
        idle=marked("This controller watches the nodes' heartbeats, and no node needs a change."),
    ),
}
