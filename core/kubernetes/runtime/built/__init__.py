"""Images that a learner has built: a known base image, the layers above it, and a configuration.

A manifest is small, so a node and each of its containers store their own copy. A tag can therefore move without changing
them. The files of a layer are stored once for the cluster, by digest.

Start with: `manifest.py`.
"""
