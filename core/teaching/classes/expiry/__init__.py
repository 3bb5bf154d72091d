"""Deletes what a class no longer needs. Grades expire only after a period that the host has set.

    retention       what expires, and when
    idle_clusters   the clusters of an unused class
    orphans         the clusters that belong to no student

Start with: `retention.py`.
"""
