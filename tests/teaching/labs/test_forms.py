"""The forms of the lab pages pass text on unchanged, and reject what cannot be an index."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.http import QueryDict

from core.teaching.labs.forms import SceneActionForm, StepActionForm, UploadForm

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("sent", "applies"), [("", True), ("step=2", True), ("step=1", False), ("step=", False)])
def test_action_applies_only_to_the_step_that_the_page_showed(sent, applies):
    assert StepActionForm(QueryDict(sent)).is_for(2) is applies


@pytest.mark.parametrize(("sent", "answers"), [("", []), ("answer=%20a%0A&answer=%00", [" a\n", "\0"])])
def test_answers_are_kept_as_they_were_sent(sent, answers):
    form = StepActionForm(QueryDict(sent))
    assert form.is_valid()
    assert form.cleaned_data["answer"] == answers


@pytest.mark.parametrize("act", ["", "-1", "1.0", "²", pytest.param("9" * 5000, id="5000 digits")])
def test_scene_must_be_an_index(act):
    assert list(SceneActionForm({"act": act}).errors) == ["act"]


def test_upload_needs_a_file_or_a_name():
    assert not UploadForm({}, {}).is_valid()
    assert UploadForm({"remove": "mine"}, {}).is_valid()
    assert UploadForm({}, {"labs": SimpleUploadedFile("empty.zip", b"")}).is_valid()
