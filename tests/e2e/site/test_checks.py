"""The checks of a built site, which benchmarks and `make test-browsers` also use."""

import os
import subprocess
import sys

from core.web.dashboard import gallery
from tests.support.machine import ROOT
from tests.support.site import links


def test_the_checks_need_no_django_settings():
    environment = {name: value for name, value in os.environ.items() if name != "DJANGO_SETTINGS_MODULE"}
    command = [sys.executable, "-c", "import tests.support.site.playing"]
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr


def test_the_checks_know_the_cluster_of_the_main_button():
    assert links.WELCOME == gallery.WELCOME
