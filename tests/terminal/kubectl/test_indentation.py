"""Wrong indentation is called that, and the advice restores the manifest."""

import re
from collections.abc import Iterator
from random import Random

import pytest
import yaml

from core.terminal.kubectl.manifest.checking import check
from core.terminal.kubectl.manifest.documents import LineError
from core.terminal.kubectl.manifest.indentation import TAB, explained
from tests.support.soak import in_soak

DEPLOYMENT = """\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels:
    app: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          env:
            - name: MODE
              value: test
          resources:
            limits:
              memory: 64Mi
          readinessProbe:
            httpGet:
              path: /
              port: 80
            periodSeconds: 2
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: data
"""
SERVICE = """\
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
  - name: http
    port: 80
  - name: https
    port: 443
"""
MANIFESTS = {"by hand": DEPLOYMENT, "generated": yaml.dump(yaml.safe_load(DEPLOYMENT)), "service": SERVICE}
MOVE = re.compile(r"Move (?:this line|lines \d+ to (\d+)) (left|right) by (\d+)")


def advice(text: str) -> tuple[LineError, ...]:
    return explained(text, check(text))


def indent(line: str) -> int:
    return len(line) - len(line.lstrip())


def shifted(text: str, start: int, end: int, shift: int) -> str:
    lines = text.split("\n")
    lines[start:end] = [" " * (indent(line) + shift) + line.lstrip() for line in lines[start:end]]
    return "\n".join(lines)


def mistakes(text: str) -> Iterator[tuple[int, int, int]]:
    lines = text.split("\n")
    depths = [(indent(line), line.lstrip().startswith("-")) for line in lines]
    for start, line in enumerate(lines[:-1]):
        block = next(end for end in range(start + 1, len(lines)) if depths[end] <= depths[start])
        for end in sorted({start + 1, block}):
            yield from ((start, end, shift) for shift in (-4, -2, -1, 1, 2, 4) if indent(line) + shift >= 0)


@pytest.mark.parametrize("text", MANIFESTS.values(), ids=MANIFESTS)
@pytest.mark.parametrize("sample", [25, in_soak(None, id="all")])
def test_following_the_advice_restores_a_shifted_line_or_block(text: str, sample: int | None) -> None:
    every, failures = list(mistakes(text)), []
    for mistake in Random(76).sample(every, sample or len(every)):
        broken = shifted(text, *mistake)
        for line, message in advice(broken):
            move = MOVE.search(message)
            fixed = move and shifted(broken, line - 1, int(move[1] or line), int(move[3]) * (-1) ** (move[2] == "left"))
            if not fixed or yaml.safe_load(fixed) != yaml.safe_load(text):
                failures.append(f"{mistake} {text.splitlines()[mistake[0]].strip()} -> {line}: {message}")
    assert not failures, "\n".join(failures)


def test_the_advice_names_the_parent_and_the_lines_of_a_later_document() -> None:
    message = "wrong indentation: readinessProbe belongs under containers. Move lines 39 to 43 right by 4 spaces."
    assert advice(f"{SERVICE}---\n{shifted(DEPLOYMENT, 25, 30, -4)}") == ((39, message),)


@pytest.mark.parametrize(
    ("mistake", "ending"),
    [((25, 30, -4), "right, under spec.template.spec.containers."), ((29, 30, 2), "left, beside httpGet.")],
)
def test_the_level_of_a_field_is_found_beside_a_typo(mistake: tuple[int, int, int], ending: str) -> None:
    typo, level = advice(shifted(DEPLOYMENT, *mistake).replace("replicas", "replica"))
    assert typo.message.endswith("did you mean replicas?")
    assert level.message.endswith(ending)


def test_a_tab_is_found_on_each_line() -> None:
    lines = SERVICE.splitlines()
    for index, line in enumerate(lines):
        assert advice("\n".join([*lines[:index], f"\t{line.lstrip()}", *lines[index + 1 :]])) == ((index + 1, TAB),)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("\nspec:", "\n  namespce: shop\nspec:"),
        ("image: ", "image:"),
        ("image: ", "image "),
        ("value: test", "value: 1"),
        ("- name: nginx", "  name: nginx"),
        ("value: test", "valu: |\n                a\n                \tb"),
    ],
)
def test_other_mistakes_are_not_called_indentation(old: str, new: str) -> None:
    (fault,) = advice(DEPLOYMENT.replace(old, new))
    assert "indentation" not in fault.message
