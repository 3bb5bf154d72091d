"""Stores exercises as an earlier release did, and runs the upgrade steps that convert them."""

from core.lib.instance.progress import Progress
from core.models import Assignment, Edition, LabRun, UpgradeStep
from core.teaching.exercise_format.loading import editions
from core.teaching.exercise_format.loading.registry import uploads_folder
from core.teaching.upgrade.steps import run_pending_steps

OLD_NAME = "0123456789abcdef" * 2


def write_upload(files, pack="own", folder="mine"):
    home = uploads_folder() / pack / folder
    home.mkdir(parents=True, exist_ok=True)
    for name, content in files.items():
        (home / name).write_bytes(content if isinstance(content, bytes) else content.encode())
    return home


def rename_edition():
    """Give the only edition a name that today's hash of its files does not have."""
    (editions.editions_folder() / Edition.objects.get().name).rename(editions.editions_folder() / OLD_NAME)
    Edition.objects.update(name=OLD_NAME)
    for model in (Assignment, LabRun):
        model.objects.update(edition=OLD_NAME)


def request_steps():
    UpgradeStep.objects.create(
        name="stored_exercises", data={"editions": [each.name for each in Edition.objects.all()]}
    )
    UpgradeStep.objects.create(name="exercise_proofs")


def upgrade():
    request_steps()
    run_pending_steps(Progress(print))
