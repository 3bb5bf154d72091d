"""What kubeadm puts on a node, as pure functions: static Pod manifests, kubeconfigs, certificates and package versions.

The certificates are real X.509, but their keys follow from the cluster's seed, so they are no secret. Only simulated
components check them. The instance's API port trusts another certificate authority (`apiserver/http/certificates.py`).

Start with: `files.py`.
"""
