"""Checks every page and manifest of a kit, and gives each page a verdict."""

import posixpath
from collections.abc import Callable, Iterator, Mapping
from functools import cache, partial

from django.conf import settings

from core.lib.language import marked, tr, translate_noted
from core.simulator.engine.files import BadText, decode_text, decode_yaml, normalize_text
from core.teaching.kit_check.builds import buildable_directories, check_dockerfile, may_build
from core.teaching.kit_check.classes import missing_classes
from core.teaching.kit_check.commands import check_command
from core.teaching.kit_check.course import Course
from core.teaching.kit_check.draft import draft_config
from core.teaching.kit_check.findings import COMMAND, FILE, PORT_ALIASES, Effect, Finding, PageVerdict, Problem, Report
from core.teaching.kit_check.manifests import check_manifest_file, check_objects, has_unpinned_volume
from core.teaching.kit_check.pages import PAGES, SCRIPT, Page, is_in_other_format, read_page
from core.teaching.kit_check.references import DOCKERFILES, References
from core.teaching.kit_check.verdicts import Facts, facts_of, verdict_of
from core.terminal.kits.kit import Kit
from core.terminal.kits.notices import notices_of

MANIFESTS = (".yaml", ".yml", ".json", "kustomization")
READ = (*PAGES, *MANIFESTS, *DOCKERFILES, SCRIPT)
BYTES_MAX = 16 << 20  # of all files that are checked
OPENS_SHELL = frozenset({"-it", "-ti", "--tty", "--stdin", "-i"})

CheckCommand = Callable[[tuple[str, ...], bool, bool], list[Problem]]

OTHER_FORMAT = marked("Skipped, because the check reads only Markdown and AsciiDoc pages")
TOO_LARGE = marked("Skipped, because the course is too large")
NOT_FOUND = marked("Skipped, because the included file was not found")
NO_STEPS = marked("Skipped, because the check found no commands or manifests")
NOT_CHECKED = marked("it was not checked, because the check reads at most {size} MiB")
NO_HELM = marked("The course uses Helm, which is not installed on this computer. The server needs it.")
NO_CLASS = marked(
    "Neither the cluster nor the kit defines these classes, so the objects that name them keep waiting: {names}"
)
ONE_NODE = marked(
    "The course has a hostPath PersistentVolume, whose files stay on one node. "
    "If the course assumes a single node, use one worker or cordon the others."
)


def check_kit(kit: Kit) -> Report:
    """Return the verdicts in the order of their paths, and the findings in the order of their files and lines."""
    texts, unreadable = _read_texts(kit)
    pages = {path: read_page(path, text) for path, text in texts.items() if path.lower().endswith((*PAGES, SCRIPT))}
    course = _course_of(kit, texts, pages)
    references = References(course, texts, pages)
    uses = {path: references.used_by(path) for path in texts if path.lower().endswith(PAGES)}
    used = {path for paths in uses.values() for path in paths}
    check = cache(partial(check_command, course))
    facts: dict[str, Facts] = {}
    for path in sorted(texts.keys() - (pages.keys() - used)):  # without the scripts that no page runs
        located = _check_page(course, check, pages[path]) if path in pages else _check_file(course, path, texts[path])
        found = [*unreadable.pop(path, ()), *(Finding(path, *each) for each in dict.fromkeys(located))]
        facts[path] = facts_of(texts[path], pages.get(path), found)
        if path not in used and facts[path].has_steps:
            uses.setdefault(_verdict_path(path, found), []).append(path)
    findings = [each for found in (*unreadable.values(), *(file.findings for file in facts.values())) for each in found]
    findings = sorted(findings, key=lambda finding: (finding.path, finding.line))
    verdicts = [
        verdict_of(path, [facts[each] for each in paths])
        for path, paths in sorted(uses.items())
        if any(facts[each].has_steps for each in paths)
    ]
    draft = draft_config(kit, filter(None, (each.problem.entry for each in findings)), course.image_ports)
    skipped = _skipped(kit, texts, verdicts, references)
    return Report(len(facts), findings, draft, _notices(course, texts), verdicts, skipped)


def _verdict_path(path: str, findings: list[Finding]) -> str:
    """A manifest that no page uses shares the verdict of its folder, unless it has an obstacle that no entry removes."""
    if any(each.problem.effect == Effect.ALWAYS and not each.problem.entry for each in findings):
        return path
    return f"{posixpath.dirname(path) or '.'}/"


