"""What to apply if a hunk of a released recipe no longer fits the source, as a user would resolve the merge conflict.

The key is the released hunk, with current module paths in its context. Its replacement must have the same effect.
"""

REPLACEMENTS = {
    """\
-        acts=acts(found),
+        acts=(*acts(found), Act("reboot", f"node/{name}", label=tr("Reboot"))),
""": """\
         buttons.extend(lacks)
+        buttons.append(Act("reboot", target, label=tr("Reboot")))
""",
}
