"""Opens your own manifests as an ordinary, running cluster. docs/internals/applications.md gives the reasons.

- `opening.py`: replaces the values of Secrets (`secret_values.py`), runs the job, and stores its cluster
- `planning.py`: the objects to create, with the add-ons that they need (`add_ons.py`) and other guesses (`unknowns.py`)
- `setup.py`: the job, which creates them and sends users to the entry points (`entry_points.py`)
- `notes.py`: what the import has assumed; `recording.py` stores that in the cluster, and `assumptions.py` reads it
- `cluster_files.py`: tells a `.cvz` file from manifests
- `views/`: the upload on the home page, *Open as a cluster*, and the assumptions panel

Start with: `opening.py`.
"""
