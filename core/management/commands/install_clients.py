"""`manage.py install_clients`: install the real kubectl and Helm for the terminal."""

import os
from typing import Any

from django.conf import settings
from django.core.management.base import CommandError

from core.hosting.clients import CLIENTS, InstallError, check_folder, install_client, skew_warning
from core.lib.instance.outputs import ForeignFile
from core.management.commands._command import ClusterCommand, command_errors


class Command(ClusterCommand):
    help = "Download the real kubectl and Helm for the terminal into the data folder. You do not need root."

    def handle(self, *args: Any, **options: Any) -> None:
        with command_errors(ForeignFile):
            check_folder(settings.CLIENTS_DIR)
        for name in CLIENTS:
            self.stdout.write(f"Downloading {name} from conda-forge…")
            self.stdout.flush()
            try:
                version = install_client(name, settings.CLIENTS_DIR)
            except InstallError as error:
                raise CommandError(f"cannot install {name}: {error}") from None
            self.stdout.write(f"Installed {name} {version} in {settings.CLIENTS_DIR}")
            if name == "kubectl" and (warning := skew_warning(version)):
                self.stderr.write(warning)
            variable = f"CLUSTER_VIZ_{name.upper()}"
            if variable in os.environ:
                self.stderr.write(f"The terminal uses this {name} only if you unset {variable}.")
        self.stdout.write("If cluster-viz is running, restart it to use them.")
