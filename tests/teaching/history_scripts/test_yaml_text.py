"""The YAML of a captured object."""

import pytest
import yaml

from core.lib.kube.manifests import merge_patch
from core.teaching.history_scripts.yaml_text import as_yaml
from core.teaching.parsing.variants import VARIABLE

TEXTS = [
    "---\nkind: act\n---",
    "{{app}} {{{unknown}}} `code` C:\\dir\\",
    "yes: 'no' # \"n\" &a *a !!tag \u2028--- Größe 🙂",
    "n",
    "1e3",
]


@pytest.mark.parametrize("text", TEXTS)
def test_a_value_stays_one_string_and_is_no_variable(text):
    dumped = as_yaml({"field": text})
    assert (yaml.safe_load(dumped), len(dumped.splitlines())) == ({"field": text}, 1)
    assert not VARIABLE.search(dumped)


def test_a_merge_patch_has_only_the_differences():
    before, after = {"a": {"b": 1, "c": 2}, "d": [1]}, {"a": {"b": 1, "e": 3}, "d": [1]}
    assert merge_patch(before, after) == {"a": {"c": None, "e": 3}}
