"""jq prints what Debian's jq prints, and a hostile filter ends at a limit."""

import json
import shlex
import subprocess

import pytest

from core.linux.kernel.encoding import from_bytes, from_text
from tests.support.linux.kernel.node import Node
from tests.support.soak import in_soak


def pod(name, node, phase, restarts, **labels):
    return {
        "metadata": {"name": name, "labels": labels},
        "spec": {
            "nodeName": node,
            "containers": [{"name": "app", "image": "nginx:1.27"}, {"name": "log", "image": "busybox"}],
        },
        "status": {"phase": phase, "containerStatuses": [{"restartCount": restarts, "ready": phase == "Running"}]},
    }


PODS = [
    pod("web-2", "b", "Running", 3, app="web"),
    pod("web-1", "a", "Running", 0, app="web"),
    pod("db", None, "Pending", 1),
]
INPUT = json.dumps({"items": PODS, "data": {"user": "YWRtaW4=", "tls.crt": "w6Q="}, "note": 'ä\t"x"', "half": 0.5})
COMMANDS = r"""
.
-S -c .items[0]
--tab .data
-r .items[].metadata.name
-j '.items[].metadata.name, 1'
-r '.items[] | select(.status.phase != "Running") | .metadata.name'
-r '.items[] | "\(.metadata.name) on \(.spec.nodeName // "none")"'
-r '.items[] | [.metadata.name, .spec.nodeName, 1, true] | @tsv, @csv'
-c '.items | map({name: .metadata.name, images: [.spec.containers[].image]})'
-c '.items | group_by(.spec.nodeName) | map({node: .[0].spec.nodeName, pods: length})'
-c '.items | sort_by(.status.phase, .metadata.name) | map(.metadata.name) | ., reverse, first, last, join(",")'
-c '[.items[].spec.containers[].image] | unique, length, min, max, index("busybox")'
'[.items[].status.containerStatuses[].restartCount] | add, add / length, (map(. * 2 - 1) | add % 3)'
-c '.items | max_by(.status.containerStatuses[0].restartCount), min_by(.metadata.name) | .metadata'
-c '.data | map_values(@base64d), keys, keys_unsorted, has("user"), ."tls.crt", .["user"], length'
-r '.data | to_entries[] | "\(.key)=\(.value | @base64d)"'
-c '.data | with_entries(select(.key | test("^TLS"; "i")) | .value |= length)'
-c '.items[0] | del(.status, .spec.containers[0]) | .metadata.labels.tier = "x" | .spec.count += 2 | .a //= 1'
-c '.items[].spec.containers[] |= .name | .items[1:] | map(.spec)'
-c '.items[0].metadata | {name, labels, "x-\(.name)": 1, (.name): (1, 2)}'
-c '[.. | .image? // empty], [.. | numbers], [paths(type == "boolean")], [path(.data[])]'
-c '.items[] | if .spec.nodeName == null then 0 elif .spec.nodeName > "a" then "late" else [] end'
-c '.items | any(.status.phase == "Pending"), all(.[]; .spec.nodeName), (map(.metadata.labels.app) | any, all)'
-c '.items[] | .metadata.name | split("-"), startswith("web") and (endswith("1") | not), ltrimstr("web"), .[1:-1]'
-c '.items[0].metadata.name | ascii_upcase, sub("(?<n>[0-9])"; "<\(.n)>"), gsub("[a-z]"; "x"), capture("(?<app>.*)-")'
-c '.items[0] | contains({metadata: {name: "web"}}), ([1, [2, [3]]] | flatten, flatten(1)), . * {spec: {x: 1}}'
-c '.items[] as $pod | $pod.spec.containers[] | {pod: $pod.metadata.name, name}'
-c 'reduce .items[] as $pod ({}; .[$pod.status.phase] += 1)'
-r '.note | ., @json, @base64, @uri, @sh, length, (tojson | fromjson), @sh "echo \(.)"'
-c '.half | ., floor, ceil, round, tostring, -., ("12" | tonumber), 1e3, 10 / 4'
-c '[limit(2; .items[].metadata.name)], first(range(5; 9)), [range(3)] - [1], ([null, true, "a", 1, {}, []] | sort)'
-c 'try error("x") catch ., (.note[]?), .missing.deeper, getpath(["data", "user"]), (null | setpath(["a", 2]; 1))'
--arg node a --argjson n '[1]' -c '.items[] | select(.spec.nodeName == $node) | {$node, n: $n}'
-n '{a: 1 | (. + 1), b: ("x" * 2)}  # a comment'
-s 'length'
-R 'length'
-e .missing
-e .half
-e empty
.items.name
.note[]
'.items[0] + 1'
'.items[] | select('
'{a b}'
'1 / (.half - 0.5)'
""".strip().splitlines()


@pytest.fixture(scope="module")
def box():
    return Node().idle("nicolaka/netshoot")


@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.system
def test_output_and_status(box, command):
    argv = ["jq", *shlex.split(command)]
    real = subprocess.run(argv, input=INPUT.encode(), capture_output=True, timeout=30)
    result = box.exec(*argv, stdin=from_text(INPUT))
    assert (result.out, result.status, bool(result.err)) == (
        from_bytes(real.stdout),
        real.returncode,
        bool(real.stderr),
    )


@pytest.mark.parametrize(
    "source",
    [
        in_soak("[range(1e15)]"),
        "recurse(.)",
        '"x" * 1e12',
        ".[1e12] = 1",
        'reduce range(99) as $i ("x"; . + .)',
        "reduce range(99) as $i (1; [., .])",
        "(" * 5000 + ")" * 5000,
    ],
    ids=lambda source: source[:40],
)
def test_a_hostile_filter_ends_at_the_limit(box, source):
    result = box.exec("jq", "-n", source)
    assert (result.status, "more computation than the simulator allows" in result.err) == (5, True)


@pytest.mark.parametrize("source", ["def f: 1; f", 'include "x"; .', "input_filename", ". as [$a] | $a"])
def test_what_is_missing_is_refused_by_name(box, source):
    result = box.exec("jq", "-n", source)
    assert result.status
    assert "in a jq filter is not simulated" in result.err
