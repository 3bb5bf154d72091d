"""Lets a user do a control loop's job by hand: its open work, the requests that do it, and the real loop's advice.

Start with: `model.py`.
"""
