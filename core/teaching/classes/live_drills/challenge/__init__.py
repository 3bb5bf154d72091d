"""The challenge *Be the control plane* as a live exercise, in which teammates divide the roles.

    starting        simulates the challenge once, and copies its first state for each team
    scenario        its end, its events, and what Kubernetes did on the copy
    roles           gives each member of a team roles; `core.models.team_roles` reads them
    slides          the debrief's steps about the events and about Kubernetes
    views, urls     taking over a teammate's role

Start with: `starting.py`.
"""
