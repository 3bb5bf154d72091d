"""Writes changes as a unified diff, as entries for a kustomization, or as kubectl commands."""

import io
import re
import shlex
from collections import defaultdict
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from difflib import unified_diff
from itertools import zip_longest
from typing import Any, NamedTuple

from core.analysis.references.workloads import namespace_of
from core.analysis.resilience.advice.candidates import Change
from core.analysis.resilience.advice.rewriting import CannotRewrite, SourceDocument, spliced
from core.analysis.resilience.manifests import STDIN, BadInput, Document, Manifests, read_files
from core.lib.kube.go.yaml import dump
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj
from core.lib.language import noted

DIFF, KUSTOMIZE, KUBECTL = "diff", "kustomize", "kubectl"
CONTEXT_LINES = (2, 1, 4, 8, 16, 32)  # the first that is unambiguous and shows no Secret
SECRET = re.compile(r"""kind["']?: *["']?Secret\b""")
NO_NEWLINE = "\n\\ No newline at end of file\n"

FOR_STDIN = noted("Make this change in the chart or file from which the input came.")
FOR_KUSTOMIZE = noted("Add this to your kustomization.")
FOR_KUBECTL = noted("These commands change the cluster. Make the same change in your manifests.")


class PatchText(NamedTuple):
    """`file` and `line` locate the first change, and `note` explains how to use the text."""

    form: str
    text: str
    file: str = ""
    line: int = 0
    note: str = ""


def with_changes(manifests: Manifests, changes: Sequence[Change]) -> Manifests:
    """Return the input with changed objects. The text of its files stays as it was."""
    groups = [[document] for document in manifests.documents]
    for change in changes:
        document = replace(manifests.documents[change.source], obj=change.after)
        if change.before is None:
            groups[change.source].append(document)
        else:
            groups[change.source][0] = document
    return replace(manifests, documents=tuple(document for group in groups for document in group))


def patch_of(
    changes: Sequence[Change], manifests: Manifests | None, redact: Callable[[str], str], others: Sequence[Change] = ()
) -> PatchText:
    """Return a diff if the patched files give exactly the changed objects and the diff shows no Secret.

    The diff also applies after those of the `others`.
    """
    commands = PatchText(KUBECTL, redact("".join(map(_command, changes))), note=FOR_KUBECTL)
    if manifests is None:
        return commands
    documents = [manifests.documents[change.source] for change in changes]
    if not any(document.is_generated for document in documents):
        with suppress(CannotRewrite, BadInput, UnicodeDecodeError):
            return _diff(changes, manifests, redact, others)
    file, line = documents[0].file, documents[0].line_of(_first_field(changes[0].patch()))
    if all(document.is_generated for document in documents):
        return PatchText(KUSTOMIZE, redact(_kustomization(changes, documents)), file, line, FOR_KUSTOMIZE)
    return commands._replace(file=file, line=line)


def _diff(
    changes: Sequence[Change], manifests: Manifests, redact: Callable[[str], str], others: Sequence[Change]
) -> PatchText:
    by_file = group_by(changes, lambda change: manifests.documents[change.source].file)
    texts = [(file, *_rewritten(file, own, manifests)) for file, own in by_file.items()]
    file, old, new = texts[0]
    pairs = zip_longest(old.split("\n"), new.split("\n"))
    line = next(number for number, (was, now) in enumerate(pairs, 1) if was != now)
    shared = group_by(others, lambda change: manifests.documents[change.source].file)
    versions = {name: _rewritten(name, shared[name], manifests) for name in by_file if name in shared}
    for context in CONTEXT_LINES:
        diffs = {each[0]: _file_diff(*each, context) for each in texts}
        text = "".join(diffs.values())
        is_unambiguous = all(_fits_once(diffs[name], each) for name in versions for each in versions[name])
        if is_unambiguous and redact(text) == text and not SECRET.search(text):
            return PatchText(DIFF, text, file, line, FOR_STDIN if STDIN in by_file else "")
    raise CannotRewrite


def _fits_once(diff: str, text: str) -> bool:
    """Once another patch has moved the lines, a hunk goes to the nearest match, which can be in another workload."""
    hunks = re.split(r"(?m)^@@.*\n", diff)[1:]
    originals = ("\n".join(line[1:] for line in hunk.split("\n") if line.startswith((" ", "-"))) for hunk in hunks)
    return all(f"\n{text}\n".count(f"\n{each}\n") == 1 for each in originals)


def _rewritten(file: str, changes: Sequence[Change], manifests: Manifests) -> tuple[str, str]:
    """Return the file's text before and after the changes."""
    if file not in manifests.files or not file.isprintable():
        raise CannotRewrite
    old = manifests.files[file].decode()
    desired = _objects(old)
    splices = []
    for change in changes:
        source = SourceDocument(old, manifests.documents[change.source].line)
        splices += source.change(change.before, change.after) if change.before else source.add(change.after)
        desired[Document(change.after).key] = change.after
    new = spliced(old, splices)
    if _objects(new) != desired:
        raise CannotRewrite
    return old, new


def _objects(text: str) -> dict[str, Obj]:
    manifests = read_files({"manifest.yaml": text.encode()})
    return {document.key: document.obj for document in (*manifests.documents, *manifests.chaos)}


def _file_diff(file: str, old: str, new: str, context: int) -> str:
    name = f"{file}\t" if " " in file else file  # otherwise, `patch` ends the name at the space
    before, after = (io.StringIO(text, newline="\n").readlines() for text in (old, new))
    lines = unified_diff(before, after, name, name, n=context)
    return "".join(line if line.endswith("\n") else line + NO_NEWLINE for line in lines)


def _command(change: Change) -> str:
    obj = change.after
    body = dump(change.patch(), sort_keys=False)
    if change.before is None:
        return f"kubectl apply -f - <<'EOF'\n{body}EOF\n"
    target = (obj["kind"].lower(), obj["metadata"]["name"], "-n", namespace_of(obj))
    return shlex.join(("kubectl", "patch", *target, "-p", f"\n{body.rstrip()}")) + "\n"


def _kustomization(changes: Sequence[Change], documents: Sequence[Document]) -> str:
    """Kustomize applies `patches` before it adds a prefix to the names, and `replicas` after the patches."""
    fields = defaultdict(list)
    added = []
    for change, document in zip(changes, documents, strict=True):
        if change.before is None:
            added.append("---\n# Save this object as a file, and list it under resources.\n")
            added.append(dump(change.after, sort_keys=False))
            continue
        written = document.position.fields.get("metadata", document.position).fields.get("name")
        name = written.text if written else document.name
        patch = change.partial_object() | {"metadata": {"name": name}}
        if count := patch["spec"].pop("replicas", 0):
            fields["replicas"].append({"name": name, "count": count})
        if patch["spec"]:
            target = {"kind": document.kind, "name": name}
            fields["patches"].append({"target": target, "patch": dump(patch, sort_keys=False)})
    return (dump(dict(fields), sort_keys=False) if fields else "") + "".join(added)


def _first_field(patch: Any) -> str:
    names = []
    while isinstance(patch, dict) and patch:
        name, patch = next(iter(patch.items()))
        names.append(name)
    return ".".join(names)
