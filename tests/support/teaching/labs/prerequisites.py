"""Derives what a solution uses and what a lesson shows, from their text. It does not read the subjects of `topics.yaml`.

Both are sets of kinds, cluster tools with their subcommands, kubectl verbs, query options, and the fields of TYPES.
General shell tools are left out: you can always use an editor or copy a value instead.
"""

import re
from collections.abc import Iterable, Iterator

from core.lib.kube.definitions import definitions
from core.lib.kube.resources import TABLE
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.scripts.script import Script
from core.terminal.kubectl.cli.allowlist import VERBS

KINDS = {name: row.kind for row in TABLE for name in (row.singular, row.plural, *row.short_names)}
TYPES = (
    *("core.v1.PodSpec", "core.v1.Container", "core.v1.Volume", "core.v1.VolumeMount", "core.v1.EnvVarSource"),
    *("core.v1.ServiceSpec", "core.v1.PersistentVolumeSpec", "core.v1.PersistentVolumeClaimSpec"),
    *("apps.v1.DeploymentSpec", "batch.v1.JobSpec", "batch.v1.CronJobSpec", "storage.v1.StorageClass"),
    *("networking.v1.NetworkPolicySpec", "autoscaling.v2.HorizontalPodAutoscalerSpec", "core.v1.SecurityContext"),
)
ENVELOPE = {"apiVersion", "kind", "metadata", "name", "template"}  # kubectl generates these
FIELDS = {name for each in TYPES for name in definitions()[f"io.k8s.api.{each}"]["properties"]} - ENVELOPE
CREATED = {"run": "Pod", "expose": "Service", "autoscale": "HorizontalPodAutoscaler"}
SAME_VERB = dict.fromkeys(("patch", "replace", "set", "label", "annotate"), "edit") | {"create": "apply", "wait": "get"}
"""Verbs whose result you can also get with another one."""
OPTIONS = {
    "--namespace": r" (-n|--namespace)\b",
    "--all-namespaces": r" (-A|--all-namespaces)\b",
    "--selector": r" -l\b",
    "--previous": r" logs .*(-p|--previous)\b",
    "--sort-by": r" --sort-by\b",
    "--kustomize": r" -k\b",
    "jsonpath": r"\bjsonpath=",
    "custom-columns": r"\bcustom-columns=",
}
TOOL = re.compile(
    r"(?<![\w/.=-])((?:helm|docker) [a-z]+|kubeadm (?:upgrade|token|join|certs|init|reset)"
    r"|ssh|openssl|etcdctl|etcdutl|crictl|systemctl|journalctl|apt-get|apt-mark)(?![\w/.-])"
)
CODE = re.compile(r"```\w*\n(.*?)```|`([^`]+)`", re.DOTALL)


def used_by(script: Script) -> set[str]:
    """Return what a solution uses."""
    return _features(line for each in script.commands for line in (each.command, *each.given))


def shown_by(lab: Lab) -> set[str]:
    """Return what the steps of a lab show as code. Hints do not count, because a learner may never open them."""
    code = [block or span for step in lab.steps for block, span in CODE.findall(step.text)]
    code += [getattr(step, "manifest", "") or "" for step in lab.steps]
    return _features(code) | ({*FIELDS, *KINDS.values()} & set(code))


def _features(texts: Iterable[str]) -> set[str]:
    text = "\n".join(texts).replace("\\\n", " ")
    kinds = re.findall(r"^kind: (\w+)", text, re.MULTILINE)
    defined = re.findall(r"names:\s+\{?kind: (\w+)", text)  # by a CustomResourceDefinition of the solution itself
    fields = FIELDS.intersection(re.findall(r"(?<![\w/-])(\w+)\"?:", text))
    commands = [each for command in re.findall(r"\bkubectl( [^|;&\n$]+)", text) for each in _of_kubectl(command)]
    return {*kinds, *fields, *commands, *TOOL.findall(text)} - set(defined)


def _of_kubectl(command: str) -> Iterator[str]:
    command = command.partition(" -- ")[0]
    yield from (name for name, pattern in OPTIONS.items() if re.search(pattern, command))
    words = re.sub(r" -n \S+", "", command).split()
    verb = next((word for word in words if word in VERBS), "")
    if not verb:
        return
    yield f"kubectl {SAME_VERB.get(verb, verb)}"
    if verb in CREATED:
        yield CREATED[verb]
    target = "".join(words[words.index(verb) + 1 :][:1]).partition("/")[0]
    yield from (KINDS[name] for name in target.split(",") if name in KINDS)
    if verb == "rollout":
        yield f"kubectl rollout {target}"
