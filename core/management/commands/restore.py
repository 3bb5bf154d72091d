"""`manage.py restore FILE`: replace the instance's data with the contents of a backup."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import CommandError

from core.hosting.backup.archive import BackupError
from core.hosting.backup.operations import held_scores_warning, restore, wait_until_serving
from core.hosting.logins import login_notice
from core.lib.instance.progress import Progress
from core.management.commands._command import ClusterCommand


class Command(ClusterCommand):
    help = "Replace all data with the contents of a backup. The replaced data is kept, and a running instance restarts."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", metavar="FILE", type=Path, help="a file written by the `backup` command")

    def handle(self, *args: Any, **options: Any) -> None:
        path, progress = options["file"].expanduser(), Progress(self.stdout.write if options["verbosity"] else str)
        try:
            restored = restore(path, progress)
        except BackupError as error:
            raise CommandError(f"cannot restore {path}: {error}; no data was changed") from None
        count = f"{restored.clusters} cluster{'' if restored.clusters == 1 else 's'}"
        self.stdout.write(f"restored {count} into {settings.DATA_DIR}")
        if restored.replaced:
            self.stdout.write(f"the replaced data is in {restored.replaced}")
        if notice := login_notice():
            self.stdout.write(notice)
        if warning := held_scores_warning():
            self.stderr.write(warning)
        if restored.was_running:
            progress.step("waiting for the instance to start again")
            if not wait_until_serving():
                raise CommandError("the data is restored, but the instance has not started again; see its output")
            self.stdout.write("the instance is running again")
