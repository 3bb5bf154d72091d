"""Sentences that several explanations share."""

from core.lib.language import marked

SAME_NAMESPACE = marked("Create both objects in the same namespace.")
SET_PROTOCOL = marked("Set the protocol of the Service's port to {protocol}.")
CHANGE_HOST = marked("If you meant that Service, change the host name to {name}.")
LAST_LOG_LINE = marked("Its last log line: “{line}”")
ALL_ADDRESSES = marked("Only the Pod itself can reach 127.0.0.1. Make the server listen on 0.0.0.0.")
NO_SERVER = marked("Check that the container's command starts a server. containerPort alone opens no port.")
REMOVE_CLAIM_REF = marked("If this claim may use the volume's data, remove the volume's claimRef.")
FILE_OWNER = marked("{path} belongs to user {uid} and has mode {mode}")
SET_VARIABLE = marked("Set {name} in the container's environment.")
MOUNT_AT = marked("Mount the volume at {directory}.")
RECREATE_VOLUME = marked("Recreate the volume with a node affinity that matches a node that the Pod can use.")
NO_SUITABLE_NODE = marked("The scheduler found no suitable node: {message}")
