"""Checks one command against the programs of the workstation and the nodes, and against their own parsers."""

import re
from collections.abc import Callable, Iterator, Sequence
from functools import cache, partial

from django.conf import settings

from core.kubernetes.runtime.layers import base_layer, release_of
from core.lib.language import marked, tr
from core.linux.kernel.inodes import EXECUTABLE
from core.linux.programs import registry
from core.linux.programs.clients.urls import Url
from core.linux.programs.languages import is_language_tool
from core.linux.programs.shell.builtins.table import TABLE
from core.linux.programs.shell.flavors import names
from core.teaching.kit_check import aliases, remotes
from core.teaching.kit_check.builds import check_docker
from core.teaching.kit_check.containers import Container
from core.teaching.kit_check.course import Course
from core.teaching.kit_check.findings import COMMAND, NAME, Effect, Problem
from core.teaching.kit_check.images import check_image
from core.teaching.kit_check.manifests import PUBLIC_HOST
from core.teaching.kit_check.refusals import NO_PROGRAM, check_refusals, is_container_program
from core.terminal.kits.addresses import WEB
from core.terminal.kubectl.cli.allowlist import CLUSTER_FLAGS, USER_FLAGS
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize.loading import REMOTE
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.main import LOCAL
from core.terminal.kubectl.cli.verbs.executing import NO_DASHES
from core.terminal.kubectl.cli.verbs.table import check_supported
from core.terminal.kubectl.errors import FlagRefused
from core.terminal.kubectl.helm.main import parse_helm
from core.terminal.kubectl.helm.references import OCI
from core.terminal.kubectl.helm.repositories import constraint_of
from core.terminal.workstation.cluster_tools import is_supported
from core.terminal.workstation.docker.errors import DockerError
from core.terminal.workstation.git.main import GIT
from core.terminal.workstation.home import HomeDirectory
from core.terminal.workstation.image import spec_of
from core.terminal.workstation.minikube import addons, arguments
from core.terminal.workstation.minikube.main import ALREADY_RUNNING, NOT_SIMULATED, SUBCOMMANDS
from core.terminal.workstation.programs import PROGRAMS, is_simulated

PROGRAM_NAME = re.compile(r"[a-z][a-z0-9_-]+")
CONTEXT_NAME = re.compile(r"[a-z][\w.:/-]*")  # not USER@CLUSTER, which can be the terminal's own
BRACES = re.compile(r"(?<!\$)\{([^{},]*+(?:,[^{},]*+){1,20})\}")
COMMON_TOOLS = names(
    "ansible argocd aws az brew calicoctl cfssl choco cilium dnf docker-compose doctl eksctl flux gcloud istioctl k3s k9s "
    "kops kube-bench kubeseal kubesec kustomize linkerd microk8s mvn mysql npm oc pip pip3 psql python python3 skaffold "
    "stern terraform trivy vagrant velero yum"
)
"""A line that starts with one of these is a command, even in a block that could be output."""
NOT_PROGRAMS = names(
    "add after also and before but change check configured create created delete deleted edit here it modify next "
    "note now or output remove replace run save see the this to update use verify we when where with you"
)
"""These start a remark or a line of output in a block of commands."""
DESKTOP_PROGRAMS = names("brew choco code open snap winget xdg-open")
"""They open or install something on the learner's computer. A missing program has a finding where it runs."""
CLUSTER_LIFECYCLE = names("config delete profile stop")
"""Subcommands of minikube that a learner can leave out."""

NO_CONTEXT = marked("the kubeconfig has no context of this name, and the course does not create it")


def check_command(course: Course, words: tuple[str, ...], is_certain: bool, in_container: bool) -> list[Problem]:
    """Return the problems of a command, and of the URLs and images that it names."""
    name, *args = words
    if in_container and name in course.described_programs:
        return []
    if name not in simulated_programs() and not (in_container and is_container_program(name.rstrip("0123456789."))):
        is_command = (is_certain and PROGRAM_NAME.fullmatch(name)) or (name in COMMON_TOOLS and args)
        effect = Effect.NONE if name in DESKTOP_PROGRAMS else Effect.ALWAYS
        is_missing = is_command and name not in course.commands and name not in NOT_PROGRAMS
        return [Problem(COMMAND, name, tr(NO_PROGRAM), effect=effect)] if is_missing else []
    if name not in CHECKS:
        return check_refusals(words)
    if not args or not re.match("[a-z-]", args[0]) or args[0] == "help":
        return []
    problems: list[Problem] = []
    try:
        problems.extend(CHECKS[name](course, args))
    except (Refused, Failed, DockerError) as error:
        problems.append(_refusal(name, str(error), fails_on_kubernetes=isinstance(error, FlagRefused)))
    return problems


def _refusal(program: str, error: str, *, fails_on_kubernetes: bool) -> Problem:
    message = error.removeprefix("error: ").removeprefix("cluster-viz: ").partition("\n")[0]
    return Problem(COMMAND, program, message, fails_on_kubernetes=fails_on_kubernetes)


@cache
def simulated_programs() -> frozenset[str]:
    """Return the commands that work on the workstation or on a node. A course does not state where it runs each."""
    layers = (*spec_of(HomeDirectory(0).mount(), (), ()).layers, base_layer("node", release_of("node", ())))
    found = {*TABLE, *filter(is_simulated, PROGRAMS)}
    for path, inode in (item for layer in layers for item in layer.tree.items()):
        target = registry.PROGRAMS.get(inode.data.removeprefix(EXECUTABLE).strip())
        if target and ".unavailable:" not in target:
            found.add(path.rpartition("/")[2])
    return frozenset(name for name in found if not is_language_tool(name))


