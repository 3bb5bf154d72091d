apiVersion: v2
name: cache
description: A Redis server without storage
version: 1.0.0
