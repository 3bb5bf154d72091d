"""The example of docs/reference/labs.md, written, checked, served and passed as it stands there."""

import re
import shlex
import subprocess
from pathlib import Path

import pytest
import requests

from tests.support.machine import ROOT, Machine, eventually

pytestmark = pytest.mark.system

REFERENCE = (ROOT / "docs" / "reference" / "labs.md").read_text()
FIRST = REFERENCE.partition("## Write a lab as files")[2].partition("\n## ")[0]
FILES = re.findall(r"`(\S+)`:\n\n```\w+\n(.*?)```", FIRST, re.DOTALL)
CHECK, UP = (shlex.split(line) for line in re.findall(r"^\./manage\.py (.*)", FIRST, re.MULTILINE))


def test_example_lab_is_made_as_the_document_says(tmp_path: Path) -> None:
    for name, text in FILES:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    _, option, folder = UP
    machine = Machine("--no-demo", option, str(tmp_path / folder))
    said = subprocess.check_output([ROOT / "manage.py", *CHECK], cwd=tmp_path, env=machine.environment, text=True)
    with machine, requests.Session() as browser:
        assert said.startswith("no-scheduler: OK, 2 steps")
        home = f"http://127.0.0.1:{machine.port}"
        assert "A cluster without a scheduler" in browser.get(f"{home}/labs/").text
        browser.headers["X-CSRFToken"] = browser.cookies["csrftoken"]
        desk = browser.post(f"{home}/labs/no-scheduler/").url
        browser.post(f"{desk}do/answer", {"answer": "runs"})
        assert 'data-standing="open"' in browser.post(f"{desk}do/on").text
        machine.manage("fault", "no-scheduler", "kill", "scheduler")
        machine.cluster("no-scheduler").kubectl(*re.findall(r"`kubectl (.*?)`", FIRST)[0].split())
        eventually(lambda: "<strong>It stays Pending</strong>" in browser.get(f"{desk}step").text, every=0.5)
        assert 'data-standing="passed"' in browser.get(f"{desk}step").text
