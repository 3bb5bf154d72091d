"""The bound that each figure must meet. docs/reference/performance.md shows the main figures.

Some budgets follow from others. An extra etcd member costs messages in memory and one row, but no extra commit, so seven
members may take 1.5 times as long as three. A watch event may take a create plus 5 ms, and a restart may take a first start
plus 3 s. Forty clusters should fit on a laptop beside a browser.
"""

import sys
from collections.abc import Mapping
from dataclasses import dataclass

from core.lib.releases import COMMITS

LAST_RELEASE = list(COMMITS.values())[-1]
USUAL_CLASS = 40  # students


@dataclass(frozen=True, slots=True)
class Budget:
    """A bound: at least (`low`) or at most (`high`). Without either, any value meets it."""

    low: float | None = None
    high: float | None = None

    @property
    def text(self) -> str:
        if self.low is not None:
            return f">= {self.low:g}"
        return "ratio" if self.high is None else f"<= {self.high:g}"

    def is_met(self, value: float) -> bool:
        is_high_enough = self.low is None or value >= self.low
        is_low_enough = self.high is None or value <= self.high
        return is_high_enough and is_low_enough

    def verdict(self, value: float) -> str:
        if self == RATIO_ONLY:
            return "see make bench NAME=release"
        return "reached" if self.is_met(value) else "MISSED"


RATIO_ONLY = Budget()
"""For a figure that has only a bound in `LAST_RELEASE_BUDGETS`."""

SMOOTH_MOTION = Budget(low=30)
"""Frames a second. Below this rate, a moving Pod visibly stutters."""

