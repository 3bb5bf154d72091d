"""What lies on the nodes' disks is written in types now (`core/kubernetes/runtime/records.py`): the rows of before, in their new shape."""

from django.db import migrations

AROUND = {
    "hostname": "",
    "cwd": "",
    "mounts": [],
    "read_only": False,
    "root": True,
    "clock": False,
}


def container(row):
    """What was not written down (whether an end is expected, limits) is taken to be as for most."""
    notes, around = row["notes"], row.get("world", {})
    (message_path,) = around.get("message") or ("/dev/termination-log",)
    is_stopping = "stopping" in notes
    return {
        **{name: value for name, value in row.items() if name not in ("notes", "world", "command", "args", "env")},
        "message": row.get("message", ""),
        "config": {
            "image": notes.get("image", row["image"]),
            "command": row.get("command", []),
            "args": row.get("args", []),
            "env": row.get("env", {}),
            **{name: around.get(name, usual) for name, usual in AROUND.items()},
            "stdin": False,
            "post_start": [],
            "completes": False,
            "message_path": message_path,
            "message_from_log": False,
            "memory_limit": None,
            "settings": notes.get("settings", {}),
        },
        "backoff": notes.get("backoff", 0.0),
        "grace": notes.get("grace", 0.0 if is_stopping else None),
        "replaced": notes.get("replaced", False),
        "reported": notes.get("seen", False),
    }


def sandbox(row):
    """Pulls that go on, and those that failed."""
    pulls = {
        name: {
            "image": pull.get("image", ""),  # a later migration fills it in from the pod
            "started_at": pull.get("started", pull.get("at")),
            "done_at": pull.get("done", pull.get("at")),
            "failures": pull.get("failures", 0),
            "reason": pull.get("reason", ""),
            "message": pull.get("message", ""),
        }
        for name, pull in row["notes"].get("pulls", {}).items()
    }
    return {**{name: value for name, value in row.items() if name != "notes"}, "pulls": pulls, "said": {}}


def image(row):
    """Layers have names for what they tell."""
    names = ("digest", "size", "done_at")
    return {**row, "layers": [dict(zip(names, layer, strict=True)) for layer in row["layers"]]}


def rewrite(apps, schema_editor):
    for model, change in (("Container", container), ("Sandbox", sandbox), ("Image", image)):
        rows = apps.get_model("core", model).objects
        for row in rows.iterator():
            row.data = change(row.data)
            row.save(update_fields=["data"])


class Migration(migrations.Migration):
    dependencies = [("core", "0003_rolestate_claimed_at")]

    operations = [migrations.RunPython(rewrite, migrations.RunPython.noop, elidable=True)]
