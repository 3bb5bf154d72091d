"""Each substitute gives the result of its library, or refuses."""

import copy
import dataclasses
import datetime
import enum
import gzip
import json
from pathlib import Path
from random import Random

import orjson
import pytest
import regex
import yaml

from core.browser import platform
from core.browser.substitutes import isal, jsonschema_rs, libyaml
from core.browser.substitutes import orjson as pure_json
from core.browser.substitutes import regex as pure_regex
from core.lib.apimachinery import compiled, structs
from core.lib.kube.go import yaml as go_yaml
from core.lib.kube.resources import TABLE
from core.linux.programs import patterns
from core.simulator.engine.history.clusterfile.writing import GZIP, LEVEL

SCALARS = [None, True, False, 0, 1, -7, 2**31, 2**63, 1.0, 0.25, "", "a b", 'ü"\\\n\0\x7f', "😀", "1Gi", "1\n", "YQ=="]
MANIFEST = """\
apiVersion: v1
kind: Pod
metadata:
  name: web  # a comment
  creationTimestamp: "2026-01-31T00:00:00Z"
  labels: {app: web, tier: 'a b'}
spec:
  hostNetwork: true
  containers:
  - name: web
    args: [wget, http://web/?a=1]
    ports:
    - containerPort: 80
    resources:
      limits: {memory: 1Gi}
status: {}
"""


def outcome(errors, function, *arguments, **options):
    try:
        return repr(function(*arguments, **options))
    except errors:
        return "error"


def random_value(draw, depth=3):
    parts = [random_value(draw, depth - 1) for _ in range(draw.randint(0, depth))]
    return draw.choice([draw.choice(SCALARS), parts, {str(draw.choice(SCALARS)): each for each in parts}])


def with_typo(draw, text, characters):
    at = draw.randrange(len(text) - 1 or 1)
    return text[:at] + draw.choice(["", *characters]) + text[at + draw.randint(0, 1) :]


@pytest.mark.parametrize("option", [None, orjson.OPT_SORT_KEYS, orjson.OPT_INDENT_2 | orjson.OPT_APPEND_NEWLINE])
def test_json_is_written_as_by_orjson(option):
    for value in map(random_value, map(Random, range(500))):
        assert pure_json.dumps(value, option=option) == orjson.dumps(value, option=option)


def test_other_types_are_written_as_by_orjson():
    record = dataclasses.make_dataclass("Record", ["shown", "_hidden"])((1, {2}), 3)
    time = datetime.datetime(2026, 1, 2, tzinfo=datetime.UTC)
    for value in (record, time, enum.Enum("Color", "RED").RED, [float("inf"), record], "\ud800", object()):
        assert outcome(TypeError, pure_json.dumps, value, list) == outcome(TypeError, orjson.dumps, value, list)
    assert pure_json.dumps([pure_json.Fragment(b'{"a":1}')]) == orjson.dumps([orjson.Fragment(b'{"a":1}')])


def test_json_is_read_as_by_orjson():
    texts = [with_typo(draw, json.dumps(random_value(draw)), '9e-,"\\]\n') for draw in map(Random, range(2000))]
    for text in [*texts, "NaN", "1e999", "9" * 5000, b"\xff", "\ufeff1", '"\ud800"', memoryview(b"1"), None]:
        assert outcome(json.JSONDecodeError, pure_json.loads, text) == outcome(ValueError, orjson.loads, text), text


@pytest.mark.parametrize("text", ["[" * 300, '{"]\\"":' * 300, '["\\\\",' * 300, "1 " + "[" * 300], ids=len)
def test_deep_json_is_refused_before_it_is_parsed(text):
    with pytest.raises(json.JSONDecodeError, match="depth limit"):
        platform.decode_shallow(json.JSONDecoder(), text)


def test_a_later_document_of_a_stream_is_parsed_in_python():
    assert platform.decode_shallow(json.JSONDecoder(), "1 [2] 3", 2) == ([2], 5)
    with pytest.raises(RecursionError):
        platform.decode_shallow(json.JSONDecoder(), "1 " + "[" * 700, 2)


def test_siblings_and_brackets_in_strings_add_no_depth():
    value = [['"[' * 600, "\\"], *[{}] * 600]
    assert platform.decode_shallow(json.JSONDecoder(), json.dumps(value))[0] == value


def places(value):
    for key in value if isinstance(value, dict) else range(len(value)) if isinstance(value, list) else ():
        yield value, key
        yield from places(value[key])


@pytest.mark.parametrize(
    ("module", "build"), [(compiled, compiled.validator), (structs, structs.completeness_validator)]
)
def test_schemas_accept_the_same_objects(monkeypatch, module, build):
    secret = {"kind": "Secret", "metadata": {"name": "a"}, "data": {"a": "YQ=="}}
    verdicts = set()
    for valid in (yaml.load(MANIFEST, yaml.CSafeLoader), secret):
        resource = next(each for each in TABLE if each.kind == valid["kind"])
        real = build(resource)
        with monkeypatch.context() as patch:
            patch.setattr(module, "jsonschema_rs", jsonschema_rs)
            pure = build.__wrapped__(resource)
        for draw in map(Random, range(1500)):
            parent, key = draw.choice(list(places(changed := copy.deepcopy(valid))))
            parent[key] = random_value(draw, 1)
            assert pure.is_valid(changed) == real.is_valid(changed), changed
            verdicts.add(real.is_valid(changed))
    assert verdicts == {True, False}


