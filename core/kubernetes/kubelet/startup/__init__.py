"""What the kubelet does before its loops run: it reads its flags, its configuration file and its kubeconfig.

`options.py` merges the first two, `validation.py` and `resources.py` check their values,
`credentials.py` checks the third, and `start.py` decides whether the kubelet starts.

Start with: `start.py`.
"""
