"""No value of a setting and no edit of a node's files ends in an internal error."""

import json
import logging
import re
from contextlib import suppress
from functools import reduce
from random import Random

import pytest

from core.kubernetes.kubelet.startup.options import all_settings
from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.nodefs import CONTAINERD_CONFIG
from core.lib.kube.settings.setting import read_declarations
from core.lib.kubeadm import manifests, paths
from core.linux.programs.control_plane import flags
from core.linux.programs.control_plane.validation import flag_errors
from core.linux.programs.coredns import validation
from core.linux.programs.coredns.config import load
from core.linux.programs.coredns.corefile import CorefileError
from core.linux.programs.servers.nginx import directives
from core.linux.programs.servers.nginx.config import Sources, build
from core.linux.programs.servers.nginx.syntax import ConfigError
from tests.support.configuration.kubelet import start
from tests.support.linux.programs.node.shell import on_node
from tests.support.world import World

NODE, SEEDS, EDITS = "control-plane-1", range(1), 13
WORDS = (
    "",
    "0",
    "-1",
    "1.5",
    "9" * 30,
    "abc",
    "true",
    "null",
    "[]",
    "{}",
    "[1]",
    "{a: b}",
    "é²",
    "/",
    ":",
    "a=b",
    "5s",
    "nan",
)
VALUES = (
    *WORDS,
    -1,
    1 << 62,
    1.5,
    True,
    [{}],
    [None],
    ["a"],
    {"memory": "1e99"},
    {"memory.available": "%"},
    {"a": None},
)
FILES = (
    *map(paths.manifest, manifests.COMPONENTS),
    *(
        paths.KUBELET_CONFIG,
        paths.KUBELET_FLAGS,
        paths.KUBELET_CONF,
        paths.KUBELET_DROP_IN,
        CONTAINERD_CONFIG,
        paths.CA,
    ),
    *("/etc/kubernetes/scheduler.conf", "/etc/resolv.conf", "/etc/cni/net.d/10-cluster-viz.conflist"),
)


def mutated(text, random):
    """Delete, repeat, indent or cut a line, or replace its value."""
    lines = text.splitlines()
    line = lines[index := random.randrange(len(lines))]
    with_value = re.sub(r"(=|: |^nameserver ).*", lambda found: found[1] + random.choice(WORDS), line)
    lines[index] = random.choice(("", f"{line}\n{line}", f"  {line}", line[: len(line) // 2], *[with_value] * 6))
    return "\n".join(lines) + "\n"


@pytest.mark.parametrize("seed", SEEDS)
def test_no_edit_of_a_file_on_a_node_causes_an_internal_error(db, caplog, seed):
    world, random = World(layout="kubeadm", members=1, workers=1), Random(seed)
    files = NodeFiles(world.host.volumes, NODE, world.host.tasks)
    originals = {path: files.read(path) for path in FILES}
    for path in random.sample(FILES, EDITS):
        files.write({path: (text := mutated(originals[path], random))}, world.now)
        line = "systemctl daemon-reload; systemctl restart containerd kubelet; sleep 5; crictl ps -a"
        assert "internal error" not in on_node(world, NODE, line).output, text
        assert not [record for record in caplog.records if record.levelno >= logging.ERROR], text
        files.write({path: originals[path]}, world.now)


@pytest.mark.parametrize("program", [*manifests.COMPONENTS, "kube-proxy"])
def test_each_flag_of_the_control_plane_accepts_a_value_or_says_why_not(program):
    for name in flags.settings_of(program):
        for word in WORDS:
            with suppress(flags.FlagError):
                assert all(flag_errors(program, flags.parse(program, [f"--{name}={word}"]))), name


def test_the_kubelet_starts_or_says_why_not():
    random = Random(0)
    for name, setting in all_settings().items():
        top, *inner = name.split(".")
        value = reduce(lambda value, key: {key: value}, reversed(inner), random.choice(VALUES))
        for given in (f"{top}: {json.dumps(value)}", f"--{setting.flag or name}={random.choice(WORDS)}"):
            assert re.search('Started kubelet|"command failed" err="[^"]', start(given))


def test_each_directive_of_nginx_and_coredns_is_accepted_or_refused():
    random, refused = Random(0), set()
    for count in range(4):
        for name in read_declarations(directives.DECLARATIONS)["directives"]:
            line = " ".join([name, *map(repr, random.choices(WORDS, k=count))])
            try:
                build(Sources("/n", "", (("/n", f"events {{}} http {{ {line}; server {{}} }}"),), ()))
            except ConfigError:
                refused.add(name)
        for plugin, options in read_declarations(validation.DECLARATIONS).items():
            for name in options:
                line = " ".join([name, *random.choices(WORDS, k=count)])
                block = line if plugin == "plugins" else f"{plugin} {{\n{line}\n}}"
                try:
                    load("Corefile", f". {{\n{block}\n}}", lambda path: None)
                except CorefileError:
                    refused.add(name)
    assert {"gzip", "lameduck"} <= refused
