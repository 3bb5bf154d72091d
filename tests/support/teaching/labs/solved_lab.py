"""Writes a small lab with a solution."""

CARD = "title: Settings\nabout: Create a ConfigMap.\nminutes: 5\nconcepts: []\nmembers: 1\nworkers: 1\n"
LESSON = """---
kind: act
title: Create it
wants:
  - say: The ConfigMap has the mode.
    that: objects.configmaps.exists(c, c.metadata.name == 'web' && c.data.mode == 'on')
---
Create it.

---
kind: observe
title: Count
setup: |
  > kubectl create configmap other
ask: How many keys does it have?
number: {unit: keys}
truth: objects.configmaps.filter(c, c.metadata.name == 'web')[0].data.size()
---
Count.
"""
SOLUTION = "> $ MODE=on\n> kubectl create configmap web --from-literal=mode=$MODE\n> next\n> answer 1\n> next\n"


def write_lab(folder, solution=SOLUTION, lesson=LESSON):
    (folder / "lab.yaml").write_text(CARD)
    (folder / "lesson.md").write_text(lesson)
    if solution:
        (folder / "solution.txt").write_text(solution)
    return folder
