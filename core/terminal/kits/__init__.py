"""Course kits: a course's files, and the URLs, Git remotes, Helm repositories and images that they stand for.

- `folders.py` reads a folder or a zip, and `config.py` reads `kit.toml`. `kit.py` finds the file for a URL.
- `aliases.py` reads what a course's names stand for, and `images.py` resolves an image under a kit.
- `charts.py` lists the charts of a Helm repository, and `versions.py` selects one.
- `storage.py` stores a kit once, and `attachment.py` gives it to classes and clusters.
- `allowlist.py` has the URLs that a learner's browser may fetch without a kit.

Start with: `kit.py`.
"""
