"""journalctl, which prints the logs of the kubelet and containerd."""

import re
from math import inf

from core.linux.kernel.calls import System
from core.linux.programs.options import Options, fail, parse
from core.linux.programs.patterns import PatternError, compile_pattern
from core.linux.programs.times import GNU_DATES, parse_time

LONG = {"unit": "u:", "follow": "f", "lines": "n:", "since": "S:", "until": "U:", "reverse": "r", "grep": "g:"}
LONG |= {"output": "o:", "pager-end": "e", "catalog": "x", "full": "l", "no-pager": "no-pager", "quiet": "q"}
FOLLOW_SECONDS = 1.0
FOLLOWED_LINES, END_LINES = 10, 1000  # that `-f` and `-e` start with
AGE = re.compile(r"-?(\d{1,9}) ?(s|m|h|d)(?: ago)?")
SECONDS = {"s": 1, "m": 60, "h": 3600, "d": 86400}


def main(system: System) -> int:
    """Print lines, oldest first. There is no pager, no line is cut, and no message has an explanation for `-x`."""
    options = parse(system, "u:fn:S:U:rg:o:exlq", LONG)
    if options.operands or options.get("o", "short") not in ("short", "cat"):
        system.not_simulated(f"journalctl {' '.join(options.operands) or '-o ' + options.get('o')}")
    units = [name.removesuffix(".service") for name in options.all("u")]
    since, until, most = _time(system, options, "S", 0.0), _time(system, options, "U", inf), _count(system, options)
    for state in system.loop(since=since, seen=0, is_first=True):
        lines = system.host_call("systemd/journal", units=units, since=state["since"])
        texts = _matching(system, options, [text for at, text in lines[state["seen"] :] if at <= until])
        if state["is_first"]:
            texts = texts[max(len(texts) - most, 0) :] if most is not None else texts
            if not texts and "q" not in options and "f" not in options:
                system.print("-- No entries --")
        system.write("".join(f"{text}\n" for text in (reversed(texts) if "r" in options else texts)))
        if "f" not in options:
            return int("g" in options and not texts)
        if lines:
            state["since"], state["seen"] = lines[-1][0], sum(at == lines[-1][0] for at, _ in lines)
        state["is_first"] = False
        system.sleep(FOLLOW_SECONDS)
    return 0


def _matching(system: System, options: Options, lines: list[str]) -> list[str]:
    if "g" in options:
        try:
            pattern = compile_pattern(system, options.get("g"), ignore_case=options.get("g").islower())
        except PatternError as error:
            fail(system, f'Bad pattern "{options.get("g")}": {error}')
        lines = [line for line in lines if pattern.search(line.partition("]: ")[2])]
    return [line.partition("]: ")[2] for line in lines] if options.get("o") == "cat" else lines


def _count(system: System, options: Options) -> int | None:
    if "n" not in options:
        return FOLLOWED_LINES if "f" in options else END_LINES if "e" in options else None
    if (text := options.get("n")) != "all" and not re.fullmatch(r"[0-9]{1,9}", text):
        fail(system, f"Failed to parse --lines='{text}'")
    return None if text == "all" else int(text)


def _time(system: System, options: Options, name: str, default: float) -> float:
    if name not in options:
        return default
    text, now = options.get(name), system.time()
    if age := AGE.fullmatch(text):
        return now - int(age[1]) * SECONDS[age[2]]
    if text in ("today", "yesterday"):
        return now - now % SECONDS["d"] - SECONDS["d"] * (text == "yesterday")
    if (moment := parse_time(text, now, GNU_DATES)) is None:
        fail(system, f"Failed to parse timestamp: {text}")
    return moment
