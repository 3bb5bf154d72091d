"""The editor of a draft: the dashboard of its working cluster, with the list of the draft's parts beside it.

The browser sends three kinds of request. It saves one text field (`fields.py`), performs an action, or asks for the list
again. Only the last returns HTML, so a slow action never replaces what the author has opened or typed since.

    views.py, urls.py   the routes
    registry.py         the editor of each kind of exercise
    lab.py              the editor of labs, with `predictions.py` and `step_views.py`
    drill.py            the editor of drills, with `drill_completion.py` and `drill_fields.py`
    editor.py           what all kinds share, and what each can replace
    outline.py          the entries of the list, with their proofs
    recording.py        the author's commands between *Record* and *Stop*
    positions.py        where the working cluster is in the exercise
    commands.py         a script as a list of commands
    goals.py            the checkboxes of goals; `goal_forms.py` adds a goal
    fields.py           text fields, and conflicts between two tabs
    edit.py             one request's access to the draft, and *Undo*

Start with: `editor.py`.
"""
