"""Controllers for Jobs and CronJobs, and for deleting finished Jobs.

Start with: `cronjob.py`.
"""
