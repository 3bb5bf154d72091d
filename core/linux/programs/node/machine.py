"""The node's first process, and the commands that stop the node."""

from core.linux.kernel.calls import System
from core.linux.programs.options import parse


def init(system: System) -> int:
    """Stand for systemd. The node's other processes end with this one."""
    if system.pid != 1:
        system.error("Must be run as PID 1.")
        return 1
    system.sleep(None)
    return 0


def power(system: System) -> int:
    """reboot, poweroff, halt and shutdown. Only a fault button can power a node on again."""
    is_shutdown = system.name == "shutdown"
    options = parse(system, "rhP" if is_shutdown else "f", {"reboot": "r"} if is_shutdown else {"force": "f"})
    if options.operands not in ((["now"], ["+0"]) if is_shutdown else ([], ["now"])):
        system.not_simulated(f"{system.name} at another time than now")
    stop_machine(system, reboot=system.name == "reboot" or "r" in options)
    return 0


def stop_machine(system: System, *, reboot: bool) -> None:
    """Power the node off, and wait for the end."""
    system.host_call("machine/power", reboot=reboot)
    system.sleep(None)
