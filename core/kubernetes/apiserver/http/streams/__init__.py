"""The subresources that lead into Pods: exec, attach, portforward and proxy.

Start with: `subresources.py`.
"""
