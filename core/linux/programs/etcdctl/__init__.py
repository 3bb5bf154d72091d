"""etcdctl and etcdutl, with the commands, output and errors of etcd 3.6, and the data directory of a member.

etcdctl connects to a member through the simulated network, and then sends its request and its certificates as a host call
(`core.simulator.engine.host_calls.etcd_requests`). etcdutl works only on files. etcd reads what it wrote at its start
(`startup.py`).

Start with: `main.py`.
"""

PROGRAMS: dict[str, str] = {
    "etcdctl": "main:etcdctl",
    "etcdutl": "main:etcdutl",
}
