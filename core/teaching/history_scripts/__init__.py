"""Turns a cluster and its history into manifests and a script, for links, labs, drills and demos.

docs/internals/history-scripts.md gives the reasons. The entry points are `starts` (the start of an exercise), `recording`
(one step), `demos` (a whole demo) and `links/draft.py`. Each rule has one module:

    original, history                  read a cluster, its writes and its faults
    capture, user_objects              the objects of a start, with the fields that their users wrote
    actions, resets                    what a user did, in order, and what a restore has undone
    typed_commands                     a typed command, with its files and its working directory
    own_writes                         the writes that a typed command has made
    writes, object_commands            a write as a command; also `earlier_writes` and `endpoint_writes`
    faults, node_files                 a fault, or the edit of a node's file, as a command
    generated_names                    the names that differ between clusters; `shell_names` and `demo_names` look them up
    timeline                           the waits between commands
    exercise_placeholders              the placeholders that stay the same between steps; also `logged_values`
    scenes, demo_text, yaml_text       the text of a script, a demo and a manifest
    demo_job                           plays a whole demo; also `demo_actions`, `corrections` and `differences`
    jobs                               calls a job, and refuses a cluster that hides a fault

Start with: `recording.py`.
"""
