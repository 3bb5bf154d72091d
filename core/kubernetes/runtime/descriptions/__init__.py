"""Image descriptions (`image.toml`), which give an image outside the catalog its files and behavior.

To ship an image, add one file, `shipped/REGISTRY/REPOSITORY.toml`: `acme/shop` is `shipped/docker.io/acme/shop.toml`.
A ConfigMap in the Pod's namespace overrides it. A container stores the text that it was created with, so a new or changed
file affects only containers that are created later.

To add a key, declare it in `keys.py` and in docs/reference/images.md. The image's programs find its converted value in
`system.spec.application` (`core/linux/programs/servers/described.py`).

Start with: `keys.py`.
"""
