"""Storing drafts."""

import pytest

from core.teaching.material import drafts
from tests.support.teaching.drafts import LAB, lab_draft

pytestmark = [pytest.mark.quick, pytest.mark.django_db]


def test_two_tabs_keep_each_others_changes():
    draft = lab_draft()
    drafts.change(draft, lambda folder: folder.with_text("one", "First."))
    newest = drafts.change(draft, lambda folder: folder.with_text("two", "Second."))
    assert [part.text for part in drafts.folder_of(newest).parts] == ["First.", "Second."]
    assert drafts.change(draft, lambda folder: folder).version == newest.version == draft.version + 2


def test_two_tabs_keep_each_others_state():
    draft = lab_draft()
    other_tab = drafts.owned_by(None).get()
    drafts.update_state(draft, first=1, gone=1)
    drafts.update_state(other_tab, second=2, gone=None)
    assert drafts.owned_by(None).get().editor_state == {"first": 1, "second": 2}


@pytest.mark.parametrize(("title", "name"), [("Why three", "why-three-2"), ("试验", "lab"), ("1. Größe/2", "grosse-2")])
def test_a_draft_gets_a_free_name(title, name):
    assert drafts.create(None, "lab", LAB | {"lab.yaml": f"title: {title}".encode()}).name == name


def test_the_size_and_the_number_of_drafts_are_limited(monkeypatch):
    with pytest.raises(drafts.DraftRefused, match="at most 200 files and 4096 KiB"):
        drafts.create(None, "lab", LAB | {"large.png": bytes(4 << 20)})
    monkeypatch.setattr(drafts, "DRAFTS_MAX", 1)
    lab_draft()
    with pytest.raises(drafts.DraftRefused, match="at most 1 drafts"):
        lab_draft()
