"""The `changes` of a repair: which objects and fields a solution may change.

fields      splits an object into fields, and matches their paths
snapshot    the fields of all objects in a cluster, and their stored form
machines    describes the nodes' configuration as objects
static_pods the part of it that is in manifests
credentials the part of it that is in certificates and kubeconfigs
entries     parses `changes`
rules       the changes that need no entry, and the fields that an entry must name
validation  finds misspelled entries
comparison  finds the changes that no entry allows
leftovers   finds the harmless additions among them, and removes those from a copy
harm        recognizes the additions that are not harmless
wording     what the learner reads about a change
exposure    finds values of Secrets in new ConfigMaps and in annotations

Start with: `comparison.py`.
"""
