"""Saying something now, and knowing again what was noted."""

import asyncio

import pytest

from core.journal.terms import term
from core.lib.language import decimal, language, noted, noted_n, speaking, tr, translate_noted, trc, trn
from core.lib.language.notes import LENGTH_MAX
from tests.support.work import costing_less_than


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
    said = [trn("{count} member running", "{count} members running", count) for count in range(3)]
    assert said == ["0 Mitglieder laufen", "1 Mitglied läuft", "2 Mitglieder laufen"]


@speaking("de")
def test_a_note_is_english_whoever_makes_it():
    assert noted("grace period {grace:g} s", grace=0.5) == "grace period 0.5 s"
    assert noted_n("wrote {count} EndpointSlice", "wrote {count} EndpointSlices", 1) == "wrote 1 EndpointSlice"


RETOLD = {
    "valid": "gültig",
    "deleted valid": "hat valid gelöscht",
    "deleted {name}": "hat {name} gelöscht",
    "grace period 0.5 s": "Grace Period 0,5 s",
    "assigned the address 10.0.0.1": "hat die Adresse 10.0.0.1 zugewiesen",
    "created 1 Pod": "hat 1 Pod angelegt",
    "created 2 Pods": "hat 2 Pods angelegt",
    "counted against a, b": "angerechnet auf a, b",
    "“Full disk” was started": "„Volle Platte“ wurde gestartet",
    "“My own; at last” was started": "„My own; at last“ wurde gestartet",
    "set: within limits": "gesetzt: „within limits“",
    "backing off because pulling a:1.2 failed twice": "Back-off, weil sich a:1.2 zweimal nicht laden ließ",
    "5 of 5 running, 1 partitioned: tolerates one failure": "5 von 5 in Betrieb, 1 getrennt: verkraftet einen Ausfall",
    "a is cordoned; Cannot evict pod": "a ist gesperrt (Cordon); Cannot evict pod",
    "line 1: unknown verb 'x'; choose from: a, b; line 2: the experiment has no title: add a `title` line": (
        "Zeile 1: unbekanntes Verb 'x'; zur Auswahl stehen: a, b; Zeile 2: das Experiment hat keinen Titel: Füge "
        "eine Zeile `title` hinzu"
    ),
    "The scheduler created Pod a and changed Pod b and deleted Pod c": (
        "Der Scheduler hat Pod a angelegt und hat Pod b geändert und hat Pod c gelöscht"
    ),
    "The kubelet on a deleted Pod b and tried to change Pod c, but the request was rejected: it is gone": (
        "Das Kubelet auf a hat Pod b gelöscht und wollte Pod c ändern, aber die Anfrage wurde abgelehnt: „it is gone“"
    ),
}


@pytest.mark.parametrize("note", RETOLD)
def test_a_note_is_retold(note):
    assert translate_noted(note) == note
    with speaking("de"):
        assert translate_noted(note) == RETOLD[note]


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
        "grace period many s",
        "pods, nodes",
        pytest.param("deleted " + "a" * LENGTH_MAX, id="too long"),
    ],
)
def test_what_only_looks_like_a_note_stays(text):
    with speaking("de"):
        assert translate_noted(text) == text


@pytest.mark.parametrize(
    "piece", ["a, ", "a and b on c has ", "line 1: ", "deleted a; ", "“", "may got the a on ", "a is gone, "]
)
def test_no_text_takes_long(piece):
    with speaking("de"):
        translate_noted("the catalogue is read")
        with costing_less_than(50):  # a regular expression backtracks within one call
            translate_noted((piece * LENGTH_MAX)[:LENGTH_MAX])
