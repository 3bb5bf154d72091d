"""Decides which findings stop a learner on a page.

A stand-in starts, becomes ready and can be scaled like any container. Only the teacher knows whether a lesson needs more,
so a verdict lists its stand-ins. One is an obstacle only if it replaces the operator of the page's custom resources.
"""

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from core.lib.kube.registry import BUILT_IN
from core.lib.language import marked, tr
from core.linux.programs.shell.flavors import names
from core.teaching.kit_check.commands import simulated_programs
from core.teaching.kit_check.course import addon_groups
from core.teaching.kit_check.findings import Effect, Finding, PageVerdict, Verdict
from core.teaching.kit_check.manifests import has_unpinned_volume
from core.teaching.kit_check.pages import Page
from core.terminal.kubectl.cli.main import POD_NAMES

API_GROUP = re.compile(r"""apiVersion: *+["']?([a-z0-9-]++\.[a-z0-9.-]++)/""")  # a custom group has a dot
GRANTED_GROUP = re.compile(r"""apiGroups:[\s\["'-]*+([a-z0-9.-]++)""")
KUBEADM_PROGRAMS = names("etcdctl etcdutl kubeadm")

NO_OPERATOR = marked("a stand-in runs in place of the operator, so nothing acts on the resources of {group}")


class Facts(NamedTuple):
    """What one file adds to the verdict of each page that uses it.

    has_steps       it has a command or a manifest
    custom_groups   the API groups of its custom resources;  granted_groups  those in its roles
    """

    findings: list[Finding]
    has_steps: bool
    needs_kubeadm: bool
    has_unpinned_volume: bool
    mounts_claim: bool
    custom_groups: set[str]
    granted_groups: set[str]


def facts_of(text: str, page: Page | None, findings: list[Finding]) -> Facts:
    """Return the facts of a file. A manifest has no `page`."""
    commands = [each.words for each in page.commands] if page else []
    all_commands = [each.words for each in page.invocations] if page else []
    programs = {words[0] for words in commands}
    mentions_kubectl = any(words[0] == "kubectl" for words in all_commands)
    return Facts(
        findings,
        has_steps=bool(findings or mentions_kubectl or "apiVersion" in text or programs & simulated_programs()),
        needs_kubeadm=any(map(_needs_kubeadm, commands)) or (bool(commands) and "/etc/kubernetes/manifests" in text),
        has_unpinned_volume=has_unpinned_volume(text),
        mounts_claim="claimName:" in text or "volumeClaimTemplates:" in text,
        custom_groups=set(API_GROUP.findall(text)).difference(BUILT_IN.by_group, addon_groups()),
        granted_groups=set(GRANTED_GROUP.findall(text)),
    )


def _needs_kubeadm(words: tuple[str, ...]) -> bool:
    return words[0] in KUBEADM_PROGRAMS or ("kube-system" in words and any(name in words for name in POD_NAMES))


def verdict_of(path: str, files: Sequence[Facts]) -> PageVerdict:
    """Return the verdict of a page or folder that uses these files."""
    findings = [finding for file in files for finding in file.findings]
    obstacles = [*_operators(files), *(each for each in findings if each.problem.effect == Effect.ALWAYS)]
    if any(each.problem.verdict == Verdict.CANNOT_WORK for each in obstacles):
        obstacles = [each for each in obstacles if not each.problem.entry]
    stand_ins = {each.problem.entry.key for each in findings if each.problem.entry and each.problem.is_stand_in}
    needs_kubeadm = any(file.needs_kubeadm for file in files)
    may_need_one_worker = any(file.has_unpinned_volume for file in files) and any(file.mounts_claim for file in files)
    return PageVerdict(path, _distinct(obstacles), sorted(stand_ins), needs_kubeadm, may_need_one_worker)


def _operators(files: Sequence[Facts]) -> list[Finding]:
    """A role for a custom resource shows that there is an operator. Its image is likely to be in the same file."""
    custom = {group for file in files for group in file.custom_groups}
    granted = {group for file in files for group in file.granted_groups & custom}
    nearest_first = sorted(files, key=lambda file: file.granted_groups.isdisjoint(granted)) if granted else []
    for finding in (each for file in nearest_first for each in file.findings):
        if finding.problem.effect == Effect.IF_OPERATOR:
            problem = finding.problem._replace(message=tr(NO_OPERATOR, group=min(granted)), entry=None)
            return [finding._replace(problem=problem)]
    return []


def _distinct(findings: Iterable[Finding]) -> list[Finding]:
    first: dict[object, Finding] = {}
    for finding in findings:
        first.setdefault(finding.problem.entry or finding.problem, finding)
    return list(first.values())
