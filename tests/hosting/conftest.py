"""The settings that an environment gives."""

import runpy

import pytest

from cluster_viz import public

DERIVED = (
    "PUBLIC",
    "NAMES",
    "IS_SHARED",
    "ALLOWED_HOSTS",
    "CSRF_TRUSTED_ORIGINS",
    "SESSION_COOKIE_SECURE",
    "CSRF_COOKIE_SECURE",
)


@pytest.fixture
def configure(settings, monkeypatch):
    """Call it with environment variables, without their prefix."""

    def apply(**variables):
        for name in public.VARIABLES:
            monkeypatch.delenv(name, raising=False)
        for name, value in variables.items():
            monkeypatch.setenv(f"CLUSTER_VIZ_{name}", value)
        loaded = runpy.run_path(f"{settings.BASE_DIR}/cluster_viz/settings.py")
        for name in DERIVED:
            setattr(settings, name, loaded[name])

    return apply
