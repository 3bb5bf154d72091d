"""Says how far a command goes that beginners expect to do more. Pure.

Each sentence is true whether or not the command has succeeded, and also if the command is one part of a solution.
"""

import re
from typing import NamedTuple

from core.lib.language import noted


class Limit(NamedTuple):
    """`command` is searched in the command line. `text` matters only to a goal whose source matches `goal`."""

    command: str
    text: str
    goal: str = ""


LIMITS = (
    Limit(
        r"\bkubeadm upgrade plan\b",
        noted("kubeadm upgrade plan only lists the possible upgrades, and changes nothing."),
    ),
    Limit(
        r"\bkubeadm upgrade (apply|node)\b",
        noted("kubeadm upgrade does not replace the kubelet, which has its own package."),
        r"kubeletVersion",
    ),
    Limit(
        r"\bkubeadm token create\b(?!.*\bjoin )",
        noted("A token only allows a machine to join. Creating one adds no node."),
    ),
    Limit(r"\bkubeadm certs renew (?!all\b)", noted("kubeadm certs renew renews only the certificate that you name.")),
    Limit(
        r"\bapt(-get)? install\b(?!.*\b(systemctl|upgrade)\b)",
        noted("Installing a package only replaces files on that machine. Running components keep their version."),
    ),
    Limit(
        r"\bsystemctl enable\b(?!.*(--now|start|join))",
        noted("systemctl enable only makes a unit start at the next boot. It does not start the unit now."),
    ),
    Limit(
        r"^(?!.*\benable\b).*\bsystemctl (re)?start\b",
        noted("systemctl start and restart do not decide whether a unit starts at the next boot."),
        r"is-enabled",
    ),
    Limit(
        r"\bcrictl (stop|rm)\b",
        noted("crictl only stops a container. The kubelet restarts it as its Pod specifies."),
        r"parts|!objects|delet",
    ),
    Limit(
        r"\betcd(ctl|utl) .*snapshot restore\b",
        noted("A restore only writes a new data directory. It does not change the one that etcd uses."),
    ),
    Limit(
        r"^(?!.*snapshot save).*(\bsnapshot status\b|\bkubectl get .*(-o|--output)[ =]?(yaml|json)\b)",
        noted(
            "That command does not ask etcd for a snapshot. "
            "A snapshot is a copy of etcd's database, not an export from kubectl."
        ),
        r"snapshot save",
    ),
    Limit(
        r"^(kubectl|k) (.* )?(run|exec) .* -- .*\b(curl|wget|nc) (.*[ /])?(localhost|127\.0\.0\.1)\b",
        noted("In a Pod, localhost is that Pod itself. A request to that address does not go through a Service."),
        r"kind == .traffic",
    ),
    Limit(
        r"^(docker|podman) (image )?(build|tag)\b",
        noted("That command changes only the images on the workstation. The nodes pull theirs from a registry."),
        r"\bpods\b|deployments",
    ),
)


def limit_of(command: str, goal: str) -> str:
    """Return a `noted` sentence, or "". `goal` is the goal's expression or command."""
    return next((each.text for each in LIMITS if re.search(each.command, command) and re.search(each.goal, goal)), "")