def _course_of(kit: Kit, texts: Mapping[str, str], pages: Mapping[str, Page]) -> Course:
    course = Course(kit)
    for text in texts.values():
        course.note_text(text)
    dockerfiles = {path: text for path, text in texts.items() if path.lower().endswith(DOCKERFILES)}
    buildable = buildable_directories(course, dockerfiles)
    for path in (path for path in pages if path.lower().endswith(PAGES)):
        builds_work = may_build(path, buildable)
        for command in pages[path].invocations:
            course.note_command(command.words, may_build=builds_work)
    return course


def _skipped(
    kit: Kit, texts: Mapping[str, str], verdicts: list[PageVerdict], references: References
) -> dict[str, list[str]]:
    paths = sorted({*kit.files, *kit.folder.left_out} - {each.path for each in verdicts})
    skipped = {
        OTHER_FORMAT: [path for path in paths if is_in_other_format(path, kit.files.get(path, b""))],
        TOO_LARGE: [path for path in paths if path in kit.files and path not in texts and path.lower().endswith(READ)],
        NOT_FOUND: list(references.missing_includes()),
        NO_STEPS: [path for path in paths if path in texts and path.lower().endswith(PAGES)],
    }
    return {reason: paths for reason, paths in skipped.items() if paths}


def _notices(course: Course, texts: Mapping[str, str]) -> list[str]:
    lacks_helm = "helm" in course.programs and not settings.HELM
    notices = list(filter(None, [*notices_of(course.kit), *sorted(course.warnings), tr(NO_HELM) if lacks_helm else ""]))
    if any(map(has_unpinned_volume, texts.values())):
        notices.append(tr(ONE_NODE))
    if names := missing_classes(texts.values(), course.kit.config.aliases.ingress):
        notices.append(tr(NO_CLASS, names=", ".join(names)))
    return list(dict.fromkeys(notices))


def _read_texts(kit: Kit) -> tuple[dict[str, str], dict[str, list[Finding]]]:
    """A file in another encoding gets a finding, and the check continues with the characters that it can read."""
    texts, findings = {}, {}
    left = BYTES_MAX
    for path in (path for path in kit.files if path.lower().endswith(READ)):
        if len(kit.files[path]) > left:
            findings[path] = [Finding(path, 1, Problem(FILE, path, tr(NOT_CHECKED, size=BYTES_MAX >> 20)))]
            continue
        left -= len(kit.files[path])
        decode = decode_yaml if path.lower().endswith(MANIFESTS) else decode_text
        try:
            texts[path] = decode(kit.files[path])
        except BadText as error:
            texts[path] = normalize_text(kit.files[path].decode(errors="replace"))
            is_unusable = path.lower().endswith(MANIFESTS) or "\0" in texts[path]  # only people read a page
            problem = Problem(
                FILE, path, translate_noted(str(error)), effect=Effect.ALWAYS if is_unusable else Effect.NONE
            )
            findings[path] = [Finding(path, error.line, problem)]
    return texts, findings


def _check_file(course: Course, path: str, text: str) -> Iterator[tuple[int, Problem]]:
    if not path.lower().endswith(DOCKERFILES):
        yield from ((index + 1, problem) for index, problem in check_manifest_file(course, path, text))
    elif course.built_images:  # other courses only keep the sources of their published images
        yield from ((index + 1, problem) for index, problem in check_dockerfile(course, text))


def _check_page(course: Course, check: CheckCommand, page: Page) -> Iterator[tuple[int, Problem]]:
    """Inline code often only mentions a command, so only what it names counts."""
    has_shell = forwards = False  # since an earlier command
    mentions = set(page.mentions)
    for command in page.invocations:
        in_container = command.in_container or has_shell
        for problem in check(command.words, command.is_certain, in_container):
            is_forwarded = forwards and problem.entry and problem.entry.table == PORT_ALIASES
            if not is_forwarded and (problem.kind != COMMAND or command not in mentions):
                yield command.line, problem
        has_shell = has_shell or not OPENS_SHELL.isdisjoint(command.words)
        forwards = forwards or "port-forward" in command.words
    for block in page.blocks:
        if not any(line.startswith(("services:", "jobs:", "stages:")) for line in block.lines):
            yield from ((block.start + index, problem) for index, problem in check_objects(course, block.lines))
