"""Scenes in the middle of a failure. `make scenes` draws them, and `test_scenes.py` checks their geometry."""
