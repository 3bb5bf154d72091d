"""A missing package is installed with whichever installer exists. The tests use a local wheel, and no index."""

import sys
import zipfile
from importlib.util import find_spec
from pathlib import Path

import pytest

from core.hosting import python_packages
from core.hosting.python_packages import ensure_importable

WHEEL = {
    "teapot.py": "",
    "teapot-1.dist-info/METADATA": "Metadata-Version: 2.1\nName: teapot\nVersion: 1\n",
    "teapot-1.dist-info/WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    "teapot-1.dist-info/RECORD": "",
}


@pytest.fixture(autouse=True)
def offline(monkeypatch):
    monkeypatch.setattr(sys, "path", list(sys.path))
    monkeypatch.setenv("PATH", str(Path(sys.executable).parent))  # has uv
    for variable in ("PIP_NO_INDEX", "UV_OFFLINE", "UV_NO_CACHE"):
        monkeypatch.setenv(variable, "1")


def hide(monkeypatch, *modules):
    monkeypatch.setattr(python_packages, "find_spec", lambda name: name not in modules and find_spec(name))


@pytest.mark.parametrize("hidden", [(), ("pip", "ensurepip")], ids=["pip", "uv"])
def test_a_missing_package_is_installed_outside_the_environment(tmp_path, monkeypatch, hidden):
    hide(monkeypatch, *hidden)
    path = tmp_path / "teapot-1-py3-none-any.whl"
    with zipfile.ZipFile(path, "w") as wheel:
        for name, text in WHEEL.items():
            wheel.writestr(name, text)
    ensure_importable("teapot", str(path), tmp_path / "my data")
    assert Path(find_spec("teapot").origin).is_relative_to(tmp_path / "my data")
    ensure_importable("teapot", str(path), tmp_path / "again")
    assert not (tmp_path / "again").exists()


def test_a_failure_names_the_package_and_the_reason(tmp_path):
    with pytest.raises(ImportError, match=r"teapot==1 is required.*No matching distribution"):
        ensure_importable("teapot", "teapot==1", tmp_path)


def test_without_an_installer_the_error_names_uv(tmp_path, monkeypatch):
    hide(monkeypatch, "pip", "ensurepip")
    monkeypatch.setenv("PATH", "")
    with pytest.raises(ImportError, match="put uv on the PATH"):
        ensure_importable("teapot", "teapot==1", tmp_path)
