"""Challenges: a player does the jobs of control loops, and Kubernetes does them on a copy.

    catalog, scenario       the files of a challenge, and its chaos experiment for one seed
    simulation              the job that builds the first state, and runs the copy
    starting                puts a cluster at the start, runs its clock, and ends the challenge
    counts, progress        the failed requests of both clusters over time, and how far a run is
    reasons                 what stopped each failed request
    deviations, result      what else the player changed, and where the difference came from
    chart, panel            what the page shows
    views, forms, urls      the pages
    activity                challenges as assignments

See docs/reference/challenges.md.

Start with: `starting.py`.
"""

from core.teaching.kinds import Kind

KIND = Kind(
    "challenge",
    activity="core.teaching.challenges.activity.ChallengeActivity",
    urls="core.teaching.challenges.urls",
)
