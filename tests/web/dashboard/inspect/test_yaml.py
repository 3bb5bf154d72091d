"""Objects as highlighted YAML: every part is told apart, and nothing of it is markup."""

import html
import json
import re
from random import Random

import pytest

from core.lib.apimachinery import plainyaml
from core.lib.kubeadm import documents
from core.linux.kernel.encoding import to_text
from core.linux.programs.node import crictl_output
from core.terminal.kubectl.manifest.serialization import as_yaml
from core.terminal.kubectl.printers.formats import print_yaml
from core.web.dashboard.inspect.widgets.yaml import highlighted

LINES = {
    "a text": ({"kind": "Pod"}, '<span class="key">kind</span>:<span class="text"> Pod</span>'),
    "a number": ({"replicas": 3}, '<span class="key">replicas</span>:<span class="number"> 3</span>'),
    "a text of digits": ({"uid": "007"}, "&quot;007&quot;"),
    "a key above others": ({"spec": {"a": 1}}, '<span class="key">spec</span>:\n  <span class="key">a</span>:'),
    "an item of a list": ({"items": [{"name": "a"}]}, '- <span class="key">name</span>:<span class="text"> a</span>'),
    "a key with a path": ({"example.com/a": "b"}, '<span class="key">example.com/a</span>:'),
    "markup in a value": ({"note": "<script>"}, "&lt;script&gt;"),
    "markup in a key": ({"<b>": "x"}, "&lt;b&gt;"),
}


@pytest.mark.parametrize(("obj", "line"), LINES.values(), ids=LINES)
def test_line(obj: dict, line: str) -> None:
    assert line in highlighted(obj)


def test_order_is_that_of_the_object_and_managed_fields_are_left_out() -> None:
    obj = {"kind": "Pod", "apiVersion": "v1", "metadata": {"name": "web", "managedFields": [{"manager": "kubectl"}]}}
    keys = re.findall(r'class="key">(\w+)', highlighted(obj))
    assert keys == ["kind", "apiVersion", "metadata", "name"]
    assert "managedFields" in obj["metadata"], "objects are shared: they are not changed"


PIECES = [
    *"yYnN~=#:-'\"|>&*!%@ \t\n\r\x85\u2028\x00\xa0ü😀",
    "<<",
    "1e3",
    "0x1f",
    "1_0",
    "0o7",
    ".5",
    "1:30",
    "null",
    "on",
]
PIECES += [".inf", "2026-01-01", "---", "...", ": ", " #", "word " * 30, "\n\n"]


def random_value(random, depth=2):
    def text():
        return "".join(random.choices(PIECES, k=random.choice((0, 1, 1, 2, 5))))

    if depth == 0 or random.random() < 0.4:
        return random.choice((text(), text(), text(), None, True, 2**63 - 1, 1e21, -0.5))
    items = [random_value(random, depth - 1) for _ in range(random.randrange(4))]
    return items if random.random() < 0.3 else {text(): item for item in items}


@pytest.mark.parametrize(
    "write",
    [
        lambda obj: html.unescape(re.sub("</?span[^>]*>", "", highlighted(obj))),
        lambda obj: to_text(crictl_output.document(obj, "yaml")),
        print_yaml,
        as_yaml,
        documents.dump,
    ],
    ids=["panel", "crictl", "kubectl", "editor", "kubeadm"],
)
def test_the_api_reads_printed_yaml_as_the_same_object(write):
    random = Random(1)
    for _ in range(500):
        obj = {"metadata": {}, "spec": random_value(random)}
        loaded, warnings = plainyaml.load(write(obj).encode(), 32)
        assert json.dumps(loaded, sort_keys=True) == json.dumps(obj, sort_keys=True)
        assert not warnings


def test_several_lines_are_a_literal_block():
    assert "|</span>\n  one\n  two\n" in highlighted({"metadata": {}, "text": "one\ntwo\n"})
