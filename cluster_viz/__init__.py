"""The Django project, which only wires `core` together: settings, URLs and entry points."""

import core  # noqa: F401 – makes the old paths of this package's modules importable
