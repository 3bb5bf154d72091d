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
from core.teaching.upgrade.script_conversion import convert_script

Rewrite = Callable[[int, str], str]
"""The index of a step and the YAML of its fields → the new YAML."""


def convert_setups(lesson: str) -> str:
    """Convert the script in each step's `setup`. Raises BadLab."""
    return _rewrite_steps(lesson, lambda _, fields: _with_converted_setup(fields))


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
        return _with_value(fields, "targets", lambda _, node: json.dumps(known))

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


def _with_converted_setup(fields: str) -> str:
    def convert(source: str, node: yaml.Node) -> str:
        if not isinstance(node, yaml.ScalarNode) or convert_script(node.value) == node.value:
            return source
        if node.style != "|":
            return json.dumps(convert_script(node.value), ensure_ascii=False)
        header, _, block = source.partition("\n")
        first_line = next(line for line in block.split("\n") if line.strip())
        margin = first_line[: len(first_line) - len(first_line.lstrip(" "))]
        return f"{header}\n{indent(convert_script(dedent(block)), margin)}"

    return _with_value(fields, "setup", convert)


def _with_value(fields: str, name: str, convert: Callable[[str, yaml.Node], str]) -> str:
    """Replace the YAML of one field's value. Invalid YAML stays, because its step already shows the error."""
    try:
        mapping = yaml.compose(fields, plainyaml.LOADER)
    except yaml.YAMLError:
        return fields
    for key, node in mapping.value if isinstance(mapping, yaml.MappingNode) else ():
        if key.value == name:
            start = node.start_mark.index
            source = fields[start : node.end_mark.index].rstrip()
            is_block_list = isinstance(node, yaml.SequenceNode) and not node.flow_style
            margin = "  " if is_block_list else ""  # only a block list may start in the column of its key
            return fields[:start] + margin + convert(source, node) + fields[start + len(source) :]
    return fields
