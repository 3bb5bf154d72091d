"""The watch cache, which serves gets, lists and watches without reading from etcd.

Start with: `watchcache.py`.
"""
