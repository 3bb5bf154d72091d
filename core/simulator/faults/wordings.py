"""What a person reads after a fault, next to what decides it: counts of members, and what follows from them."""

from core.kubernetes.etcd.quorum_state import QuorumState
from core.lib.language import noted

PAST = {
    "kill": noted("{target} was killed"),
    "restart": noted("{target} was started"),
    "pause": noted("{target} was paused"),
    "resume": noted("{target} was resumed"),
    "wipe": noted("{target} has a new, empty disk"),
    "add": noted("{target} was added as a learner"),
    "promote": noted("{target} was promoted to a voting member"),
    "remove": noted("{target} was removed"),
}
ALREADY = {
    "kill": noted("{target} is already stopped"),
    "restart": noted("{target} is already running; kill it first"),
    "pause": noted("{target} is not running, so it cannot be paused"),
    "resume": noted("{target} is not paused"),
    "wipe": noted("{target} is not stopped; kill it before you wipe its disk"),
}
WIPED_RESTART = noted(
    "simulated repair: real etcd refuses to start with an empty disk, so you would run etcdctl member remove and etcdctl"
    " member add, and then start the member with --initial-cluster-state=existing"
)
STANDS_BY = noted("{name} was started: it stands by while another instance holds the Lease kube-{kind}")
HAS_STANDBY = noted("the {kind} already has a second instance, {name}")
TERMINATED = noted(
    "the machine of {target} and its disk were deleted at the cloud provider; the Node object remains "
    "until the cloud controller manager detects this"
)
MODES = noted("choose a proxy mode for {target}: iptables, or userspace (removed in Kubernetes 1.26)")
MODE_ALREADY = noted("{target} is already in {peer} mode")
SWITCHED = noted("{target} was restarted with --proxy-mode={peer}")
SWITCHES = noted("{target} will use --proxy-mode={peer} when it next starts")
NO_PROCESSES = noted("{target} is not scheduled yet, so it has no processes to kill")
ALREADY_KILLED = noted("{target} is already being killed")
KILLS = noted("the processes of {pod} are being killed")
LAST_COPIES = noted(
    "{target} cannot be wiped: electing a leader needs a majority of members that still have their data"
)
NO_NEW_NAME = noted(
    "cannot add {target}: use a name such as etcd-3 for an etcd member, or node/worker-4 with an unused "
    "number for a node"
)
THERE_ALREADY = noted("{target} already exists")
ENOUGH_MEMBERS = noted("etcd can have at most {most} members here: each additional member slows down writes")
ENOUGH_NODES = noted("a cluster can have at most {most} workers")
NUMBER_TAKEN = noted(
    "{node} already uses the number {number}, which determines a node's IP addresses; choose another number"
)
NODE_ADDED = noted("{node} was added: its kubelet will register it")
CONTROL_PLANE_NODE_ADDED = noted("{node} was added: log in to it, and run kubeadm join with --control-plane")
NO_MACHINE_FOR_MEMBER = noted(
    "cannot add {target}: in the kubeadm layout, each etcd member needs a control plane node; add a node such as "
    "node/control-plane-4, and join it with kubeadm"
)
WATCHES_NOTHING = noted("{target} has no watches, so it cannot miss a watch event")
WATCHES_NOT = noted("{target} is not running, so it has no watches")
UNKNOWN_RESOURCE = noted("unknown resource {peer!r}; use a name such as pods or deployments.apps")
LOSES_ALREADY = noted("{target} has already missed a watch event or is about to; make it relist first")
LOSES = noted("{target} will miss its next watch event")
LOSES_OF = noted("{target} will miss its next watch event for {peer}")
LISTS = noted("the watches of {target} have expired, so it relists everything")
CUT_ALREADY = noted("{target} is already partitioned from {peer}")
NOT_CUT = noted("{target} is not partitioned from {peer}")
NOTHING_CUT = noted("{target} has no partitioned network links")
NO_PEER = noted("specify the peer to partition {target} from")
NO_WIRE = noted(
    "there is no network link between {target} and {peer}: choose two etcd members, two nodes, or a node and apiserver"
)

NO_NUMBER = noted(
    "specify the requests per second for {target}: an integer from 1 to 1000000, a ramp such as 50-500/2m, "
    "or a spike such as 800/30s,50"
)
# The moment before a fault is named by its message up to the colon, so that is a note of its own.
LOADED = noted(
    "{load}: the load is spread across its Pods",
    load=noted("{service} receives {requests} simulated requests per second"),
)
NOT_LOADED = noted("{target} has no simulated traffic")
UNLOADED = noted("the simulated traffic to {service} was stopped")
NO_RESOURCE = noted("specify the resource to exhaust on {target}: memory, disk or pids")
SHORT_ALREADY = noted("{peer} is already exhausted on {target}")
EVICTS = noted("{shortage}: the kubelet will look for Pods to evict")
CLEANS = noted("{shortage}: the kubelet will delete unused images, then evict Pods")
SHORT = {
    "memory": EVICTS.format(shortage=noted("a process outside any Pod is using up the memory of {node}")),
    "disk": CLEANS.format(shortage=noted("files outside any Pod are filling the disk of {node}")),
    "pids": EVICTS.format(shortage=noted("processes outside any Pod are using up the process IDs of {node}")),
}
NOT_SHORT = noted("{target} has no such simulated resource pressure")
RELIEVED = noted("the resources of {node} were freed; its kubelet keeps reporting pressure for five more minutes")


def members_left(found: QuorumState) -> str:
    """`2 of 3 members run, a quorum needs 2: writes go on`."""
    if found.quorum and not found.has_leader:
        outcome = found.caveat or noted("writes continue after an election")
    elif found.quorum:
        outcome = found.caveat or noted("writes continue")
    elif found.voteless:
        outcome = noted("writes are blocked until more members return with their data")
    elif found.alive >= found.needed:
        outcome = noted("writes are blocked because no majority can communicate")
    else:
        outcome = noted("writes are blocked until more members return")
    run = noted("{alive:d} of {total:d} members running", alive=found.alive, total=found.total)
    needed = noted("a quorum needs {count}", count=found.needed)
    return f"{run}{found.exclusions}, {needed}: {outcome}"
