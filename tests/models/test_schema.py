"""`up` skips `migrate` only if it has nothing to do."""

import pytest
from django.apps import apps
from django.contrib.auth.management import create_permissions
from django.contrib.auth.models import Permission
from django.contrib.contenttypes.models import ContentType
from django.db.migrations.recorder import MigrationRecorder

from core.models.schema import is_migrated

pytestmark = [pytest.mark.quick, pytest.mark.django_db]


@pytest.fixture(autouse=True)
def permissions():
    ContentType.objects.clear_cache()
    for app in apps.get_app_configs():
        create_permissions(app, verbosity=0)
    yield
    ContentType.objects.clear_cache()


def test_current_database_is_migrated():
    assert is_migrated()


def test_database_without_the_last_migration_is_not():
    MigrationRecorder.Migration.objects.filter(app="core").latest("name").delete()
    assert not is_migrated()


def test_database_whose_migration_stopped_before_the_permissions_is_not():
    Permission.objects.filter(content_type__model="cluster").delete()
    assert not is_migrated()
