"""python, perl, node and other interpreters. They run no code, except for two one-liners that tutorials use."""

import re
from decimal import Decimal, localcontext

from core.linux.kernel.calls import System
from core.linux.kernel.calls.processes import EXEC
from core.linux.programs.languages import suggest_description
from core.linux.programs.servers import OWN_BINARY

PI = re.compile(r"perl -Mbignum=bpi -w?(l?)w?e print bpi\(([1-9][0-9]{0,8})\);?")
DIGITS_MAX = 5_000
CODE_OPTIONS = frozenset({"-c", "-e", "-E", "-p", "-r", "--eval", "--print", "-"})
INTERACTIVE: tuple[list[str], ...] = ([], ["-de0"], ["-a"], ["-i"])


def main(system: System) -> int:
    """End at once without input, as an interactive interpreter does. Refuse any code."""
    arguments = list(system.argv[1:])
    if found := PI.fullmatch(" ".join([system.name, *arguments])):
        return _print_pi(system, int(found[2]), "\n" * len(found[1]))
    if system.name.startswith("python") and "http.server" in arguments[:3]:
        system.exec(system.argv, program="python/http.server")
    if arguments in INTERACTIVE:
        if not system.read():
            return 0
    elif _starts_own_application(system, arguments):
        system.exec(system.argv, program=OWN_BINARY)
    suggest_description(system)
    system.not_simulated(f"running code in {system.name}")


def _starts_own_application(system: System, arguments: list[str]) -> bool:
    """In an image outside the catalog, a script or module that the Pod does not supply is the image's own."""
    if system.spec.application.get("known") or system.origin == EXEC:
        return False
    operands = [word for word in arguments[:32] if not word.startswith("-")]
    return not (
        CODE_OPTIONS.intersection(arguments[:2]) or any(system.kind_of(word) == "file" for word in operands[:1])
    )


def _print_pi(system: System, digits: int, end: str) -> int:
    """Perl's pure Math::BigFloat takes about five seconds of CPU time for 2,000 digits, and grows with the square."""
    if digits > DIGITS_MAX:
        system.not_simulated(f"computing more than {DIGITS_MAX} digits of pi")
    system.use(cpu_millis=1000, memory_mib=system.spec.application.get("memory", 12))
    system.sleep(5 * (digits / 2000) ** 2 * 1000 / min(system.spec.cpu_limit or 1000, 1000))
    system.work(digits * digits // 4_000)
    system.write(system.once(lambda: _pi(digits), "pi") + end)
    return 0


def _pi(digits: int) -> str:
    """Return pi rounded to `digits` digits, by the Gauss-Legendre algorithm."""
    with localcontext() as context:
        context.prec = digits + 20
        mean, root, rest = Decimal(1), 1 / Decimal(2).sqrt(), Decimal("0.25")
        for step in range(digits.bit_length() + 1):
            mean, root, before = (mean + root) / 2, (mean * root).sqrt(), mean
            rest -= 2**step * (before - mean) ** 2
        value = (mean + root) ** 2 / (4 * rest)
        context.prec = digits
        return str(+value)
