"""Reads the list of the outlets, and of the routes and commands that are none."""

import yaml

from tests.support.machine import ROOT

SURFACE = yaml.safe_load((ROOT / "tests/e2e/confidential/surface.yaml").read_text())
