"""Drills: labs that open with a broken cluster and a ticket. docs/reference/writing-drills.md describes the format.

    drill, steps, goals, script     the model: the card, the four steps, a repair's goals, and `scripts.txt`
    reading                         what the lab loader does differently for a drill
    causes                          several causes behind one ticket
    untouched_run, outage_debrief   what happens in an outage without a learner, and how its debrief shows that
    worked_repair, path_output      the commands and the output that a debrief shows
    setup, verdict, guard_rails     breaking a cluster, and judging a repair
    symptom                         whether the ticket's symptom remains after a repair
    node_responses                  undoing a learner's response to an instructor's node fault
    changes/                        the objects and fields that a solution may change
    goal_tester, reasons            testing one goal, and saying why it is not met
    mount_paths                     the normalized mount paths that a goal reads
    tampering/                      what keeps a learner from deceiving a check
    baseline, delays, exemptions    the guard rails of the whole cluster, such as "no node is cordoned"
    shortcuts                       the commands that must break those guard rails
    workarounds, weaknesses         the guard rails against repairs that only remove the symptom
    proofs                          what the editor, uploads and `drill check` prove about a drill
    mutants/                        false solutions that are generated from the repairs
    jobs, warm_up                   running those in the job service
    kind, urls                      the parts that `KIND` registers
    session, results                a learner's run, and its outcome
    goal_list                       the last check of a run, goal by goal
    starting, page, views           starting a run, its column on the lab page, and the list
    practice, curricula, activity   progress, the CKA and CKAD weights, and drills as assignments
    timeline, post_mortem           the debrief's timeline, and its Markdown file

Start with: `verdict.py`.
"""

from core.teaching.kinds import Kind

KIND = Kind(
    "drill",
    format="core.teaching.drills.reading.DrillFormat",
    result="core.teaching.drills.kind.DrillRules",
    page="core.teaching.drills.kind.DrillPage",
    check="core.teaching.drills.kind.DrillCheck",
    proof="core.teaching.drills.jobs.proof_notes",
    activity="core.teaching.drills.activity.DrillActivity",
    urls="core.teaching.drills.urls",
    warm_up="core.teaching.drills.warm_up.warm_up",
)
