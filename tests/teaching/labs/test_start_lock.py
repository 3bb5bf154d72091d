"""A join holds the write lock only for a lab that starts without waiting for anything."""

from dataclasses import replace

import pytest

from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.runs.activities import starts_at_once

pytestmark = pytest.mark.quick


def test_only_a_managed_lab_without_webhooks_or_a_first_set_up_starts_at_once():
    lab = lab_named("why-three")
    webhook = {"kind": "ValidatingWebhookConfiguration"}
    assert starts_at_once(lab)
    assert not starts_at_once(replace(lab, beginning=replace(lab.beginning, layout="kubeadm")))
    assert not starts_at_once(replace(lab, beginning=replace(lab.beginning, objects=(webhook,))))
    assert not starts_at_once(replace(lab, steps=(replace(lab.steps[0], setup=object()),)))
