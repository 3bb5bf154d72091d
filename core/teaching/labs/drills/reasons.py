"""Says in one sentence why a goal is not met. Its output and its expression are written for the check, not for a reader."""

import re
from collections.abc import Callable, Iterator

from core.lib.kube.events import failed_creation
from core.lib.kube.objects import Obj, condition, is_deleting, key_of
from core.lib.kube.pods import is_finished, is_ready
from core.lib.kube.podsummary import summary
from core.lib.language import noted
from core.teaching.labs.mismatch import Mismatch

ListObjects = Callable[[str], list[Obj]]
"""Returns the objects of a resource in the exercise's namespace."""

OUTPUT_MAX, QUOTE_MAX = 8000, 700  # characters
API_ERROR = noted("The API server answered: {verbatim}")
REQUEST_ERROR = noted("A request of the check failed: {verbatim}")
NO_FILE = noted("The check cannot find the file {name}.")
NO_OBJECT = noted("The check cannot find {name}.")
NO_PODS = noted("The {kind} {name} cannot create Pods: {verbatim}")
POD_STATUS = noted("The Pod {name} has the status {verbatim}.")
MISSING_FILE = re.compile(
    r"^(?!ls:|rm:|stat:)"  # a goal runs these to confirm that a file is gone
    r""".*? ['"`]?([^\s'"`:(]+)['"]?(?: for reading)?(?:: | \()[Nn]o such file""",
    re.MULTILINE,
)
ERRORS = (
    (
        re.compile(r'(?:Error from server[^:\n]*|error: failed to create \w+): (?:error when \w+ "\w+": )?(.+)'),
        API_ERROR,
    ),
    (re.compile(r"^(?:error: )?(The \w+ \S+ is invalid: .+|the server doesn't have .+)", re.MULTILINE), API_ERROR),
    (re.compile(r"((?:curl: \(\d+\)|wget:) [^;\n]+)"), REQUEST_ERROR),
    (MISSING_FILE, NO_FILE),
    (re.compile(r'error: the path "([^"\n]+)" does not exist'), NO_FILE),
)
NO_READY_POD = re.compile(
    r"timed out waiting for the condition|progress deadline|container not found|does not have a host assigned"
    r"|is waiting to start|no matching resources found"
)
PLAIN_FIELD = re.compile(r"(\w+/\S+ |traffic)[^\s(]+")
IDENTITY = re.compile(r'\.metadata\.(name|namespace) "([^"]+)"')


def readable(mismatch: Mismatch) -> Mismatch | str | None:
    """Keep the comparison of one field with a value, and name a missing object. Drop any other part of an expression."""
    identity = dict(IDENTITY.findall(mismatch.expected))
    if mismatch.subject.isidentifier() and "name" in identity:
        flag = f" -n {identity['namespace']}" if "namespace" in identity else ""
        return NO_OBJECT.format(name=f"{mismatch.subject}/{identity['name']}{flag}")
    is_value = not mismatch.expected.startswith((".", "~"))
    return mismatch if is_value and PLAIN_FIELD.fullmatch(mismatch.subject) else None


def error_in(output: str) -> str | None:
    """Return a sentence for an error of the API server, of a request or of a missing file, if the output has one."""
    for pattern, sentence in ERRORS:
        if found := pattern.search(output[-OUTPUT_MAX:]):
            return sentence.format(verbatim=_quote(found[1]), name=_quote(found[1]))
    return None


def why_no_pod(output: str, commands: str, objects: ListObjects) -> str | None:
    """If the commands have waited for a Pod in vain, return what keeps the workload that they name from running."""
    if not NO_READY_POD.search(output):
        return None
    words = set(re.findall(r"[\w.-]+", commands))
    named = (text for name, text in _obstacles(objects) if any(f"{name}-".startswith(f"{word}-") for word in words))
    return next(named, None)


def _obstacles(objects: ListObjects) -> Iterator[tuple[str, str]]:
    """Yield the name of each object that has a problem, with its sentence."""
    for obj in objects("deployments.apps"):
        if failure := condition(obj, "ReplicaFailure"):
            name = key_of(obj).name
            yield name, NO_PODS.format(kind=obj["kind"], name=name, verbatim=_quote(failure.get("message", "")))
    for pod in objects("pods"):
        if not (is_ready(pod) or is_finished(pod) or is_deleting(pod)):
            name, state = key_of(pod).name, summary(pod)
            yield name, POD_STATUS.format(name=name, verbatim=f"{state.word} (READY {state.ready}/{state.total})")
    for resource in ("statefulsets.apps", "daemonsets.apps", "jobs.batch"):  # they have no condition for a rejected Pod
        for obj in objects(resource):
            if message := failed_creation(objects("events"), obj):
                name = key_of(obj).name
                yield name, NO_PODS.format(kind=obj["kind"], name=name, verbatim=_quote(message))


def _quote(text: str) -> str:
    printable = "".join(filter(str.isprintable, text[:QUOTE_MAX])).strip()
    return f"{printable} …" if len(text) > QUOTE_MAX else printable
