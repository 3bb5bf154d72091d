"""An invalid flag or file stops a component of the control plane, also if a valid one would have no effect."""

import pytest

from tests.support.linux.kernel.node import Node

pytestmark = pytest.mark.quick

REQUIRED = "--etcd-servers=http://127.0.0.1:2379 --service-account-issuer=a --service-account-signing-key-file=/key"
SCHEDULER = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
FILES = {
    "/key": "key",
    "/nonsense": "apiVersion: v1\nkind: Nonsense\n",
    "/misspelled": f"{SCHEDULER}paralelism: 4",
    "/field": SCHEDULER + "profiles: [{plugins: {scor: {}}}]",
    "/twice": SCHEDULER + "profiles: [{schedulerName: a, pluginConfig: [{name: b, args: {}}]}, {schedulerName: a}]",
    "/plugin": SCHEDULER + "profiles: [{plugins: {score: {disabled: [{name: '*'}], enabled: [{name: Nope}]}}}]",
    "/too-large": f"{SCHEDULER}percentageOfNodesToScore: 200",
}
INVALID = {
    "kube-apiserver --feature-gates=Nope=true": "unrecognized feature gate: Nope",
    "kube-apiserver --feature-gates=NodeSwap=false": "feature is locked to true",
    "kube-apiserver --service-node-port-range=abc": 'invalid argument "abc" for "--service-node-port-range" flag',
    "kube-apiserver --max-requests-inflight=-1": "--max-requests-inflight can not be negative value",
    "kube-apiserver --authorization-mode=Node,Webhook": "Webhook's authorization config file not passed",
    "kube-apiserver --runtime-config=batch": "runtime-config invalid key batch",
    "kube-apiserver --tls-min-version=1.3": 'unknown tls version "1.3"',
    "kube-apiserver --authentication-config=/nonsense": 'no kind "Nonsense" is registered',
    "kube-apiserver --audit-policy-file=/nonsense": "loading audit policy file",
    "kube-controller-manager --concurrent-job-syncs=0": "concurrent-job-syncs must be greater than 0, but got 0",
    "kube-controller-manager --leader-elect-lease-duration=5s": "leaseDuration must be greater than renewDeadline",
    "kube-scheduler --bind-address=localhost": 'failed to parse IP: "localhost"',
    "kube-scheduler --config=/misspelled": 'strict decoding error: unknown field "paralelism"',
    "kube-scheduler --config=/too-large": "not in valid range [0-100]",
    "kube-scheduler --config=/field": 'unknown field "profiles[0].plugins.scor"',
    "kube-scheduler --config=/twice": "profiles[1].schedulerName: Duplicate value",
    "kube-scheduler --config=/plugin": 'ScorePlugin "Nope" does not exist',
    "etcd --heartbeat-interval=500": "--election-timeout[1000ms] should be at least as 5 times as",
    "etcd --snapshot-count=-1": 'invalid value "-1" for flag -snapshot-count: parse error',
}


def start(line):
    program, *flags = line.split()
    required = REQUIRED.split() if program == "kube-apiserver" else []
    tag = "3.6.5-0" if program == "etcd" else "v1.37.0"
    return Node().start(f"registry.k8s.io/{program}:{tag}", program, *required, *flags, files=FILES)


@pytest.mark.parametrize("line", INVALID)
def test_an_invalid_value_ends_the_program(line):
    container = start(line)
    assert INVALID[line] in container.log().replace('\\"', '"')
    assert container.record.exits_at is not None


def test_a_real_flag_is_not_unknown():
    log = start("etcd --peer-cert-allowed-hostname=a").log()
    assert "no effect in the simulator: --peer-cert-allowed-hostname\n" in log


def test_a_missing_flag_is_reported_if_its_default_is_not_simulated():
    assert "--authorization-mode=AlwaysAllow (the default)" in start("kube-apiserver").log()
