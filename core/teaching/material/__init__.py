"""*Your material*: an instructor's drafts of labs, drills and demos, and the editor for them.

A draft is one database row with the exercise's ordinary files. docs/internals/drafts.md gives the reasons.

    views.py, listing.py     the page *Your material*
    editor/                  the page that changes a draft
    beginnings.py            beginning a draft from a cluster, an upload or a copy
    publishing.py            installing a draft as an upload; `published.py` compares the two
    trying.py                *Try as a student*
    working_cluster.py       the cluster in which the author records; `replays.py` has its jobs
    proposals/               the goals for a recorded step
    drill_defaults/          the symptom, the goals and the diagnosis for a recorded fault and repair
    general_causes.py        the sentences of a diagnosis, by the fields that a fault has changed
    findings.py              a drill from a report's finding, with `finding_drill.py` and `finding_scripts.py`
    drafts.py                storing a draft
    proofs.py                proving it after each edit, with `proof_records.py` and `proof_digests.py`
    folders/                 editing its files without losing anything

Start with: `drafts.py`.
"""
