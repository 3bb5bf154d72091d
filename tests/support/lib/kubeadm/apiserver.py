"""Restarts the API server of a kubeadm cluster with more flags and files."""

import json

from tests.support.lib.kubeadm.procedures import FIRST, run

PKI, LOG = "/etc/kubernetes/pki", "/var/log/audit/audit.log"
ETCDCTL = f"etcdctl --cacert {PKI}/etcd/ca.crt --cert {PKI}/etcd/server.crt --key {PKI}/etcd/server.key"
VOLUME = {"name": "log", "hostPath": "/var/log/audit", "mountPath": "/var/log/audit", "pathType": "DirectoryOrCreate"}


def configure(world, files, flags=(), **more):
    """Restart the API server with `flags`, and with each of `files` as the value of its flag."""
    flags = dict(flags)
    for flag, text in files.items():
        flags[flag] = f"{PKI}/{flag}-{world.now}"
        run(world, FIRST, f"cat > {flags[flag]}", text)
    server = {"extraArgs": [{"name": name, "value": value} for name, value in flags.items()], "extraVolumes": [VOLUME]}
    config = {"apiVersion": "kubeadm.k8s.io/v1beta4", "kind": "ClusterConfiguration", "apiServer": server | more}
    line = "cat > c.yaml && kubeadm init phase control-plane apiserver --config c.yaml && sleep 15"
    run(world, FIRST, line, json.dumps(config))
