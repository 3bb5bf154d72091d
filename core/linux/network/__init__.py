"""The simulated network: Pod addresses, iptables, DNS, NetworkPolicy, Ingress and Gateways.

`packet.py` takes a network and a packet, and returns the path of the packet and its reply. `topology.py` describes the
network, and `dump.py` parses `iptables-save` output into the tables of `rules.py`. `policy.py` applies NetworkPolicies,
`dns.py` answers DNS questions, and `ingress.py` routes HTTP requests. `addresses.py` assigns Pod IPs.
`reachability.py` computes all ports that policies allow, also for the Pods of `possible_peers.py`, which do not exist yet.

Start with: `packet.py`.
"""
