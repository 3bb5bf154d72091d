"""Gives each fork the class of its original. Those of 0.1.0 have none, so every instructor could open them."""

from django.db import migrations

COURSE_PATHS = (
    "student__classroom__course",
    "other_students__classroom__course",
    "team__live_drill__course",
    "forked_in",
)


def restrict_forks(apps, schema_editor):
    """The oldest go first, so that forks of forks get the class too."""
    clusters = apps.get_model("core", "Cluster").objects
    unassigned = clusters.filter(forked_from__isnull=False, forked_in=None, student=None, team=None)
    for fork in unassigned.select_related("forked_from").order_by("pk"):
        courses = clusters.filter(pk=fork.forked_from_id).values_list(*COURSE_PATHS).first()
        if course := next(filter(None, courses), None):
            fork.forked_in.add(course)
        fork.instructors.add(*fork.forked_from.instructors.all())


class Migration(migrations.Migration):
    dependencies = [("core", "0096_no_legacy_tokens")]

    operations = [migrations.RunPython(restrict_forks, migrations.RunPython.noop)]
