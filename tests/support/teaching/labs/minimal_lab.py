"""The text of a valid lab with one step."""

CARD = """title: A lab
about: Of nothing.
minutes: 1
concepts: []
misconceptions: []
"""
STEP = """---
kind: act
title: Do it
wants:
  - that: objects.pods.size() == 1
    say: There is a pod.
---
Text.
"""