@pytest.mark.soak
def test_the_schemas_of_every_kind_compile(monkeypatch):
    stored = [each for each in TABLE if "create" in each.verbs]
    objects = [{"metadata": {"name": name}, "spec": {}} for name in ("a", 1)]
    for module, build in ((compiled, compiled.validator), (structs, structs.completeness_validator)):
        expected = [list(map(build(each).is_valid, objects)) for each in stored]
        monkeypatch.setattr(module, "jsonschema_rs", jsonschema_rs)
        assert [list(map(build.__wrapped__(each).is_valid, objects)) for each in stored] == expected


def random_pattern(draw, depth=2):
    atoms = ["a", "b", "ab", ".", "[[:alpha:]]", "[^[:space:]a]", "[]a[]", "[[:punct:]1-]", r"\w"]
    atoms += [f"({random_pattern(draw, depth - 1)})"] * 3 if depth else []
    branches = ["".join(draw.choice(atoms) + draw.choice(["", "", "+", "?", "{1,2}"]) for _ in "12") for _ in "12"]
    return draw.choice(["", "", "^", r"\<"]) + "|".join(branches) + draw.choice(["", "", "$", r"\>"])


def test_posix_patterns_find_the_same_longest_match():
    for draw in map(Random, range(300)):
        source = patterns.translate(random_pattern(draw, 1), patterns.EXTENDED)
        real, pure = (each.compile(source, each.ASCII | each.POSIX) for each in (regex, pure_regex))
        for _ in range(4):
            text, start = "".join(draw.choices("aaabb 1-[", k=8)), draw.randrange(3)
            expected, found = real.search(text, start), pure.search(text, start)
            assert (found and found.regs) == (expected and expected.regs), (source, text, start)


@pytest.mark.parametrize("name", pure_regex.CLASSES)
def test_posix_classes_have_the_same_characters(name):
    text, source = "".join(map(chr, range(256))), f"[[:{name}:]]"
    assert pure_regex.compile(source, pure_regex.ASCII).findall(text) == regex.findall(source, text, regex.ASCII)


@pytest.mark.parametrize("source", ["(?p)ab|abcd", "(?<text>b.)", "(?<!b)[b-d]", r"\h.\z", "(?:(?i)AB)", "[(?<&&]"])
def test_perl_patterns_find_the_same_match(source):
    expected, found = (each.compile(source).search("Pabcd &") for each in (regex, pure_regex))
    assert (found.regs, found.groupdict()) == (expected.regs, expected.groupdict())


@pytest.mark.parametrize(
    "source",
    [r"a\Kb", r"\p{L}", "(?<=a+)b", "(?|(a)|(b))", "a(?i)b", "[[:^alpha:]]", r"[\w-.]", "(a(?1)?)", "a(*SKIP)b"],
)
def test_missing_syntax_is_not_reported_as_invalid(source):
    regex.compile(source)
    with pytest.raises(NotImplementedError, match="installed product"):
        pure_regex.compile(source)


def events(text, loader):
    try:
        return [(type(each), getattr(each, "value", None)) for each in yaml.parse(text, loader)]
    except yaml.MarkedYAMLError as error:
        return error.problem, error.problem_mark.line


def test_yaml_with_a_typo_has_the_result_or_the_error_of_libyaml():
    for draw in map(Random, range(600)):
        text = with_typo(draw, MANIFEST, "\t\t\t \n:-?\"'[}*|#@")
        assert events(text, libyaml.Loader) == events(text, yaml.CSafeLoader), text


def test_the_yaml_of_the_product_is_read_as_by_libyaml():
    files = sorted(Path(platform.__file__).parents[1].rglob("*.yaml"))
    for file in Random(0).sample(files, 15):
        assert events(file.read_bytes(), libyaml.Loader) == events(file.read_bytes(), yaml.CSafeLoader), file


def test_yaml_is_written_with_the_same_meaning(monkeypatch):
    pod = yaml.load(MANIFEST, yaml.CSafeLoader)
    expected = go_yaml.dump(pod)
    monkeypatch.setattr(go_yaml, "_Dumper", type("Dumper", (yaml.SafeDumper,), dict(vars(go_yaml._Dumper))))
    assert go_yaml.dump(pod) == expected
    for value in map(random_value, map(Random, range(200))):
        assert yaml.load(go_yaml.dump(value), yaml.CSafeLoader) == value


def test_a_cluster_file_is_still_gzip():
    packing = isal.isal_zlib.compressobj(LEVEL, wbits=GZIP)
    assert gzip.decompress(packing.compress(b"data") + packing.flush()) == b"data"
