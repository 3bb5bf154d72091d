"""Checks that the explanations during a test contain the phrases that its module lists for it in `PHRASES`."""

from collections.abc import Iterator
from unittest.mock import patch

import pytest

from core.analysis.why import chains


@pytest.fixture(autouse=True)
def expected_phrases(request: pytest.FixtureRequest) -> Iterator[set[str]]:
    answer_of, texts = chains.answer_of, set[str]()

    def recorded(view, subject):
        if found := answer_of(view, subject):
            texts.update([found.symptom.asked(), found.symptom.statement, *(each.text for each in found.next)])
            for clause in found.clauses:
                parts = (clause.text, clause.message, *(clause.mismatch or ()))
                texts.update(each for each in parts if isinstance(each, str))
        return found

    with patch.object(chains, "answer_of", recorded):
        yield texts
    text = "\n".join(texts)
    assert [each for each in request.module.PHRASES.get(request.node.name, ()) if each not in text] == []
