"""A cluster without worker nodes. Its controllers run only when a test calls `world.run()`."""

import pytest

from tests.support.world import World


@pytest.fixture
def world(transactional_db):
    return World(workers=0, newborn=True)
