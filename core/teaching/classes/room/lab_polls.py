"""Charts the answers to a question of the lab."""

from collections import Counter
from typing import Any

from core.lib.language import tr
from core.teaching.classes.console.answers import Reveal
from core.teaching.classes.room.chart import Bar, Chart, counted_bar
from core.teaching.exercise_format.answer_types import Choice, Number, Order, Say
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.question import Question
from core.teaching.exercise_format.steps import Predict, Step

BARS_MAX = 5  # for answers that are not choices; the rarer ones share one more bar
LABEL_MAX = 160  # characters

Record = dict[str, Any]


def lab_chart(lab: Lab, step: Step, question: Question, records: list[Record], shown: Reveal) -> Chart:
    """Return the part of a step's poll that is `shown`. `records` has each student's record of the step."""
    say, answer = lab.translations.say, question.answer
    answered = [record for record in records if record.get("given") is not None]
    offered = [say(text) for text in answer.choices.values()] if isinstance(answer, Choice) else []
    if shown == Reveal.HIDDEN:
        return Chart(say(question.ask), len(answered), tuple(map(Bar, offered)))
    is_revealed = shown == Reveal.TRUTH
    counts = Counter(answer.tell(record["given"], say) for record in answered)
    truths = {answer.tell(each["truth"]["value"], say) for each in records if is_revealed and each.get("truth")}
    correct = truths | (_correct_answers(step, question, answered, say) if is_revealed else set())
    labels = offered or _common_answers(counts, question)
    bars = [counted_bar(_shortened(text), counts[text], len(answered), is_correct=text in correct) for text in labels]
    if others := len(answered) - sum(counts[text] for text in labels):
        bars.append(counted_bar(tr("Other answers"), others, len(answered)))
    if not is_revealed:
        return Chart(say(question.ask), len(answered), tuple(bars))
    beliefs = tuple(say(each.belief) for each in lab.misconceptions if each.step == step.id)
    return Chart(say(question.ask), len(answered), tuple(bars), _note(correct, truths - set(labels)), beliefs)


def _correct_answers(step: Step, question: Question, answered: list[Record], say: Say) -> set[str]:
    """A prediction is compared with the student's own cluster. Any other step passes only with a correct answer."""

    def is_correct(record: Record) -> bool:
        if not isinstance(step, Predict):
            return record["passed"] is not None
        return bool(record.get("truth")) and question.answer.is_met(record["given"], record["truth"]["value"])

    return {question.answer.tell(record["given"], say) for record in answered if is_correct(record)}


def _common_answers(counts: Counter[str], question: Question) -> list[str]:
    """Text that only one student entered can identify that student, so it gets no bar. Numbers and orders cannot."""
    fewest = 1 if isinstance(question.answer, Number | Order) else 2
    return [text for text, count in counts.most_common(BARS_MAX) if count >= fewest]


def _note(correct: set[str], without_bar: set[str]) -> str:
    if not correct:
        return tr("No cluster has shown the answer yet.")
    if without_bar:
        return tr("Observed in the clusters: {answers}", answers=_shortened("; ".join(sorted(without_bar))))
    return ""


def _shortened(text: str) -> str:
    return text if len(text) <= LABEL_MAX else f"{text[: LABEL_MAX - 1]}…"
