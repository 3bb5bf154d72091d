"""Runs scripts on a cluster. Set-ups, solutions, drills, game days and demos all use it.

    scenario, script                the syntax of a script
    actions                         the interpreter, with `placeholders`, `comparison` and `settling`
    cluster_driver                  applies a command to a live cluster
    virtual_cluster                 a cluster that runs inline in virtual time
    jobs, checks                    run such clusters in the job service, while the caller waits or in the background

Start with: `virtual_cluster.py`.
"""
