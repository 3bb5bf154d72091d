"""The parameters that have a new name."""

# Current module → function → old name → new name.
RENAMED_PARAMETERS = {
    "analysis.incidents.predictions.forecast": {
        "estimates": {"wish": "fault"},
        "last_estimate": {"wish": "fault"},
        "PlannedFault.is_done_by": {"deed": "event"},
    },
    "analysis.incidents.predictions.prediction_client": {"ask": {"wish": "fault"}, "estimates": {"wish": "fault"}},
    "analysis.incidents.predictions.storage": {
        "expect": {"wish": "fault"},
        "expected": {"wish": "fault"},
        "store_estimate": {"bill": "report"},
    },
    "analysis.readmodel.cluster_view": {"Part.__init__": {"fog": "hidden_reason"}},
    "analysis.readmodel.fault_records": {"FaultRecords.__init__": {"bill": "report", "programme": "experiment"}},
    "teaching.labs.cel_context": {"CelContext.__init__": {"moment": "view"}},
    "web.common.access.visitor": {"Visitor.__init__": {"student": "work"}},
}
