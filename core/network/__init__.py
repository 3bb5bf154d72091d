"""The simulated wires: pod addresses, the walk of a packet by each node's iptables, DNS.

`addresses.py` gives pods addresses, `dump.py` reads `iptables-save` text into the tables of `rules.py`, `packet.py` walks
a packet and its answer over them, past `places.py`; `snapshot.py` makes the network that it walks (`topology.py`) out of a
cluster, `dns.py` resolves names. May import: `kube`, `language`. Start with: `packet.py`.
"""
