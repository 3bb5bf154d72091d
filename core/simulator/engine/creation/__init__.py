"""Creates and deletes clusters. A cluster in the `kubeadm` layout boots inline before it starts (`kubeadm_init.py`).

Start with: `clusters.py`.
"""
