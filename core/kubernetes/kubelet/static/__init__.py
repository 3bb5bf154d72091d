"""Static Pods, which the kubelet runs from files, and the mirror Pods that show them in the API.

`manifest.py` turns a file into a Pod, `source.py` tracks the directory, and `mirror.py` writes the mirror Pods.

Start with: `source.py`.
"""
