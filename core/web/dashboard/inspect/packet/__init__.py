"""The packet panel: the path of a simulated connection through the nodes' iptables rules.

`core.analysis.readmodel.packets` sends the packet, without changing the cluster. Connections are numbered. The same
number takes the same path, and another number repeats the random choice of an endpoint.

Start with: `panel.py`.
"""
