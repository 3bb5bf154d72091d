"""Reads a seccomp profile, and finds the simulated system calls that it blocks. Reference: the OCI runtime specification."""

from collections.abc import Mapping, Sequence
from functools import lru_cache

import orjson

from core.lib.kube.objects import Obj
from core.linux.kernel.confinement import FILTERED_CALLS, KILL
from core.linux.kernel.errors import MESSAGES, Errno

RUNTIME_DEFAULT = "RuntimeDefault"  # blocks nothing that a simulated program does
SIZE_MAX = 32 << 10
ALLOWING = ("SCMP_ACT_ALLOW", "SCMP_ACT_LOG")
FAILING = ("SCMP_ACT_ERRNO", "SCMP_ACT_TRACE", "SCMP_ACT_NOTIFY")
KILLING = ("SCMP_ACT_KILL", "SCMP_ACT_KILL_PROCESS", "SCMP_ACT_KILL_THREAD", "SCMP_ACT_TRAP")
NEEDED_TO_START = ("execve", "openat", "write")
PREREQUISITES = {"connect": ("socket",), "listen": ("socket", "bind")}
NOTICE = "the simulator applies a seccomp profile only to common file, network and signal calls, and logs none"


def parse(text: str) -> Obj:
    """Return a profile whose fields have the right types. Raises ValueError."""
    if len(text) > SIZE_MAX:
        raise ValueError(f"cluster-viz: a profile can have {SIZE_MAX >> 10} KiB")
    profile = orjson.loads(text)
    rules = (profile.get("syscalls") or []) if isinstance(profile, dict) else None
    if not isinstance(rules, list) or not all(
        isinstance(rule, dict) and isinstance(rule.get("names", []), list) for rule in rules
    ):
        raise ValueError("json: cannot unmarshal the profile into Go value of type specs.LinuxSeccomp")
    for action in (profile.get("defaultAction", ""), *(rule.get("action", "") for rule in rules)):
        if action not in (*ALLOWING, *FAILING, *KILLING):
            raise ValueError(f"string {action!r:.60} is not a valid action for seccomp")
    return dict(profile)


@lru_cache(maxsize=32)
def blocked_calls(text: str) -> Mapping[str, int]:
    """Return the error number of each blocked call in FILTERED_CALLS and NEEDED_TO_START."""
    if text in ("", RUNTIME_DEFAULT):
        return {}
    profile = parse(text)
    errors = {call: _error(profile, [call]) for call in NEEDED_TO_START}
    for call, variants in FILTERED_CALLS.items():
        steps = [*([name] for name in PREREQUISITES.get(call, ())), variants]
        errors[call] = next(filter(None, (_error(profile, step) for step in steps)), 0)
    return {call: error for call, error in errors.items() if error}


def start_error(blocked: Mapping[str, int]) -> str:
    """Return why runc cannot start a process under a profile, or an empty string."""
    return next((f"{call}: operation not permitted" for call in NEEDED_TO_START if call in blocked), "")


def _error(profile: Obj, variants: Sequence[str]) -> int:
    """Return 0 if the call is allowed. A rule that blocks only some arguments does not apply."""
    rules = [rule for rule in profile.get("syscalls") or () if any(name in variants for name in rule.get("names", ()))]
    for rule in rules:
        if rule["action"] not in ALLOWING and not rule.get("args"):
            return _result(rule["action"], rule.get("errnoRet"))
    if any(rule["action"] in ALLOWING for rule in rules):
        return 0
    return _result(profile["defaultAction"], profile.get("defaultErrnoRet"))


def _result(action: str, number: object) -> int:
    if action in FAILING:
        return number if isinstance(number, int) and number in MESSAGES else Errno.EPERM
    return KILL if action in KILLING else 0
