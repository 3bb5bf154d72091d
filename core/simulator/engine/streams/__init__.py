"""The nodes' end of exec, attach, port forwarding and the API server's proxy.

Start with: `manager.py`.
"""
