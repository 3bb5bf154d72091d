"""The transcripts in `recorded/` hold what the real kubectl prints, for comparison with the built-in one.

To record them again with the kubectl on the PATH, run `python -m tests.support.terminal.kubectl.cli.recording` and read
the diff. It starts an instance, and gives each transcript a new cluster with the demo's Deployment and Service.
"""

import json
import os
import re
import shlex
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

TRANSCRIPTS = sorted(Path(__file__).with_name("recorded").glob("*.txt"))
MASKS = {
    # what differs from one run to the next
    r"\w{3}, \d\d \w{3} \d{4} [\d:]{8} \+0000": "DATE",
    r"\d{4}-\d\d-\d\d(T[\d:.]+Z| [\d:]+ \+0000 UTC)": "TIME",
    r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}": "UID",
    r"\b[0-9a-f]{64}\b": "HASH",
    r"\b10\.(244|9[6-9]|1[01]\d)\.\d+\.\d+": "IP",
    r"(?<=-)[bcdfghjklmnpqrstvwxz2456789]{5}\b": "XXXXX",
    r'(?<=resourceVersion: ")\d+': "N",
    r"(?<=  )(\d+[ms])+( +(?=\S)|$)": "AGE  ",
    r"(?<=  )(AGE|Age|LAST SEEN)( +(?=\S)|$)": "AGE  ",
    r"^(\d+[ms])+ +": "AGE  ",
}


def format_result(stdout: str, stderr: str, status: int | None) -> str:
    """Mark standard output with `:` and standard error with `!`, and add an exit status other than 0."""
    lines = []
    for mark, text in ((":", stdout), ("!", stderr)):
        for pattern, mask in MASKS.items():
            text = re.sub(pattern, mask, text, flags=re.MULTILINE)
        lines += (f"{mark} {line}".rstrip() for line in text.splitlines())
    return "\n".join([*lines, *[f"exit {status}"] * (status != 0)])


def executor(run: Callable[[list[str], bytes], tuple[str, str, int | None]]) -> Callable[[list[str], str], str]:
    """Return the function for `transcript.run`. A command that starts with `quietly` only has to succeed."""

    def execute(words: list[str], given: str) -> str:
        is_quiet = words[0] == "quietly"
        stdout, stderr, status = run(shlex.split(" ".join(words[is_quiet:])), f"{given}\n".encode() if given else b"")
        return "" if is_quiet and status == 0 else format_result(stdout, stderr, status)

    return execute


def record(paths: list[Path]) -> None:
    import django

    django.setup()
    from core.simulator.engine.creation.demo import deployment, service
    from tests.support.machine import Machine
    from tests.support.scenarios import transcript

    with Machine("--no-demo") as machine:
        for path in paths:
            cluster = machine.create_cluster(path.stem)
            environment = {
                "PATH": os.environ["PATH"],
                "HOME": str(cluster.folder),
                "KUBECONFIG": str(cluster.kubeconfig),
            }

            def run(args, stdin, environment=environment):
                done = subprocess.run(
                    ["kubectl", *args], input=stdin, env=environment, capture_output=True, check=False
                )
                return done.stdout.decode(), done.stderr.decode(), done.returncode

            run(["wait", "--for=create", "serviceaccount/default"], b"")
            run(["create", "-f", "-"], (json.dumps(deployment()) + json.dumps(service())).encode())
            run(["rollout", "status", "deployment/web"], b"")
            transcript.run(path, executor(run), rewrite=True)
            machine.delete_clusters()


if __name__ == "__main__":
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cluster_viz.settings")
    record([path for path in TRANSCRIPTS if path.stem in sys.argv[1:] or not sys.argv[1:]])