BUDGETS = {
    "first_picture_s": Budget(high=5),
    "demo_running_s": Budget(high=10),
    "idle_cpu_percent": Budget(high=3),
    "rss_mib": Budget(high=450),
    "create_p50_ms": Budget(high=8),
    "create_p99_ms": Budget(high=24),
    "members_7_create_p50_ms": Budget(high=12),
    "members_7_create_ratio": Budget(high=1.5),
    "creates_per_second_8": Budget(low=600),
    "custom_create_ratio": Budget(low=0.5),
    "watch_event_ms": Budget(high=13),
    "exec_round_trip_ms": Budget(high=100),
    "loggers_1000_cpu_percent": Budget(high=5),
    "load_generator_cpu_percent": Budget(high=20),
    "incidents_healthy_ms": Budget(high=8),
    "incidents_shop_ms": Budget(high=20),
    "fix_small_s": Budget(high=5),
    "fix_call_s": Budget(high=5),
    "fix_shop_s": Budget(high=30),
    "references_shop_ms": Budget(high=10),
    "by_hand_replica_set_work_ms": Budget(high=30),
    "by_hand_replica_set_advice_ms": Budget(high=30),
    "by_hand_scheduler_work_ms": Budget(high=30),
    "by_hand_scheduler_advice_ms": Budget(high=30),
    "by_hand_endpoint_slice_work_ms": Budget(high=30),
    "by_hand_endpoint_slice_advice_ms": Budget(high=30),
    "by_hand_node_lifecycle_work_ms": Budget(high=30),
    "by_hand_node_lifecycle_advice_ms": Budget(high=30),
    "shop_cpu_percent": Budget(high=3),
    "shop_60x_cpu_percent": Budget(high=25),
    "shop_200_to_20_ratio": Budget(high=1.5),
    "shop_2000_to_200_ratio": RATIO_ONLY,
    "shop_speed_gap_points": Budget(high=5),
    "shop_class_mib_per_student": Budget(high=20),
    "real_throughput_gap_percent": Budget(high=20),
    "real_latency_gap_percent": Budget(high=20),
    "rollout_drives": Budget(high=11),
    "rollout_statements": Budget(high=187),
    "rollout_commits": Budget(high=11),
    "rollout_revisions": Budget(high=210),
    "rollout_cpu_ms": Budget(high=250),
    "rollout_locked_cpu_percent": Budget(high=25),
    "pods_per_second": Budget(low=150),
    "pods_deleted_per_second": Budget(low=250),
    "list_6600_ms": Budget(high=169),
    "mib_per_node": RATIO_ONLY,
    "restart_ready_s": Budget(high=8),
    "kubeadm_ready_s": Budget(high=2),
    "kubeadm_idle_ratio": Budget(high=1.5),
    "event_to_pixel_p99_ms": Budget(high=100),
    "fps": SMOOTH_MOTION,
    "cpu_ms_per_frame": Budget(high=33),
    "fps_20_nodes": SMOOTH_MOTION,
    "cpu_ms_per_frame_20_nodes": Budget(high=16),
    "fps_20_nodes_overview": SMOOTH_MOTION,
    "cpu_ms_per_frame_20_nodes_overview": Budget(high=16),
    "key_echo_p95_frames": Budget(high=1),
    "first_paint_1000_nodes_s": Budget(high=2),
    "page_kib": Budget(high=400),
    "pods_per_second_1000_nodes": Budget(low=75),
    "rss_mib_1000_nodes_10000_pods": Budget(high=1536),
    "clusters_40_idle_cpu_percent": Budget(high=50),
    "clusters_40_rss_mib": Budget(high=1024),
    "fork_demo_s": Budget(high=1),
    "reset_demo_s": Budget(high=1),
    "export_demo_s": Budget(high=1),
    "import_demo_s": Budget(high=1),
    "fork_1000_pods_s": Budget(high=5),
    "reset_1000_pods_s": Budget(high=5),
    "export_1000_pods_s": Budget(high=5),
    "import_1000_pods_s": Budget(high=10),
    "link_cpu_s": Budget(high=2),
    "link_fault_cpu_s": Budget(high=2),
    "proposals_cpu_s": Budget(high=2),
    "application_12_cpu_s": Budget(high=5),
    "application_120_cpu_s": Budget(high=50),
    "proof_10_steps_cpu_s": Budget(high=5),
    "proof_40_to_10_ratio": Budget(high=5),
    "prediction_s": Budget(high=3),
    "pictures_100_cpu_percent": Budget(high=50),
    "history_open_s": Budget(high=1),
    "recording_shop_mb": Budget(high=3),
    "scene_return_s": Budget(high=1),
    "scene_jump_max_s": Budget(high=10),
    "scene_diagram_jumps": Budget(high=0),
    "site_build_s": Budget(high=600),
    "site_demo_max_mb": Budget(high=2),
    "site_first_scene_max_s": Budget(high=2),
    "play_download_mb": Budget(high=35),
    "play_offline_download_mb": Budget(high=45),
    "play_first_visit_cpu_ratio": Budget(high=0.9),
    "play_lab_requests": Budget(high=40),
    "play_preview_mb": Budget(high=0.3),
    "play_edit_download_mb": Budget(high=3),
    "play_node_failure_ratio": Budget(high=2.5),
    "play_second_visit_ratio": Budget(high=1),
    "play_second_visit_bytes": Budget(high=0),
    "play_tab_mib": Budget(high=600),
    "scrub_max_ms": Budget(high=300),
    "class_join_s": Budget(high=2),
    "class_api_p95_ms": Budget(high=500),
    "class_event_to_browser_p95_ms": Budget(high=2000),
    "class_verdict_p95_ms": Budget(high=1000),
    "class_console_s": Budget(high=2),
    "class_rollout_s": Budget(high=30),
    "class_rss_mib": Budget(high=1536),
    "matrix_open_s": RATIO_ONLY,
    "browser_cpu_percent": Budget(high=10),
    "gradebook_s": Budget(high=1),
    "live_start_cpu_s": Budget(high=5),
    "live_board_cpu_ms": Budget(high=50),
    "live_board_hour_cpu_ms": Budget(high=50),
    "build_ten_steps_s": Budget(high=2),
    "resilience_deployment_s": Budget(high=15),
    "resilience_boutique_s": Budget(high=120),
    "resilience_first_row_s": Budget(high=10),
    "kit_check_s": Budget(high=10),
    "kit_start_s": Budget(high=0.5),
    "kit_start_mib": Budget(high=1),
    "wake_s": Budget(high=1),
    "exam_graded_s": Budget(high=300),
    "exam_results_changed": Budget(high=0),
    "exam_frozen_task_kb": Budget(high=300),
    "outage_check_cpu_s": Budget(high=10),
    "autoscale_cpu_ratio": Budget(high=3),
    "drill_open_s": Budget(high=2),
    "drill_verdict_s": Budget(high=3),
    "drill_verdict_cpu_s": Budget(high=1.5),  # two cores then check 40 repairs in half a minute
}
BUDGETS |= {f"shop_{name}": each for name, each in BUDGETS.items() if name.startswith("class_") and "rss" not in name}
BUDGETS["live_command_p95_ms"] = BUDGETS["class_api_p95_ms"]  # as in the lesson

