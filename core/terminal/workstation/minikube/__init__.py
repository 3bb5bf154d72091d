"""The commands of minikube that courses use once a cluster runs. They act on the workstation's cluster.

Start with: `main.py`.
"""
