"""Redis and redis-cli. The main process holds the data and follows a primary, and a thread serves each client.

Start with: `server.py`.
"""