PREPARATION_BUDGETS = {"prepare_cpu_s": Budget(high=1.5)}
LESSON_BUDGETS = {  # `make bench` does not run the lesson
    "lesson_join_s": BUDGETS["class_join_s"],
    "lesson_page_s": Budget(high=5),
    "lesson_command_p95_ms": BUDGETS["class_api_p95_ms"],
    "lesson_apply_p95_ms": Budget(high=2000),
    "lesson_event_to_browser_p95_ms": BUDGETS["class_event_to_browser_p95_ms"],
    "lesson_verdict_p95_ms": BUDGETS["class_verdict_p95_ms"],
    "lesson_rollout_s": BUDGETS["class_rollout_s"],
    "lesson_console_s": BUDGETS["class_console_s"],
    "lesson_failed_requests": Budget(high=0),
}
OVERLOAD_BUDGETS = {
    "lesson_admitted": Budget(low=100),
    "lesson_command_p95_ms": Budget(high=2000),
    "lesson_apply_p95_ms": LESSON_BUDGETS["lesson_apply_p95_ms"],
    "lesson_failed_requests": LESSON_BUDGETS["lesson_failed_requests"],
}

# Bounds on this tree's figure divided by that of the last release.
NO_HIGHER, NO_LOWER = Budget(high=1.1), Budget(low=0.9)
LAST_RELEASE_BUDGETS = {
    "first_start_cpu_s": NO_HIGHER,
    "join_cpu_ms": NO_HIGHER,
    "resilience_boutique_cpu_s": NO_HIGHER,
    "matrix_open_s": NO_HIGHER,
    "mib_per_node": NO_HIGHER,
    "shop_2000_to_200_ratio": NO_HIGHER,
    "list_6600_ms": NO_HIGHER,
    "class_api_p95_ms": NO_HIGHER,
    "class_rollout_s": NO_HIGHER,
    "fps_20_nodes": NO_LOWER,
    "fps_20_nodes_overview": NO_LOWER,
}


def budgets_for(students: int) -> Mapping[str, Budget]:
    """Return the budgets for a class. Whether a larger one than usual keeps up depends on the machine's speed."""
    if students <= USUAL_CLASS:
        return BUDGETS
    return BUDGETS | {"class_api_p95_ms": RATIO_ONLY, "class_rollout_s": RATIO_ONLY}


def missed_budgets(values: Mapping[str, float], budgets: Mapping[str, Budget]) -> dict[str, float]:
    """Return the figures that miss their budgets."""
    return {name: value for name, value in values.items() if name in budgets and not budgets[name].is_met(value)}


def require_budgets(values: Mapping[str, float], budgets: Mapping[str, Budget]) -> None:
    """Exit with an error that names each figure that misses its budget."""
    if missed := missed_budgets(values, budgets):
        sys.exit(f"Missed budgets: {', '.join(missed)}")
