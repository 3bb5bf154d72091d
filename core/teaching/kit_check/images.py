"""Checks an image as a kubelet would pull it, and the command that a container runs in it."""

import re
from collections.abc import Iterator
from contextlib import suppress

from core.kubernetes.runtime.images import PullError, is_stand_in, is_stand_in_server, pull, resolve
from core.lib.kube.aliases import INGRESS
from core.lib.language import marked, tr
from core.linux.programs.servers import WITH_OWN_FILES
from core.teaching.kit_check.containers import Container
from core.teaching.kit_check.course import Course, without_tag
from core.teaching.kit_check.findings import IMAGE, IMAGE_ALIASES, Effect, Entry, Problem
from core.teaching.kit_check.refusals import check_refusals, is_container_program
from core.teaching.kit_check.shell import Invocation, with_nested
from core.terminal.kits.images import resolve_in_kit

IMAGE_NAME = re.compile(r"[a-z0-9][\w./:@-]{0,400}")
TOOLBOX = re.compile(r"(?:sleep|curl|utils|toolbox|netshoot|busyboxplus|kubectl)$")
OFFICIAL_NAMES = {"apache": "httpd", "mongodb": "mongo", "postgresql": "postgres"}
INGRESS_CONTROLLERS = ("haproxy-ingress", "kubernetes-ingress", "nginx-ingress", "traefik")
ANY_CONTAINER = Container()

STAND_IN = marked("it runs as a stand-in, without its own behavior; describe it in kit.toml")
HAS_EQUIVALENT = marked("it runs as a stand-in; if it works like {name}, give it an alias in kit.toml")
NO_PULL = marked("pulling it fails with {reason}")


def check_image(course: Course, image: str, container: Container = ANY_CONTAINER) -> Iterator[Problem]:
    """Check an image, unless its name is a placeholder or the course can build it."""
    name = without_tag(image)
    if not IMAGE_NAME.fullmatch(image) or ".." in image or name in course.buildable_images:
        return
    course.image_ports.setdefault(name, set()).update(container.ports)
    if image not in course.image_problems:
        course.image_problems[image] = list(_check_pull(course, image))
    commands = [each.words for each in with_nested(Invocation(0, container.command, True, True))]
    refusals = [problem for words in commands for problem in check_refusals(words)]
    runs_only_tools = bool(commands) and not refusals and all(_is_tool(words[0]) for words in commands)
    for problem in course.image_problems[image]:
        yield problem._replace(effect=Effect.NONE) if runs_only_tools and problem.is_stand_in else problem
    if refusals and not course.image_problems[image] and resolve(image).known:
        yield from refusals


def _is_tool(name: str) -> bool:
    return is_container_program(name) and name not in WITH_OWN_FILES


def _check_pull(course: Course, reference: str) -> Iterator[Problem]:
    """A pull that fails would also fail on a real cluster, so it is part of the lesson, unless a build comes first."""
    name = without_tag(reference)
    try:
        found = resolve_in_kit(course.kit.config, reference)
        pull(reference, found.description, found.image.application.get("logins", ()))
    except PullError as error:
        problem = Problem(IMAGE, reference, tr(NO_PULL, reason=error.reason))
        is_built = name in course.built_images
        yield problem._replace(entry=Entry("images", name)) if is_built else problem._replace(effect=Effect.NONE)
        return
    course.warnings.add(found.warning)
    if found.description or found.alias or (found.image.known and not is_stand_in_server(found.image)):
        return
    has_no_server = found.image.application.get("is_base") or TOOLBOX.search(name)
    effect = Effect.NONE if has_no_server else Effect.IF_OPERATOR
    equivalent = _equivalent(name)
    if equivalent == INGRESS:
        message, entry = tr(HAS_EQUIVALENT, name=equivalent), Entry(IMAGE_ALIASES, name, equivalent)
    else:
        message, entry = tr(STAND_IN), Entry("images", name, equivalent)
    yield Problem(IMAGE, reference, message, entry, effect)


def _equivalent(name: str) -> str:
    """Return the simulated server of which an image seems to be another vendor's build, or nothing."""
    last = name.rpartition("/")[2]
    if last in INGRESS_CONTROLLERS:
        return INGRESS
    if name.endswith(("bitnami/nginx", "bitnamilegacy/nginx")):  # listens on 8080, without root
        return "nginxinc/nginx-unprivileged"
    official = OFFICIAL_NAMES.get(last, last)
    with suppress(PullError):
        image = resolve(official)
        if image.known and image.program not in ("", "hello") and not is_stand_in(image):
            return official
    return ""
