"""Checks and exports demo scripts as jobs, which have their own database and limits. A teacher's script is untrusted."""

from collections.abc import Callable
from pathlib import Path

from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed, send_result
from core.teaching.demos.script import Script
from core.teaching.demos.script_registry import load_script
from core.teaching.parsing.fields import BadLab

KIND = "demo"


def play_script(client: JobClient, path: Path, language: str | None, on_scene: Callable[[int], object]) -> bytes:
    """Return the exported page. Without a language, only check the script. Raises JobFailed."""
    return client.file(lambda: (path.absolute(), language), on_scene)


def run_job(path: Path, language: str | None) -> bytes | JobFailed:
    """In a job: send the number of each scene, and return the result or the script's error."""
    from core.teaching.demos.virtual import DemoFailed  # on first use, because it imports the engine

    try:
        script = load_script(path)
        if script.translations.problems:
            raise script.translations.problems[0]
        return _play(script, language)
    except (BadLab, DemoFailed) as error:
        return JobFailed(str(error))


def _play(script: Script, language: str | None) -> bytes:
    from core.teaching.demos.export.page import export_demo  # on first use, because it imports every view
    from core.teaching.demos.virtual import VirtualDemo

    send = send_result.get()
    if language:
        return export_demo(script, [language], lambda scene, *_: send(scene))[language]
    with VirtualDemo(script) as demo:
        for _ in filter(None, demo.steps()):
            send(demo.playback.row.act + 1)
    return b""
