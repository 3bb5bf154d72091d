"""The forms of the dashboard's commands, with posted data and with JSON."""

import pytest
from django.http import QueryDict

from core.web.common import forms
from core.web.common.errors import BadRequest

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("form", "posted", "cleaned"),
    [
        (
            forms.FaultForm,
            "verb=kill&target=etcd-0&here=twin",
            {"verb": "kill", "target": "etcd-0", "peer": "", "value": ""},
        ),
        (forms.ResetForm, "to=7", {"to": 7}),
        (forms.ResetForm, "", {"to": None}),
        (forms.ForkForm, "at=1.5", {"at": 1.5}),
        (forms.SpeedForm, "speed=fast", {"speed": None, "to": None}),
        (forms.PluginForm, "plugin=Priority&on=true", {"plugin": "Priority", "on": True}),
        (forms.PluginForm, "plugin=Priority&on=yes", {"plugin": "Priority", "on": False}),
        (forms.ExperimentForm, "verb=guess&target=scheduler", {"verb": "guess", "target": "scheduler", "text": ""}),
    ],
)
def test_posted_data_is_cleaned(form, posted, cleaned):
    assert form.read(QueryDict(posted)) == cleaned


def test_the_editor_gets_its_text_unchanged():
    text = "  a: \0\r\n\n"
    assert forms.EditorForm.read({"text": text})["text"] == text


@pytest.mark.parametrize(
    ("form", "data", "message"),
    [
        (forms.FaultForm, {}, "unknown verb ''"),
        (forms.FaultForm, {"verb": ["kill"], "target": 1}, r"unknown verb \['kill'\]"),
        (forms.FaultForm, {"verb": "kill", "target": None}, "must be strings"),
        (forms.ExperimentForm, {"verb": "start", "target": {}}, "must be strings"),
        (forms.ExperimentForm, {"verb": "start", "target": "x"}, "unknown chaos experiment 'x'"),
        (forms.NewClusterForm, {"members": "three"}, "must be integers"),
        (forms.ResetForm, {"to": "nan"}, "ID of a checkpoint"),
        (forms.ResetForm, {"to": "inf"}, "ID of a checkpoint"),
        (forms.ShareForm, {"verb": "50%"}, "one of: begin, end"),
        (forms.ObjectActionForm, {"verb": "%(x)s"}, "unknown action '%"),
    ],
)
def test_the_first_error_is_reported(form, data, message):
    with pytest.raises(BadRequest, match=message):
        form.read(data)
