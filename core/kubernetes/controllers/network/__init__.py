"""Controllers that publish the Pods behind each Service as Endpoints and EndpointSlices, and manage ServiceCIDRs.

Start with: `endpoints.py`.
"""
