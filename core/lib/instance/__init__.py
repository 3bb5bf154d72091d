"""An instance's paths, environment variables and outside programs, which the settings read before Django starts.

Start with: `instances.py`.
"""
