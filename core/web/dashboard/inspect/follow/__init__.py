"""The *Follow* panel: everything that a write caused, with the responsible components and their timing.

`core.journal.consequences` links causes to effects. This package displays the result, and exports it for OpenTelemetry.

Start with: `facts.py`.
"""
