"""agnhost, the program of the Kubernetes end-to-end tests, which compare its exact wording.

Start with: `main.py`.
"""
