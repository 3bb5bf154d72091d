"""`make pictures`: the README's recording and the manual's screenshots, in docs/pictures.

Each cluster first runs in virtual time while its feed is recorded (`stories.py`). A browser with a manual clock then
replays the feed (`camera.py`), so the result does not depend on the speed of the machine.
"""
