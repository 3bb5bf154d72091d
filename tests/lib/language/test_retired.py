"""Messages that earlier versions stored are still translated, and they do not disturb the current ones."""

import pytest

from core.lib.language import notes, speaking, translate_noted
from tools.docs.messages import ROOT, in_retired

RETIRED = {message.one for message in in_retired((ROOT / "core/lib/language/retired.yaml").read_text())}

STORED = {
    "where it began": "wo alles begann",
    "grace 0.5 s": "Frist 0,5 s",
    "created 1 pod": "hat 1 Pod angelegt",
    "created 2 pods": "hat 2 Pods angelegt",
    "“My own; at last” began": "„My own; at last“ hat begonnen",
    "the wire between etcd-0 and etcd-1 was cut": "die Leitung zwischen etcd-0 und etcd-1 wurde getrennt",
    "back-off, since a:1.2 could not be pulled twice": "Back-off, weil sich a:1.2 zweimal nicht laden ließ",
    "5 of 5 alive, 1 cut off: one may fail": "5 von 5 am Leben, 1 getrennt: eines darf ausfallen",
    "a takes no new pods; 2 of its pods were asked to go": (
        "a nimmt keine neuen Pods an; 2 seiner Pods wurden gebeten zu gehen"
    ),
    "etcd-1 was paused: 2 of 3 members run, a quorum needs 2: writes go on": (
        "etcd-1 wurde angehalten: 2 von 3 Mitgliedern in Betrieb, ein Quorum braucht 2: Schreibzugriffe gehen weiter"
    ),
    "30 simulated requests a second come to default/web: its pods share them": (
        "simulierte Anfragen, 30 pro Sekunde, erreichen default/web: Seine Pods teilen sie sich"
    ),
    "The kubelet on a reported how Pod b is and wanted to change Pod c, and was refused: it is gone": (
        "Das Kubelet auf a hat den Status von Pod b gemeldet und wollte Pod c ändern und wurde abgewiesen: „it is gone“"
    ),
    "The report assumes that every node has the label disk=ssd.": (
        "Der Bericht nimmt an, dass jeder Node das Label disk=ssd hat."
    ),
    "Next, in 1.5 s, a timer of the scheduler 2 rings.": (
        "Als Nächstes wird der zweite Scheduler in 1,5 s von einem Timer geweckt."
    ),
}


@pytest.mark.parametrize("text", STORED)
def test_a_message_of_an_earlier_version_is_translated(text):
    assert translate_noted(text) == text
    with speaking("de"):
        assert translate_noted(text) == STORED[text]


@pytest.mark.parametrize("value", ["web-1", "two words"])
def test_no_retired_message_matches_a_current_one_first(value):
    """test_catalogues.py checks each translation with one-word values. This also tries values that contain a space."""
    patterns = [mould for _, mould in notes.moulds("de")]
    assert {mould.one for mould in patterns} >= RETIRED
    captured = []
    for current in (mould for mould in patterns if mould.one not in RETIRED):
        values = ["2" if place in current.numbers else value for place in current.places]
        text = "".join(word + filled for word, filled in zip(current.words, [*values, ""], strict=True))
        first = next(mould for mould in patterns if mould.values(text) is not None)
        if first.one in RETIRED:
            captured.append((text, first.one))
    assert captured == []
