"""`-o kyaml` prints what kubectl prints, and a YAML parser reads the same value from it."""

import pytest
import yaml

from core.terminal.kubectl.printers.formats import PLAIN
from tests.support.terminal.kubectl.programs import run

pytestmark = pytest.mark.quick

PRINTED = r"""---
{
  data: {
    a: "\
       x\n\
      \  y\n\
       \n\
       "q" z\
      ",
    b: "\
       l\n\
      ",
    "on": "1",
  },
  items: [{
    port: 443,
  }, {
    empty: {},
  }],
  names: [
    "a",
    true,
  ],
}
""".replace('"q"', r"\"q\"")


def test_the_layout_is_that_of_kubectl():
    data = {"a": 'x\n  y\n\n"q" z', "b": "l\n", "on": "1"}
    assert PLAIN["kyaml"]({"names": ["a", True], "items": [{"port": 443}, {"empty": {}}], "data": data}) == PRINTED


@pytest.mark.parametrize(
    "text",
    [
        "",
        "no",
        "~",
        "1e3",
        "0x1F",
        "1_0",
        "2027-01-05",
        ".inf",
        "-a",
        "a.b/c",
        "a: b",
        "\t\n\t",
        " \n ",
        "\\\n",
        "\0\x7f\x85é",
    ],
)
def test_each_key_and_string_is_read_back(text):
    value = {text: [text, None, 1.5, []]}
    assert yaml.safe_load(PLAIN["kyaml"](value)) == value


async def test_the_format_works_with_a_real_kubectl_that_lacks_it(cluster, recorder):
    process, status = await run(cluster, "kubectl create configmap a --dry-run=client -o kyaml")
    assert (status, recorder.calls()) == (0, [])
    assert process.stdout.startswith(b'---\n{\n  apiVersion: "v1",\n  kind: "ConfigMap",\n')
