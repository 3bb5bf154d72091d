"""Reads labs from their folders.

    loader, lesson                  `lab.yaml` and `lesson.md`
    images                          `image.NAME.toml`
    format                          what a kind of exercise reads differently
    editions                        the copies that assignments keep
    summary                         the titles and descriptions of the built-in exercises, for the search
    translatable                    which texts of a lab can be translated
    registry, curriculum            the catalog of built-in and added labs, and the order of the built-in ones

Start with: `loader.py`.
"""
