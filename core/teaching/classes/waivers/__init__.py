"""Proves the stored exercises after an upgrade, in the background, and waives the steps that have become impossible.

    job            the periodic job: it runs one proof, and gives the points to those who have worked meanwhile
    lab_proof      plays the solution of a lab past its failures
    drill_proofs   proves a drill or a game day
    class_content  the images and the kit with which a class's proof runs
    failures       what a proof finds

The upgrade requests each proof as an `ExerciseProof`. `core.teaching.runs.waivers` reads the results for a student's run.

Start with: `job.py`.
"""
