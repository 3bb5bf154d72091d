"""`base64 -d` treats damaged input as the real tools do."""

import base64
import random
import subprocess

import pytest

from core.linux.kernel.encoding import from_bytes
from tests.support.linux.kernel.node import Node


def damaged_inputs():
    draw = random.Random(1)
    yield from ("eyJhIjoxfQ", "eyJhIjoxfQ=", "YQ==YQ==", "=YQ==", "YQ=a", "YWJj=", "YQ==\r", "")
    for _ in range(40):
        text = base64.b64encode(draw.randbytes(draw.randrange(3, 12))).decode()
        at = draw.randrange(len(text.rstrip("=")))
        yield text[:at] + draw.choice(["", "-", "_", " ", "\n"]) + text[at : draw.choice([None, len(text.rstrip("="))])]


@pytest.mark.system
@pytest.mark.parametrize(
    ("image", "line"), [("busybox", "busybox base64 -d"), ("debian", "base64 -d"), ("debian", "base64 -di")]
)
def test_damaged_input(image, line):
    box = Node().idle(image)
    for text in damaged_inputs():
        real = subprocess.run(line.split(), input=f"{text}\n".encode(), capture_output=True, timeout=30)
        expected = from_bytes(real.stdout), from_bytes(real.stderr), real.returncode
        assert box.exec(*line.split(), stdin=f"{text}\n") == expected, text
