"""etcdctl against the members of a cluster: certificates, output, quorum and maintenance."""

import json

import pytest

from core.kubernetes.etcd import group_status, space
from core.simulator.faults import act
from tests.support.linux.programs.node.etcd import MANIFEST, PKI, etcd_log, etcd_world, succeed, with_credentials
from tests.support.linux.programs.node.shell import on_node, on_workstation

pytestmark = pytest.mark.django_db

FLAGS = f"--cacert={PKI}/ca.crt --cert={PKI}/peer.crt --key={PKI}/peer.key"
FIRST, SECOND = "8c0649891fdff80b", "a2e5f2294c97b33d"
MEMBER = f"{FIRST}, started, control-plane-1, https://172.19.0.11:2380, https://172.19.0.11:2379, false\n"


def test_it_runs_on_the_node_and_in_the_pod():
    world = etcd_world(1)
    in_pod = f"kubectl exec -n kube-system etcd-control-plane-1 -- etcdctl {FLAGS} member list"

    assert on_workstation(world, in_pod) == (MEMBER, 0)
    assert on_node(world, "control-plane-1", f"etcdctl member list {FLAGS}") == (MEMBER, 0)


def test_it_needs_the_right_certificates_and_endpoint():
    world = etcd_world(1)
    other = "/etc/kubernetes/pki/apiserver-kubelet-client"
    for flags, status, message in (
        ("", 1, "error reading server preface: EOF"),
        ("--endpoints=https://127.0.0.1:2379", 1, "x509: certificate signed by unknown authority"),
        (f"{FLAGS} --cacert=/etc/kubernetes/pki/ca.crt", 1, "x509: certificate signed by unknown authority"),
        (f"--cacert={PKI}/ca.crt", 1, "tls: certificate required"),
        (f"{FLAGS} --cert={other}.crt --key={other}.key", 1, "tls: unknown certificate authority"),
        (f"{FLAGS} --endpoints=127.0.0.1:2399", 1, "dial tcp 127.0.0.1:2399: connect: connection refused"),
        (f"{FLAGS} --endpoints=127.0.0.2:2379", 1, "context deadline exceeded"),
        (f"{FLAGS} --key={other}.key", 128, "Error: tls: private key does not match public key"),
        (f"{FLAGS} --cert={other}.key", 128, "PEM inputs may have been switched"),
        (f"{FLAGS} --cacert=missing", 128, "Error: open missing: no such file or directory"),
    ):
        result = on_node(world, "control-plane-1", f"etcdctl {flags} --command-timeout=0.1s get / --prefix")
        assert (result.status, message in result.output, "/registry" in result.output) == (status, True, False), result


def test_bad_commands_fail_with_the_status_and_message_of_etcdctl():
    world = etcd_world(1)
    for line, status, message in (
        ("bogus", 1, 'Error: unknown command "bogus" for "etcdctl"'),
        ("get a --bogus", 1, "Error: unknown flag: --bogus"),
        ("get a --limit x", 1, 'strconv.ParseInt: parsing "x": invalid syntax'),
        ("get a -w table", 4, "Error: table not supported as output format"),
        ("get a --rev 999999", 1, "Error: etcdserver: mvcc: required revision is a future revision"),
        (f"get a --cacert {PKI}/ca.crt", 1, "conflicting environment variable is shadowed"),
        ("member remove 123", 1, "Error: etcdserver: member not found"),
        ("member remove zz", 128, "expecting ID in Hex"),
        (f"member remove {FIRST}", 1, "re-configuration failed due to not enough started members"),
        (f"member promote {FIRST}", 1, "Error: etcdserver: can only promote a learner member"),
        ("member add a --peer-urls https://172.19.0.11:2380", 1, "Error: etcdserver: Peer URLs already exists"),
        ("snapshot save /missing/a.db", 5, "Error: could not open /missing/a.db.part"),
    ):
        result = with_credentials(world, f"etcdctl {line}")
        assert (result.status, message in result.output) == (status, True), result
    assert with_credentials(world, "etcdctl put a b").output == "cluster-viz: etcdctl put is not simulated\n"


def test_get_and_watch_read_the_revisions_that_kubectl_wrote():
    world = etcd_world(1)
    on_workstation(world, "kubectl create cm a --from-literal k=1; kubectl label cm a b=c; kubectl delete cm a")
    key = "/registry/configmaps/default/a"
    watched = with_credentials(world, f"timeout 2 etcdctl watch {key} --rev 1 -w json 2>/dev/null").output
    events = [event for line in watched.splitlines() for event in json.loads(line)["Events"]]
    created, _, deleted = (event["kv"]["mod_revision"] for event in events)

    assert [(event.get("type"), event["kv"].get("version")) for event in events] == [(None, 1), (None, 2), (1, None)]
    assert succeed(world, f"etcdctl get {key}") == ""
    assert succeed(world, f"etcdctl get {key} --rev {created} --print-value-only 2>/dev/null | jq -r .data.k") == "1\n"
    assert succeed(world, "etcdctl get /registry/namespaces/ --prefix --keys-only --limit 2") == (
        "/registry/namespaces/default\n\n/registry/namespaces/kube-node-lease\n\n"
    )
    assert succeed(world, f"etcdctl compact {deleted}") == f"compacted revision {deleted}\n"
    assert with_credentials(world, f"etcdctl watch {key} --rev {created}").status == 5
    assert "has been compacted" in with_credentials(world, f"etcdctl get {key} --rev {created}").output


