"""Saying something now, and knowing again what was noted."""

import asyncio
import time

import pytest

from core.journal.terms import term
from core.language import decimal, language, noted, noted_n, retold, speaking, tr, trc, trn
from core.language.notes import LENGTH_MAX


def test_a_language_is_spoken_until_its_block_ends_however_it_does():
    with pytest.raises(KeyError), speaking("de"):
        raise KeyError
    assert language() == "en"


async def test_each_task_speaks_its_own():
    async def say(code):
        with speaking(code):
            await asyncio.sleep(0)
            return term("stopped")

    assert await asyncio.gather(say("de"), say("en")) == ["gestoppt", "stopped"]


@speaking("de")
def test_what_a_catalogue_lacks_is_said_as_it_is():
    assert [tr(""), tr("{no} message"), trc("nowhere", "stopped"), term("killed")] == [
        "",
        "{no} message",
        "stopped",
        "killed",
    ]


@speaking("de")
def test_only_fractions_get_a_comma():
    assert tr("{member} waited {seconds:.1f} s", member="10.0.0.1", seconds=1.54) == "10.0.0.1 hat 1,5 s gewartet"
    assert decimal("0.25") == "0,25"


@speaking("de")
def test_a_number_chooses_the_form():
    said = [trn("{count} member alive", "{count} members alive", count) for count in range(3)]
    assert said == ["0 Mitglieder am Leben", "1 Mitglied am Leben", "2 Mitglieder am Leben"]


@speaking("de")
def test_a_note_is_english_whoever_makes_it():
    assert noted("grace {grace:g} s", grace=0.5) == "grace 0.5 s"
    assert noted_n("wrote {count} slice", "wrote {count} slices", 1) == "wrote 1 slice"


RETOLD = {
    "valid": "gültig",
    "deleted valid": "hat valid gelöscht",
    "deleted {name}": "hat {name} gelöscht",
    "grace 0.5 s": "Frist 0,5 s",
    "got 10.0.0.1": "hat 10.0.0.1 bekommen",
    "created 1 pod": "hat 1 Pod angelegt",
    "created 2 pods": "hat 2 Pods angelegt",
    "charged to a, b": "angerechnet auf a, b",
    "“Full disk” began": "„Volle Platte“ hat begonnen",
    "“My own; at last” began": "„My own; at last“ hat begonnen",
    "set: within limits": "gesetzt: „within limits“",
    "back-off, since a:1.2 could not be pulled twice": "Back-off, weil sich a:1.2 zweimal nicht laden ließ",
    "5 of 5 alive, 1 cut off: one may fail": "5 von 5 am Leben, 1 getrennt: eines darf ausfallen",
    "a takes no new pods; Cannot evict pod": "a nimmt keine neuen Pods an; Cannot evict pod",
    "line 1: there is no verb 'x'; there are: a, b; line 2: it has no title": (
        "Zeile 1: es gibt kein Verb 'x'; es gibt: a, b; Zeile 2: es hat keinen Titel"
    ),
    "The scheduler created Pod a and changed Pod b and deleted Pod c": (
        "Der Scheduler hat Pod a angelegt und hat Pod b geändert und hat Pod c gelöscht"
    ),
    "The kubelet on a deleted Pod b and wanted to change Pod c, and was refused: it is gone": (
        "Das Kubelet auf a hat Pod b gelöscht und wollte Pod c ändern und wurde abgewiesen: „it is gone“"
    ),
}


@pytest.mark.parametrize("note", RETOLD)
def test_a_note_is_retold(note):
    assert retold(note) == note
    with speaking("de"):
        assert retold(note) == RETOLD[note]


@pytest.mark.parametrize(
    "text",
    [
        "",
        "web-1",
        "kubelet has disk pressure",
        "Preempted by pod 1 on node worker-1",
        "create Pod web-0 in StatefulSet web successful",
        "may not be specified for non-apply patch",
        "Pod sandbox changed, it will be killed and re-created.",
        "grace many s",
        "pods, nodes",
        pytest.param("deleted " + "a" * LENGTH_MAX, id="too long"),
    ],
)
def test_what_only_looks_like_a_note_stays(text):
    with speaking("de"):
        assert retold(text) == text


@pytest.mark.parametrize(
    "piece", ["a, ", "a and b on c has ", "line 1: ", "deleted a; ", "“", "may got the a on ", "a is gone, "]
)
def test_no_text_takes_long(piece):
    with speaking("de"):
        retold("the catalogue is read")
        began = time.process_time()
        retold((piece * LENGTH_MAX)[:LENGTH_MAX])
    assert time.process_time() - began < 0.5
