"""Small manifests for the tests of a report's input."""

import yaml

from core.analysis.resilience.baseline import deploy
from core.analysis.resilience.manifests import read_files
from core.analysis.resilience.results import Options

PASSWORD = "correct-horse-battery"


def web(container="", pod="", *, image="acme/web:1", name="web", replicas=1):
    """Return a Deployment and its Service. `container` is on line 15, and `pod` on line 16."""
    return f"""\
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}}}
spec:
  replicas: {replicas}
  selector:
    matchLabels: {{app: {name}}}
  template:
    metadata:
      labels: {{app: {name}}}
    spec:
      containers:
      - name: main
        image: {image}
        {container}
      {pod}
---
apiVersion: v1
kind: Service
metadata: {{name: {name}}}
spec:
  selector: {{app: {name}}}
  ports: [{{port: 80}}]
"""


def manifest(kind, name, version="v1", metadata=None, **fields):
    """Return one more document."""
    obj = {"apiVersion": version, "kind": kind, "metadata": {"name": name, **(metadata or {})}, **fields}
    return "---\n" + yaml.safe_dump(obj, sort_keys=False)


def read(files):
    """Read one manifest, or several files by their names."""
    named = files if isinstance(files, dict) else {"app.yaml": files}
    return read_files({name: text.encode() if isinstance(text, str) else text for name, text in named.items()})


def deployed(files, **options):
    """Return the baseline of an input."""
    return deploy(read(files), Options(**options))


def lines_with(notes, words):
    """Return the lines of the messages that contain some words."""
    return [note.line for note in notes if words in note.text]
