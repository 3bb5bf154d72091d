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
}
