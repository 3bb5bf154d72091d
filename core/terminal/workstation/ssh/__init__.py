"""ssh and scp, which reach the nodes through streams and open no socket.

A node's kubectl, editor, ssh and scp also run here, on behalf of a process on the node (`node_process.py`).

Start with: `client.py`.
"""
