"""The sentence of an unschedulable pod, and the way back from it to the reasons."""

from core.kubernetes.scheduler.messages import fit_error, reasons_of


def test_reasons_are_read_back_out_of_the_sentence() -> None:
    reasons = {"Insufficient cpu": 3, "node(s) had untolerated taint {key: a, b}": 12, "Too many pods": 1}
    sentence = fit_error(16, reasons)
    assert sentence.startswith("0/16 nodes are available: 1 Too many pods, 12 node(s)")
    assert reasons_of(sentence) == reasons
    assert reasons_of(f"{sentence} preemption: 0/16 nodes are available: 16 No preemption victims found.") == reasons


def test_a_sentence_without_reasons_has_none() -> None:
    assert reasons_of(fit_error(3, {})) == reasons_of("no nodes available to schedule pods") == {}
