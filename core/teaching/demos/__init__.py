"""Demo scripts, which a presenter plays on a live cluster, one scene for each key press.

A script has the syntax and the actions of `core.teaching.scripts`. Its comments are the captions, and blank lines
separate the scenes. To add a demo, add a text file to `core/teaching/catalog/demos/`.

    script, script_registry     parsing a script, and finding the built-in and added ones
    commands                    the commands that only demos have
    run_state, views            the progress of a demo, and its page
    scenes, shell_state         running the lines of a scene
    touched, presentation       what a scene draws
    playback, detours           the presenter's moves and changes
    live                        all that on a live cluster
    jobs, export_view           checks and exports, for commands and for the Demos page
    proofs                      the result of each scene, for the editor, uploads and `lab check`
    virtual                     plays a whole demo in virtual time

Start with: `script.py`.
"""

from core.teaching.kinds import Kind

KIND = Kind(
    "demo",
    result="core.teaching.demos.kind.DemoRules",
    proof="core.teaching.demos.proofs.proof_notes",
    urls="core.teaching.demos.urls",
)
