"""What the page needs to show a pass after the diagram has, and to explain it there (decision 114)."""

import re
from collections.abc import Iterator

from django.utils.html import strip_tags
from django.utils.safestring import SafeString

from core.analysis.gaps.availability import panel_of
from core.teaching.exercise_format.model.step import StepStatus
from core.teaching.exercise_format.steps import Diagnose
from core.teaching.labs.step_state import StepState
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.records import Record

EXPLANATION_MAX = 260  # characters
FIRST_PARAGRAPH = re.compile(r"<p>(.*?)</p>", re.DOTALL)
LOWERCASE_NAME = r"(?:kube[\w-]+|etcd\w*|containerd|crictl|systemd|nginx|curl|metrics-server|[a-z-]+-\d+)\b"
SENTENCE_END = rf"(?<![\s.][^\W\d])[.!?][”“)]?(?=\s+(?:[^\sa-z0-9]|{LOWERCASE_NAME}))"
"""A period after a single letter, or before a number or a lowercase word that is no name, ends an abbreviation."""
TAG_OR_SENTENCE_END = re.compile(rf"<(?P<closes>/)?(?P<tag>\w+)[^>]*>|{SENTENCE_END}")


def judged_position(session: LabSession, state: StepState) -> str:
    """Return `REVISION.SEQ`, which the diagram must reach before the page shows a tick or a verdict, or "" for none."""
    standings = {state.verdict.standing, *(finding.standing for finding in state.verdict.findings)}
    if StepStatus.PASSED not in standings and not state.facts:
        return ""
    position = session.here()
    return f"{position.revision}.{position.seq}"


def diagnosed_subject(session: LabSession, record: Record) -> str:
    """Return the component of a passed diagnosis, or "". The step's own `highlight` would give it away."""
    if isinstance(session.step, Diagnose) and record.passed is not None and record.given:
        return panel_of(record.given)
    return ""


def with_explanation(result: SafeString) -> SafeString:
    """Mark the first sentences of a rendered result, which the page moves into the diagram.

    A result that does not start with a short sentence stays unchanged.
    """
    paragraph = FIRST_PARAGRAPH.match(result)
    if paragraph is None or "<img" in (text := paragraph[1]):
        return result
    ends = [end for end in _sentence_ends(text) if len(strip_tags(text[:end])) <= EXPLANATION_MAX]
    if not ends:
        return result
    first, last = ends[0], ends[-1]
    sentences = f'<span class="first-sentence">{text[:first]}</span>{text[first:last]}'
    if last == len(text):
        marked = f'<p id="step-explanation">{sentences}</p>'
    else:
        marked = f'<p><span id="step-explanation">{sentences}</span>{text[last:]}</p>'
    return SafeString(marked + result[paragraph.end() :])


def _sentence_ends(paragraph: str) -> Iterator[int]:
    """Yield the offsets that are outside any element. A sentence that ends in a colon belongs to the next block."""
    depth = 0
    for found in TAG_OR_SENTENCE_END.finditer(paragraph):
        if found["tag"] and found["tag"] != "br":
            depth += -1 if found["closes"] else 1
        elif not found["tag"] and not depth:
            yield found.end()
    if not strip_tags(paragraph).endswith(":"):
        yield len(paragraph)
