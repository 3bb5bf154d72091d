"""`manage.py backup FILE`: write the whole instance to one file, while it runs or not."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError

from core.hosting.backup.archive import BackupError
from core.hosting.backup.operations import back_up
from core.lib.instance.outputs import ForeignFile
from core.lib.instance.progress import Progress
from core.management.commands._command import ClusterCommand


class Command(ClusterCommand):
    help = "Write the database, the keys and the uploaded labs to one file. The instance can keep running."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", metavar="FILE", type=Path, help="the zip file to write; only you can read it")

    def handle(self, *args: Any, **options: Any) -> None:
        path = options["file"].expanduser()
        try:
            back_up(path, Progress(self.stdout.write if options["verbosity"] else str))
        except ForeignFile as error:
            raise CommandError(str(error)) from None
        except BackupError as error:
            raise CommandError(f"cannot write the backup {path}: {error}") from None
        self.stdout.write(f"wrote {path} ({path.stat().st_size / 2**20:.1f} MiB); it contains keys and students' data")
