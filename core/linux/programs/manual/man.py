"""man, which shows a program's help in place of its manual page."""

from core.linux.kernel.calls import System
from core.linux.programs.manual import WITHOUT_HELP, help_text
from core.linux.programs.options import parse

NO_ENTRY = 16  # the exit status
BUILTINS = (*WITHOUT_HELP, "kill", "printf", "pwd")
ONLY_HELP = "cluster-viz: manual pages are not installed; this is the program's help"


def main(system: System) -> int:
    """Accept `man grep`, `man 1 grep`, `man kubectl get` and `man kubectl-get`."""
    words = [word for word in parse(system, "").operands if not word.isdecimal()]
    if not words:
        system.print("What manual page do you want?", 2)
        return 1
    name = words[0]
    command = (
        [*name.split("-", 1), *words[1:]] if name.startswith(("kubectl", "kubeadm", "helm", "openssl")) else [name]
    )
    if "/" in name or not system.which(command[0]):
        system.print(f"No manual entry for {name}", 2)
        return NO_ENTRY
    system.print(ONLY_HELP, 2)
    if name in BUILTINS:
        system.write(help_text(name))
        return 0
    system.exec([*command, "--help"])
