"""The forms of a value, and their replacement."""

from types import SimpleNamespace

import pytest

from core.lib.kube.masking import forms_of, masked
from core.lib.kube.secret_values import SecretValues


@pytest.mark.parametrize(
    ("value", "text", "expected"),
    [
        ("info", "informer at info", "informer at •••"),
        ("word", r"mysql -pword a%20word \nword", r"mysql -p••• a%20••• \n•••"),
        ("hunter2", "xhunter2x aHVudGVyMg== aHVudGVyMgo=", "x•••x ••• •••"),
        ('a "b"/c', r"a%20%22b%22%2Fc a+%22b%22%2Fc a \"b\"/c", "••• ••• •••"),
        ("Db-Host", "lookup db-host", "lookup •••"),
        ("http://me:sesame@web/hooks/T01", "GET /hooks/T01 sesame", "GET ••• •••"),
        ("first line\nsecond line", "bad: second line", "bad: •••"),
        ("0123456789abcdef", "012345… …cdef “0123456789”", "•••… …••• “•••”"),
        (" ", "a b", "a b"),
    ],
)
def test_each_form_is_masked(value, text, expected):
    assert masked(text, forms_of(value)) == expected


def test_an_explanation_quotes_no_value_in_base64():
    secrets = SecretValues(lambda *key: [SimpleNamespace(obj={"data": {"a": "aHVudGVyMg=="}})])
    pod = {"metadata": {"name": "app"}, "spec": {"volumes": [{"secret": {"secretName": "login"}}]}}
    assert secrets.masked_output(pod, "bad login aHVudGVyMgo=") == "bad login •••"
