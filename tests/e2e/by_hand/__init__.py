"""Plays each manual role on generated clusters."""
