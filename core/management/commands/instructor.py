"""`manage.py instructor NAME`: create an instructor login, and print its password once."""

import secrets
from argparse import ArgumentParser
from typing import Any

from django.contrib.auth import get_user_model
from django.core.checks import Tags

from core.hosting.local_work import adopt_local_work
from core.management.commands._command import ClusterCommand
from core.models import Cluster
from core.models.schema import update_schema


class Command(ClusterCommand):
    help = "Create an instructor login or reset its password. Instructors can run classes and use Django's admin."
    requires_system_checks = (Tags.models,)  # it may create the tables; Django adds `--skip-checks` for this
    teaches = True

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("name", metavar="NAME", help="the user name")

    def handle(self, *args: Any, name: str, **options: Any) -> None:
        update_schema()  # it may come before the first start
        password = secrets.token_urlsafe(12)
        users = get_user_model()
        user, _ = users._default_manager.get_or_create(username=name)
        if user.is_staff and not self.teaches:  # instructors can open the other clusters of a member
            user.private_clusters.add(*Cluster.objects.filter(owner=user, instructors=None, forked_in=None))
        user.is_staff = user.is_superuser = self.teaches
        user.is_active = True
        user.set_password(password)
        user.save()
        adopt_local_work()
        self.stdout.write(f"{name} can log in with the password {password}")
