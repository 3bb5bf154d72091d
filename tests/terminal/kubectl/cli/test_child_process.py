"""Client programs start on both event loops."""

import asyncio
import os

import pytest
import uvloop

from core.terminal.kubectl.cli.child_process import ChildProcess

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("run", [asyncio.run, uvloop.run], ids=["asyncio", "uvloop"])
def test_output_and_status_arrive(run, tmp_path):
    async def main():
        script = "printf %0300000d 0; echo $WORD >&2; exit 3"
        child = ChildProcess(["/bin/sh", "-c", script], tmp_path, {"WORD": "failed"})
        assert os.getsid(child.pid) == child.pid
        result = await asyncio.gather(child.stdout.read(), child.stderr.read(), child.wait())
        await child.close()
        return result

    assert run(main()) == [b"0" * 300_000, b"failed\n", 3]


def test_a_missing_program_raises(tmp_path):
    with pytest.raises(FileNotFoundError):
        ChildProcess([str(tmp_path / "absent")], tmp_path, {})