def test_move_leader_asks_the_leader_to_hand_over():
    world = etcd_world(3)
    leader = group_status(world.cluster.pk)["leader"]
    number, id, name = (2, SECOND, "etcd-1") if leader == "etcd-0" else (1, FIRST, "etcd-0")
    everywhere = ",".join(f"172.19.0.1{each}:2379" for each in (1, 2, 3))

    assert "no leader endpoint given" in with_credentials(world, f"etcdctl move-leader {id}", number).output
    assert succeed(world, f"etcdctl move-leader {id} --endpoints {everywhere}").endswith(f" to {id}\n")
    assert group_status(world.cluster.pk)["leader"] == name


def test_a_slow_disk_shows_in_the_health_check():
    world = etcd_world(1)
    act(world.cluster, "slow", "etcd-0", "300ms", now=world.clock.now)

    assert "took = 30" in succeed(world, "etcdctl endpoint health")
    assert "is unhealthy" in with_credentials(world, "etcdctl endpoint health --command-timeout 200ms").output


def test_without_a_quorum_a_member_serves_only_what_it_knows_itself():
    world = etcd_world(3)
    for target in ("etcd-1", "etcd-2"):
        act(world.cluster, "kill", target, now=world.clock.now)
    world.run(5)

    for line in ("get a", "member list", "endpoint health", "compact 5", f"member remove {SECOND}"):
        result = with_credentials(world, f"etcdctl --command-timeout 0.1s {line}")
        assert (result.status, "context deadline exceeded" in result.output) == (1, True), result
    assert "etcdserver: no leader" in succeed(world, "etcdctl endpoint status")
    assert "/registry/namespaces/default" in succeed(world, "etcdctl get / --prefix --keys-only --consistency s")
    assert "Snapshot saved at a.db" in succeed(world, "etcdctl snapshot save a.db")


def test_a_small_quota_raises_the_alarm_until_you_compact_defragment_and_disarm():
    world = etcd_world(1)
    world.cluster.refresh_from_db()
    quota = space.sizes(world.cluster)["etcd-0"].total + 150_000
    succeed(world, f"sed -i '/- --name=/a\\    - --quota-backend-bytes={quota}' {MANIFEST}")
    world.run(15)
    churn = "head -c 60000 /dev/zero | tr '\\0' x > f"
    churn += "; for i in 1 2 3; do kubectl create cm a --from-file f && kubectl delete cm a; done"

    assert "etcdserver: mvcc: database space exceeded" in on_workstation(world, churn).output
    assert succeed(world, "etcdctl alarm list") == f"memberID:{int(FIRST, 16)} alarm:NOSPACE \n"
    assert '"msg":"alarm raised"' in etcd_log(world)
    assert "Active Alarm(s): NOSPACE" in with_credentials(world, "etcdctl endpoint health").output
    revision = "$(etcdctl endpoint status -w json | jq .[0].Status.header.revision)"
    succeed(world, f"etcdctl compact {revision}; etcdctl defrag; etcdctl alarm disarm")
    assert on_workstation(world, "kubectl create cm b") == ("configmap/b created\n", 0)
    assert succeed(world, "etcdctl alarm list") == ""


@pytest.mark.soak
def test_replace_a_member_that_lost_its_disk():
    world = etcd_world(3)
    succeed(world, f"mv {MANIFEST} /root; sleep 5; rm -rf /var/lib/etcd/member; mv /root/etcd.yaml {MANIFEST}", 2)
    world.run(5)
    assert f"member {SECOND} has already been bootstrapped" in etcd_log(world, 2)
    assert with_credentials(world, "etcdctl endpoint health --cluster").output.count("is unhealthy") == 1

    add = "etcdctl member add control-plane-2 --peer-urls https://172.19.0.12:2380 --learner"
    assert "etcdserver: unhealthy cluster" in with_credentials(world, add).output
    assert 'ETCD_INITIAL_CLUSTER_STATE="existing"' in succeed(world, f"etcdctl member remove {SECOND}; {add}")
    promote = "etcdctl member promote $(etcdctl member list | grep true | cut -d, -f1)"
    assert "in sync with leader" in with_credentials(world, promote).output
    succeed(world, f"sed -i '/- --name=/a\\    - --initial-cluster-state=existing' {MANIFEST}", 2)
    world.run(5)
    succeed(world, promote)

    assert succeed(world, "etcdctl endpoint health --cluster").count("is healthy") == 3
    succeed(world, f"mv {MANIFEST} /root", 3)
    world.run(10)
    assert on_workstation(world, "kubectl create cm a") == ("configmap/a created\n", 0)


def test_a_removed_member_exits_and_cannot_start_from_its_data():
    world = etcd_world(3)
    succeed(world, f"etcdctl member remove {SECOND}")
    world.run(15)

    assert "the member has been permanently removed from the cluster" in etcd_log(world, 2)
    assert group_status(world.cluster.pk)["total"] == 2


@pytest.mark.django_db(transaction=True)
def test_the_fault_wipe_does_not_repair_a_member_in_this_layout(client):
    world = etcd_world(3)
    for verb in ("kill", "wipe", "restart"):
        act(world.cluster, verb, "etcd-1", now=world.clock.now)
        world.run(3)

    assert "has already been bootstrapped" in etcd_log(world, 2)
    assert succeed(world, "ls /var/lib/etcd", 2) == ""
    panel = client.get("/clusters/test/inspect/member/etcd-1").text
    assert ("refuses to start" in panel, "rejoins by itself" in panel) == (True, False)


def test_a_value_lacks_the_record_of_the_simulator():
    world = etcd_world(1)
    forge = """kubectl patch quota a --subresource=status --type=merge -p '{"status":{"used":{"pods":"7"}}}'"""
    assert on_workstation(world, f"kubectl create quota a --hard=pods=9 && {forge}")[1] == 0
    value = succeed(world, "etcdctl get /registry/resourcequotas/default/a --print-value-only 2>/dev/null")
    assert "selfLink" not in json.loads(value)["metadata"]
