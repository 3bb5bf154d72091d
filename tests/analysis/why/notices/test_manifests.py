"""The working applications that the repository ships raise no notice. `test_catalogue.py` checks the labs."""

from pathlib import Path

import pytest
import yaml
from django.conf import settings

from core.analysis.why.notices.table import notices_of
from tests.support.analysis.incidents.manifests import create
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db

FOLDERS = "docs/examples", "docs/examples/web", "core/web/dashboard/gallery/starts"
MANIFESTS = [path for folder in FOLDERS for path in sorted(Path(settings.BASE_DIR, folder).glob("*.yaml"))]


@pytest.mark.soak
def test_no_application_raises_a_notice() -> None:
    applied = 0
    for number, path in enumerate(MANIFESTS):
        objects = [each for each in yaml.safe_load_all(path.read_text()) if each and "kind" in each]
        world = World(f"application-{number}", members=1, workers=1)
        for obj in objects:
            create(world, obj, obj["metadata"].get("namespace", "default"))
        world.run(1)
        applied += len(objects)
        assert notices_of(view_of(world)) == (), path.name
    assert applied > len(MANIFESTS)
