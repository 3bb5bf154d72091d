"""How long a Pod's spec can put off a restart. Pure."""

import posixpath
import re
from collections.abc import Iterator, Mapping

from core.lib.kube.objects import Obj

PROBE_DELAY_MAX = 360  # seconds for which a check waits for a liveness probe to fail
SLEEP_MIN, FOREVER = 60, 365 * 86400  # seconds; a shorter sleep ends during the check
UNITS = {"": 1, "s": 1, "m": 60, "h": 3600, "d": 86400}
COMMENT = re.compile(r"(?<!\S)#.*")
LOOP = re.compile(r"\b(?:while|until)\b.*?(?:\bdone\b|\Z)", re.DOTALL)
SLEEP = re.compile(r"\bsleep\s+['\"]?([^\s;&|'\")]+)")
DURATION = re.compile(r"(\d+(?:\.\d+)?)([smhd]?)")


def probe_delay(spec: Obj) -> int:
    """Return the longest time, in seconds, until a failing liveness probe restarts a container."""
    return max(map(_container_delay, spec.get("containers", ())), default=0)


def _container_delay(container: Obj) -> int:
    if not (probe := container.get("livenessProbe")):
        return 0
    startup = container.get("startupProbe") or {}
    first = max(probe.get("initialDelaySeconds", 0), startup.get("initialDelaySeconds", 0))
    period = max(probe.get("periodSeconds", 10), probe.get("timeoutSeconds", 1))
    return int(first + period * probe.get("failureThreshold", 3))


def long_delays(spec: Obj, configmaps: Mapping[str, Obj] | None = None) -> Iterator[str]:
    """Yield each delay that outlasts a check, but does end. A sleep in a `while` loop is not one.

    `configmaps` has the data of each ConfigMap in the Pod's namespace, by name.
    """
    if (seconds := probe_delay(spec)) > PROBE_DELAY_MAX:
        yield f"probe {seconds}"
    for container in spec.get("containers", ()):
        command = " ".join([*(container.get("command") or ()), *(container.get("args") or ())])
        words = re.findall(r"[\w.-]+", command)
        files = _mounted_files(spec, container, configmaps or {})
        scripts = [COMMENT.sub("", text) for path, text in files if posixpath.basename(path) in words]
        for script in (command, *scripts):
            yield from (f"sleep {each}" for each in SLEEP.findall(LOOP.sub("", script)) if _is_long(each))


def _mounted_files(spec: Obj, container: Obj, configmaps: Mapping[str, Obj]) -> Iterator[tuple[str, str]]:
    """Yield the path and the text of each file that a container gets from a `configMap` volume."""
    sources = {volume["name"]: volume.get("configMap") for volume in spec.get("volumes") or ()}
    for mount in container.get("volumeMounts") or ():
        source = sources.get(mount["name"]) or {}
        data = configmaps.get(source.get("name", ""), {})
        files = {item["path"]: data.get(item["key"], "") for item in source.get("items") or ()} or data
        if sub_path := mount.get("subPath"):
            yield mount["mountPath"], files.get(sub_path, "")
        else:
            yield from ((posixpath.join(mount["mountPath"], path), text) for path, text in files.items())


def _is_long(duration: str) -> bool:
    if found := DURATION.fullmatch(duration):
        return SLEEP_MIN <= float(found[1]) * UNITS[found[2]] < FOREVER
    return not duration.lower().startswith("inf")
