"""Fixtures for a cluster without worker nodes, and for a stand-in for kubectl and Helm."""

from pathlib import Path
from typing import Any

import pytest

from core.models import Cluster
from tests.support.terminal.kubectl.programs import Recorder
from tests.support.world import World


@pytest.fixture
def cluster(transactional_db: None) -> Cluster:
    return World("lab", workers=0).cluster


@pytest.fixture
def recorder(tmp_path: Path, settings: Any) -> Recorder:
    """Puts the stand-in in the place of kubectl and Helm."""
    recorder = Recorder(tmp_path / "stand-in")
    settings.KUBECTL = settings.HELM = str(recorder.program)
    return recorder
