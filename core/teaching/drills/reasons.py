"""Says in one sentence why a goal is not met. Its output and its expression are written for the check, not for a reader."""

import re
from collections.abc import Iterator

from core.lib.kube.events import failed_creation
from core.lib.kube.objects import key_of
from core.lib.language import noted
from core.teaching.goals.observations import NO_PODS, ListObjects, is_unready, pod_status, quote, workload_problem

OUTPUT_MAX = 8000  # characters
RESPONSE = noted("A request to {name} got this response: {verbatim}")
EMPTY_RESPONSE = noted("A request to {name} got an empty response.")
API_ERROR = noted("The API server answered: {verbatim}")
REQUEST_ERROR = noted("A request of the check failed: {verbatim}")
NO_FILE = noted("The check cannot find the file {name}.")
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


def wrong_response(url: str, response: str) -> str:
    """Return a sentence for a request that has succeeded with the wrong content."""
    return (RESPONSE if response else EMPTY_RESPONSE).format(name=url, verbatim=response)


def error_in(output: str) -> str | None:
    """Return a sentence for an error of the API server, of a request or of a missing file, if the output has one."""
    for pattern, sentence in ERRORS:
        if found := pattern.search(output[-OUTPUT_MAX:]):
            return sentence.format(verbatim=quote(found[1]), name=quote(found[1]))
    return None


def why_no_pod(output: str, commands: str, objects: ListObjects) -> str | None:
    """If the commands have waited for a Pod in vain, return what keeps the workload that they name from running."""
    if not NO_READY_POD.search(output):
        return None
    words = set(re.findall(r"[\w.-]+", commands))
    named = (text for name, text in _obstacles(objects) if any(f"{name}-".startswith(f"{word}-") for word in words))
    return next(named, None)


def why_not_rolled_out(commands: str, objects: ListObjects) -> str | None:
    """Return the problem of a Deployment in which the commands have run. They may have reached one of its old Pods."""
    names = re.findall(r"\bdeploy(?:ment)?/([\w.-]+)", commands)
    named = (obj for obj in objects("deployments.apps") if key_of(obj).name in names)
    return next(filter(None, (workload_problem(obj, objects) for obj in named)), None)


def _obstacles(objects: ListObjects) -> Iterator[tuple[str, str]]:
    """Yield the name of each object that has a problem, with its sentence."""
    for obj in objects("deployments.apps"):
        if problem := workload_problem(obj, objects):
            yield key_of(obj).name, problem
    for pod in filter(is_unready, objects("pods")):
        yield key_of(pod).name, pod_status(pod)
    for resource in ("statefulsets.apps", "daemonsets.apps", "jobs.batch"):  # they have no condition for a rejected Pod
        for obj in objects(resource):
            if message := failed_creation(objects("events"), obj):
                name = key_of(obj).name
                yield name, NO_PODS.format(kind=obj["kind"], name=name, verbatim=quote(message))
