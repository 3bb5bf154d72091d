"""The Django project, which only wires `core` together: settings, URLs and entry points."""
