"""The signals that `lifecycle.stopSignal` can name, with their numbers on Linux."""

STANDARD = (
    *(
        "HUP",
        "INT",
        "QUIT",
        "ILL",
        "TRAP",
        "ABRT",
        "BUS",
        "FPE",
        "KILL",
        "USR1",
        "SEGV",
        "USR2",
        "PIPE",
        "ALRM",
        "TERM",
    ),
    *("STKFLT", "CHLD", "CONT", "STOP", "TSTP", "TTIN", "TTOU", "URG", "XCPU", "XFSZ", "VTALRM", "PROF", "WINCH", "IO"),
    *("PWR", "SYS"),
)
RTMIN, RTMAX = 34, 64
NUMBERS = {
    **{name: number for number, name in enumerate(STANDARD, 1)},
    "IOT": 6,
    "CLD": 17,
    "POLL": 29,
    "RTMIN": RTMIN,
    "RTMAX": RTMAX,
    **{f"RTMIN+{offset}": RTMIN + offset for offset in range(1, 16)},
    **{f"RTMAX-{offset}": RTMAX - offset for offset in range(1, 15)},
}


def signal_named(name: str) -> int:
    """Return the number of a signal such as `SIGQUIT`, or 0."""
    return NUMBERS.get(name.removeprefix("SIG"), 0)
