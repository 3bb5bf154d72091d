"""load-image, the node's side of `kind load` and `minikube image load`. A real node gets an archive instead."""

from core.linux.kernel.calls import System


def main(system: System) -> None:
    """Copy images from the workstation, given their full names."""
    for name in system.argv[1:]:
        system.host_call("cri/load", image=name)
