"""Manifests as texts: what is wrong is said on its line."""

import json

import pytest

from core.terminal.kubectl.manifest.checking import check
from core.terminal.kubectl.manifest.documents import NOT_AN_OBJECT, NOTHING, TEXT_MAX, InvalidManifest, read
from core.terminal.kubectl.manifest.positions import positions_of
from core.terminal.kubectl.manifest.serialization import as_yaml

POD = """\
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels: {app: web}
spec:
  containers:
    - name: a
      image: nginx
    - name: b
      image: redis
      ports:
        - containerPort: 80
          protocol: TCP
"""
LINES = {
    "kind": 2,
    "metadata.labels": 5,
    "metadata.labels.app": 5,
    "spec.containers[1].image": 11,
    '.spec.containers[name="b"].image': 11,
    '.spec.containers[name="b"].ports[containerPort=80,protocol="TCP"].protocol': 14,
    "spec.containers.ports": 12,  # Go's decoder leaves the numbers out
    "spec.containers[0].command": 8,  # is not there: where it would be
    "spec.containers[7]": 7,
    "status.phase": 1,
    "": 1,
}


@pytest.mark.parametrize(("path", "line"), LINES.items(), ids=LINES)
def test_field_stands_on_its_line(path: str, line: int) -> None:
    assert positions_of(POD).line_of(path) == line
    assert positions_of(f"# a remark\n{POD}", 40).line_of(path or "kind") == 41 + (line if path else 2)


def test_documents_are_parted_and_know_where_they_begin() -> None:
    text = f"# first\n---\n{POD}--- # another\n\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop\n---\n"
    pod, namespace = read(text.replace("\n", "\r\n"))
    assert (pod.line, pod.row.name) == (3, "pods")
    assert (namespace.line, namespace.spot.line_of("metadata.name")) == (19, 22)


def test_list_is_its_items() -> None:
    text = (
        "apiVersion: v1\nkind: List\nitems:\n  - apiVersion: v1\n    kind: Pod\n  - apiVersion: v1\n    kind: Secret\n"
    )
    assert [(document.row.kind, document.line) for document in read(text)] == [("Pod", 4), ("Secret", 6)]


WRONG = {
    "nothing": ("# to do\n", [(1, NOTHING)]),
    "no object": ("a: b", [(1, NOT_AN_OBJECT)]),
    "no YAML": (f"{POD}---\nkind: [", [(16, "did not find expected node content")]),
    "a tab": ("kind: Pod\n\tapiVersion: v1", [(2, "found a tab character that violates indentation")]),
    "an alias": ("kind: &a Pod\napiVersion: *a", [(1, "anchors, aliases and merge keys are not supported")]),
    "an unknown kind": ("apiVersion: v1\nkind: Pot", [(2, 'no matches for kind "Pot" in version "v1"')]),
    "two at once": (
        "kind: A\napiVersion: v1\n---\na: b",
        [(1, 'no matches for kind "A" in version "v1"'), (4, NOT_AN_OBJECT)],
    ),
}


@pytest.mark.parametrize(("text", "faults"), WRONG.values(), ids=WRONG)
def test_text_that_cannot_be_read_says_where(text: str, faults: list[tuple[int, str]]) -> None:
    with pytest.raises(InvalidManifest) as unreadable:
        read(text)
    assert unreadable.value.faults == faults
    assert check(text) == faults


MISFITS = {
    "a field it does not have": (
        POD.replace("image: redis", "imag: redis"),
        [(11, 'unknown field "spec.containers[1].imag": did you mean image?')],
    ),
    "two of them": (
        POD.replace("labels:", "lables:").replace("ports:", "xyz:"),
        [
            (5, 'unknown field "metadata.lables": did you mean labels?'),
            (12, 'unknown field "spec.containers[1].xyz"'),
        ],
    ),
    "a value of another type": (
        POD.replace("containerPort: 80", "containerPort: http"),
        [(13, "spec.containers.ports.containerPort must be of type int32, not string")],
    ),
    "nothing wrong": (POD, []),
}


@pytest.mark.parametrize(("text", "faults"), MISFITS.values(), ids=MISFITS)
def test_schema_is_enough_to_find_it(text: str, faults: list[tuple[int, str]]) -> None:
    assert check(text) == faults


@pytest.mark.parametrize(
    "text",
    [
        f"\ufeff# comment\n---\n{POD}",
        f"\ufeff---\n\ufeff\n{POD}",
        f"# comment\n---\n{POD}".replace("\n", "\r"),
        f"# comment\n---\n{POD}".replace("\n", "\r\n"),
    ],
    ids=["byte order mark", "concatenated files", "CR", "CRLF"],
)
def test_a_manifest_is_read_however_it_was_saved(text):
    (document,) = read(text)
    assert (document.obj, document.line) == (read(POD)[0].obj, 3)


@pytest.mark.parametrize("key", ["😀", "k" * 2000, "\x7f"], ids=["emoji", "long key", "control character"])
def test_json_that_is_no_yaml_is_read(key):
    item = {"apiVersion": "v1", "kind": "ConfigMap", "data": {key: "😀"}}
    for is_ascii in (True, False):
        text = json.dumps({"kind": "List", "items": [item, item]}, indent=1, ensure_ascii=is_ascii)
        assert [document.obj for document in read(text)] == [item, item]


def test_a_fault_after_an_escaped_emoji_is_on_its_line():
    text = json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "data": {"a": "😀"}, "dtaa": {}}, indent=1)
    assert [fault.line for fault in check(text)] == [7]


@pytest.mark.parametrize("value", ["1234e567", "1234e56", "y", "N", "0o17", "1_0e5", "089"])
def test_a_string_that_looks_like_a_number_survives_the_editor(value):
    obj = {"apiVersion": "v1", "kind": "ConfigMap", "data": {"title": value}}
    assert read(as_yaml(obj))[0].obj == obj


def test_the_size_limit_is_named():
    assert check("#" * (TEXT_MAX + 1)) == [(1, "the manifest is too large: the limit is 1536 KiB")]


@pytest.mark.parametrize(("gap", "lines"), [("\n\n", [1, 4, 7]), ("", [1, 2, 3])])
def test_json_objects_need_no_separator(gap, lines):
    text = gap.join(f'{{"apiVersion": "v1", "kind": "Namespace",\n"metadata": {{"name": "{name}"}}}}' for name in "abc")
    found = read(text)
    assert [each.obj["metadata"]["name"] for each in found] == ["a", "b", "c"]
    assert [each.line for each in found] == lines
    with pytest.raises(InvalidManifest):
        read(text[:-1])