def _kubectl(course: Course, args: Sequence[str]) -> Iterator[Problem]:
    command = parse_command(args)
    for url in filter(WEB.match, command.listed("filename")):
        if url not in course.url_problems:
            course.url_problems[url] = list(remotes.check_file(course.kit, url))
        yield from course.url_problems[url]
    for url in filter(REMOTE.match, command.names if command.verb == "kustomize" else command.listed("kustomize")):
        yield from remotes.check_kustomization(course.kit, url)
    assignments = command.names if (command.verb, *command.names[:1]) == ("set", "image") else ()
    ports = tuple(int(port) for port in command.listed("port") if re.fullmatch("[0-9]{1,5}", port))
    for image in (*command.listed("image"), *(each.partition("=")[2] for each in assignments)):
        yield from check_image(course, image, Container(ports, command.rest))
    yield from aliases.check_names(course, command)
    if not command.value("kubeconfig"):
        selects_context = command.verb == "config" and command.names[:1] in (("use-context",), ("use",))
        yield from _check_contexts(course, command.names[1:] if selects_context else command.listed("context"))
    if command.verb == "exec" and len(command.names) > 1 and not command.rest:
        yield _refusal("kubectl", NO_DASHES, fails_on_kubernetes=True)
    elif not (settings.KUBECTL or command.verb in ("", *LOCAL) or command.has("help")):
        check_supported(command.with_flags(dict.fromkeys((*RESOLVED_FLAGS, *CLUSTER_FLAGS, *USER_FLAGS), ())))


def _helm(course: Course, args: Sequence[str]) -> Iterator[Problem]:
    command = parse_helm(args)
    if not command.value("kubeconfig"):
        yield from _check_contexts(course, command.listed("kube-context"))
    for url in filter(WEB.match, command.listed("values")):
        yield from remotes.check_file(course.kit, url)
    reference = "".join(command.names[-1:])
    prefix, _, tagged = reference.rpartition("/")
    name, _, tag = tagged.partition(":")
    if WEB.match(reference):
        yield from (remotes.check_chart if command.verb == "repo" else remotes.check_file)(course.kit, reference)
    elif url := command.value("repo") or (prefix if prefix.startswith(OCI) else course.repositories.get(prefix, "")):
        yield from remotes.check_chart(course.kit, url, name, tag or constraint_of(command))


def _check_contexts(course: Course, contexts: Sequence[str]) -> Iterator[Problem]:
    for name in contexts:
        if CONTEXT_NAME.fullmatch(name) and name not in course.contexts:
            yield Problem(NAME, name, tr(NO_CONTEXT))


def _git(course: Course, args: Sequence[str]) -> Iterator[Problem]:
    command = GIT.parse(args)
    if command.verb == "clone" and command.names:
        yield from remotes.check_remote(course.kit, command.names[0], command.value("branch"))


def _minikube(course: Course, args: Sequence[str]) -> Iterator[Problem]:
    match args[2:] if list(args[:2]) == ["-p", "minikube"] else args:
        case ["addons", "enable" | "disable", name, *_] if name not in addons.ADDONS and "$" not in name:
            yield Problem(COMMAND, "minikube", tr(addons.UNKNOWN, name=name, names=", ".join(addons.ADDONS)))
        case ["node", action, *_] if action != "list":
            yield Problem(COMMAND, "minikube", tr(NOT_SIMULATED, name=f"node {action}"))
        case ["--help" | "-h"] | [_, "--help" | "-h"]:
            return
        case [name, *words] if name in arguments.FLAGS:
            arguments.parse(name, words)
        case [name, *_] if name not in SUBCOMMANDS:
            effect = Effect.NONE if name in CLUSTER_LIFECYCLE else Effect.ALWAYS
            yield Problem(COMMAND, "minikube", tr(NOT_SIMULATED, name=name), effect=effect)


def _cluster_tool(name: str, course: Course, args: Sequence[str]) -> Iterator[Problem]:
    if not is_supported(name, args):
        yield Problem(COMMAND, name, tr(ALREADY_RUNNING), effect=Effect.NONE)


def _ssh(course: Course, args: Sequence[str]) -> Iterator[Problem]:
    return aliases.check_node(course, args[0].rpartition("@")[2])


def _download(course: Course, args: Sequence[str]) -> Iterator[Problem]:
    """Most requests of a course go to its own Services and Ingresses."""
    for word in (each for arg in args for each in _alternatives(arg)) if "--resolve" not in args else ():
        url = Url.parse(word)
        if url.host in ("localhost", "127.0.0.1"):
            yield from aliases.check_host_port(course, url.port)
        is_public = PUBLIC_HOST.fullmatch(url.host) or (url.scheme == "https" and url.target.endswith((".yaml", ".sh")))
        if is_public and "/" in word and " " not in word and "$" not in url.host and url.host not in course.hosts:
            yield from remotes.check_file(course.kit, str(url))


def _alternatives(word: str) -> list[str]:
    """Expand the first list in braces, as the shell and curl do."""
    found = BRACES.search(word)
    return [word[: found.start()] + each + word[found.end() :] for each in found[1].split(",")] if found else [word]


RESOLVED_FLAGS = names("cluster context from-env-file kubeconfig kustomize patch-file recursive template user")
"""kubectl replaces these before the built-in implementation gets a command."""
CHECKS: dict[str, Callable[[Course, Sequence[str]], Iterator[Problem]]] = {
    **dict.fromkeys(("kubectl", "k"), _kubectl),
    **dict.fromkeys(("curl", "wget"), _download),
    "helm": _helm,
    "kubectx": _check_contexts,
    "git": _git,
    **dict.fromkeys(("docker", "podman"), check_docker),
    "minikube": _minikube,
    **{name: partial(_cluster_tool, name) for name in ("kind", "k3d")},
    "ssh": _ssh,
}
