"""Edits the ordinary files of an exercise. Pure, except for `on_disk.py`.

An edit changes only the span of one field, text or script. Comments, unknown fields, other files and
line endings stay, and setting a value to what it is changes no byte. A folder also opens if the
loader would reject it, because a draft is often incomplete.

    opening.py        the class and the first files of each kind
    folder.py         what all kinds have in common
    lesson.py         the card and the steps of a lab or a drill
    lab.py            keeps a lab's solution, set-up and references consistent with its steps
    demo.py           the title, the scenes and the views of a demo
    scene_blocks.py   a demo script, split into scenes
    drill.py          the fault, the steps and the repairs of a drill; `drill_scripts.py` edits `scripts.txt`
    step_blocks.py    `lesson.md`, split into steps
    solution.py       `solution.txt`, split into steps
    yaml_fields.py    changing one field of a YAML mapping
    yaml_writing.py   the YAML of a new value
    text_files.py     encodings and line endings
    translated.py     which texts have a translation

Start with: `folder.py`.
"""
