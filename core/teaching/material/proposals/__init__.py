"""Proposes the goals of a recorded step, and shows goals as checkboxes (docs/internals/proposals.md).

The rules yield *candidates*: one field of a goal, with a weight. A candidate is proposed only if the real goal holds
after the solution. Only the first three modules run a cluster or read the database.

    proposing, loosening   the jobs behind *Record* and *Solve it another way*
    settled_copy           runs a copy until it has settled, and tests a goal before and after the step
    proposal               applies the rules, and decides which candidates start checked
    object_goals           the fields that the author has set, removed or undone, and deleted objects
    effect_goals           `ready`, `endpoints`, `uses`, `replaced`, drains, and the outcome of a Job
    connection_goals, permission_goals, route_goals   the goals about access
    journal_goals          faults, and steps that only read
    differences            compares two versions of an object, without defaults
    loose_fields           removes free names, Secret values and long texts
    field_weights          tells chosen values from incidental ones
    recorded_step          what the rules read and return
    rows, rule_lines       the checkboxes, and the rules that a goal about access shows below its own
    goal_fields            splits a goal into fields, and joins them
    needed_values, stated_values   what a goal needs, and whether a text states it

Start with: `proposal.py`.
"""
