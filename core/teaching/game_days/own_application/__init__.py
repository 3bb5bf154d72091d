"""Game days in which the learner deploys their own application, and a resilience report grades it.

    step                    the `resilience` step; `../application_result.py` grades a report against it
    resources               what the application requests, and the resource budget
    guard_rails, images     when a run does not count
    measuring, jobs         the report on a copy of the cluster
    session, page           a learner's runs, and the pages that show them

Start with: `measuring.py`.
"""
