"""The command lines of the control plane's programs, and the Corefile."""

import pytest

from core.kubernetes.apiserver.admission.registry import PLUGINS
from core.kubernetes.controllers import REGISTRY
from core.lib.kubeadm.addons import COREFILE
from core.linux.programs.control_plane import admission
from core.linux.programs.control_plane.controller_manager import CONTROLLERS, disabled_controllers
from core.linux.programs.control_plane.flags import FlagError, parse
from core.linux.programs.coredns.config import load
from core.linux.programs.coredns.corefile import CorefileError
from tests.support.linux.programs.control_plane.coredns import resolvers

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("program", "arguments", "message"),
    [
        ("kube-scheduler", "--bogus=1", "unknown flag: --bogus"),
        ("kube-scheduler", "-foo", "unknown shorthand flag: 'f' in -foo"),
        ("kube-scheduler", "--kubeconfig", "flag needs an argument: --kubeconfig"),
        (
            "kube-scheduler",
            "--leader-elect=maybe",
            'invalid argument "maybe" for "--leader-elect" flag: strconv.ParseBool: parsing "maybe": invalid syntax',
        ),
        ("kube-apiserver", "foo", '"kube-apiserver" does not take any arguments, got ["foo"]'),
        ("etcd", "--bogus=1", "flag provided but not defined: -bogus"),
    ],
)
def test_an_invalid_command_line_gets_the_real_programs_message(program, arguments, message):
    with pytest.raises(FlagError) as raised:
        parse(program, arguments.split())
    assert str(raised.value) == message


def test_a_repeated_list_flag_adds_up_and_any_other_flag_keeps_its_last_value():
    words = "--etcd-servers=a --etcd-servers b --secure-port=1 --secure-port=2 --profiling=F --allow-privileged"
    expected = {"etcd-servers": "a,b", "secure-port": "2", "profiling": "false", "allow-privileged": "true"}
    assert parse("kube-apiserver", words.split()) == expected


def test_the_flags_can_name_every_controller_and_admission_plugin_of_the_simulator():
    assert {loop for _, loop in CONTROLLERS.values() if loop} | {"leader-election"} == {
        loop.name for loop in REGISTRY.values()
    }
    assert set(admission.SIMULATED) == {plugin.name for plugin in PLUGINS if not plugin.is_built_in}


def test_controllers_flag_enables_by_name_alias_and_star():
    assert disabled_controllers(["*", "tokencleaner", "-job-controller"]) == [
        "bootstrap-signer",
        "job",
        "selinux-warning",
    ]
    assert CONTROLLERS.keys() - disabled_controllers(["deployment"]) == {"deployment"}


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("errors", "erors", "Corefile:2 - Error during parsing: Unknown directive 'erors'"),
        ("loadbalance\n}", "loadbalance", "Syntax error: Unexpected EOF"),
        ("health {", "health", "no matching opening brace"),
        ("ttl 30", "tll 30", "plugin/kubernetes: Corefile:10 - Error during parsing: unknown property 'tll'"),
        ("/etc/resolv.conf", "dns.corp", 'plugin/forward: not an IP address or file: "dns.corp"'),
        ("loop", "rewrite name a", "too few arguments"),
        ("loop", "rewrite name regex ( b", "invalid regex"),
        ("loadbalance\n}", "}\n. {\n}", "cannot serve dns://.:53 - it is already defined"),
    ],
)
def test_an_invalid_corefile_is_refused(old, new, message):
    with pytest.raises(CorefileError) as raised:
        load("Corefile", COREFILE.replace(old, new), resolvers)
    assert message in str(raised.value)


def test_no_truncated_corefile_raises_anything_else():
    text = COREFILE.replace("loop", "hosts {\n1.2.3.4 a\nfallthrough\n}\nrewrite stop name suffix .a .b")
    refused = 0
    for end in range(len(text)):
        try:
            load("Corefile", text[:end] + "\n}" * (text[:end].count("{") - text[:end].count("}")), resolvers)
        except CorefileError:
            refused += 1
    assert 0 < refused < len(text)
