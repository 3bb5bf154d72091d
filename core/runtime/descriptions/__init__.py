"""Image descriptions (`image.toml`), which give an image outside the catalog its files and behavior. Pure.

To add a key, declare it in `keys.py` and document it in docs/images.md. The image's programs find its converted value in
`system.spec.application` (`core/programs/servers/described.py`).

Start with: `keys.py`.
"""
