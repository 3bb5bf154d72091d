"""Rewrites the step fields of an earlier release's `lesson.md`, so that its steps can be passed as before. Pure."""

import json
from collections.abc import Callable, Iterator
from textwrap import dedent, indent

import yaml

from core.lib.apimachinery import plainyaml
from core.teaching.exercise_format.answer_types import Choice
from core.teaching.exercise_format.loading.goal_scopes import has_object_subject, takes_namespace
from core.teaching.exercise_format.loading.lesson import LESSON
from core.teaching.exercise_format.model import hidden_parts
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.step import Step
from core.teaching.exercise_format.steps import KINDS, ActStep, Diagnose
from core.teaching.parsing.sections import split_lesson
from core.teaching.parsing.variants import VARIABLE
from core.teaching.upgrade.script_conversion import convert_script

Rewrite = Callable[[int, str], str]
"""The index of a step and the YAML of its fields → the new YAML."""

MASK, UNMASK = str.maketrans("{}", "\ue000\ue001"), str.maketrans("\ue000\ue001", "{}")
"""YAML would read a drill's variable as a mapping, so private-use characters stand for its braces."""


def convert_scripts(lesson: str, name: str) -> str:
    """Convert the script in each field `name`, such as a step's `setup` or a goal's `script`. Raises BadLab."""
    return _rewrite_steps(lesson, lambda _, fields: _with_values(fields, name, _converted_script))


def add_earlier_defaults(lesson: str, lab: Lab) -> str:
    """Write out the defaults from before 0.5.0, in each step where they have an effect. Raises BadLab."""

    def rewrite(index: int, fields: str) -> str:
        margin = fields[: len(fields) - len(fields.lstrip(" "))]
        return "\n".join([fields, *(margin + line for line in _earlier_defaults(lab.steps[index]))])

    return _rewrite_steps(lesson, rewrite)


def remove_unknown_targets(lesson: str, lab: Lab) -> str:
    """Before 0.6.0, a diagnosis could list a worker that the node pools do not start with. Raises BadLab."""
    parts = hidden_parts.first_parts(lab.beginning)

    def rewrite(index: int, fields: str) -> str:
        step = lab.steps[index]
        if not isinstance(step, Diagnose) or parts.issuperset(step.targets):
            return fields
        known = [target for target in step.targets if target in parts]
        return _with_values(fields, "targets", lambda _, node: json.dumps(known))

    return _rewrite_steps(lesson, rewrite)


def _earlier_defaults(step: Step) -> Iterator[str]:
    question = getattr(step, "question", None)
    if isinstance(step, ActStep) and takes_namespace(step) and "namespace" not in step.lines:
        yield 'namespace: "*"'
    if isinstance(step, ActStep) and has_object_subject(step) and "broken_references" not in step.lines:
        yield "broken_references: true"
    if question and isinstance(question.answer, Choice) and "shuffle" not in step.lines:
        yield "shuffle: false"


def _rewrite_steps(lesson: str, rewrite: Rewrite) -> str:
    lines = lesson.splitlines()
    for index, step in reversed(list(enumerate(split_lesson(LESSON, lines, KINDS)))):
        fields = "\n".join(lines[step.opened + 1 : step.closed])
        lines[step.opened + 1 : step.closed] = [rewrite(index, fields)] if fields else []
    return "\n".join(lines) + ("\n" if lesson.endswith("\n") else "")


def _converted_script(source: str, node: yaml.Node) -> str:
    if not isinstance(node, yaml.ScalarNode):
        return source
    script = node.value.translate(UNMASK)
    if convert_script(script) == script:
        return source
    if node.style != "|":
        return json.dumps(convert_script(script), ensure_ascii=False)
    header, _, block = source.partition("\n")
    first_line = next(line for line in block.split("\n") if line.strip())
    margin = first_line[: len(first_line) - len(first_line.lstrip(" "))]
    return f"{header}\n{indent(convert_script(dedent(block)), margin)}"


def _with_values(fields: str, name: str, convert: Callable[[str, yaml.Node], str]) -> str:
    """Replace the YAML of each value of a field. Invalid YAML stays, because its step already shows the error."""
    try:
        root = yaml.compose(VARIABLE.sub(lambda found: found[0].translate(MASK), fields), plainyaml.LOADER)
    except yaml.YAMLError:
        return fields
    for node in sorted(set(_values(root, name)), key=lambda each: -each.start_mark.index):
        start = node.start_mark.index
        source = fields[start : node.end_mark.index].rstrip()
        converted = convert(source, node)
        was_block_list = isinstance(node, yaml.SequenceNode) and not node.flow_style and converted != source
        margin = "  " if was_block_list else ""  # only a block list may start in the column of its key
        fields = fields[:start] + margin + converted + fields[start + len(source) :]
    return fields


def _values(root: yaml.Node | None, name: str) -> Iterator[yaml.Node]:
    """Yield the value of each field `name`, at any depth. An alias can lead to a node again."""
    pending, seen = [root], set()
    while pending:
        node = pending.pop()
        if node in seen:
            continue
        seen.add(node)
        if isinstance(node, yaml.SequenceNode):
            pending += node.value
        elif isinstance(node, yaml.MappingNode):
            yield from (value for key, value in node.value if key.value == name)
            pending += [value for _, value in node.value]
