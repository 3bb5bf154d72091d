"""Every kind of impairment, in the order of the dashboard's menu."""

from core.lib.impairments.kinds import (
    bandwidth,
    corruption,
    cpu_stress,
    delay,
    dns_errors,
    dns_random,
    duplication,
    hold,
    http_errors,
    isolation,
    jitter,
    loss,
    memory_stress,
    one_way,
    pod_failure,
    slow_disk,
)

IMPAIRMENTS = {
    each.kind: each
    for each in (
        delay.DELAY,
        jitter.JITTER,
        loss.LOSS,
        one_way.ONE_WAY,
        slow_disk.SLOW_DISK,
        dns_errors.DNS_ERRORS,
        http_errors.HTTP_ERRORS,
        dns_random.DNS_RANDOM,
        isolation.ISOLATION,
        corruption.CORRUPTION,
        duplication.DUPLICATION,
        bandwidth.BANDWIDTH,
        cpu_stress.CPU_STRESS,
        memory_stress.MEMORY_STRESS,
        pod_failure.POD_FAILURE,
        hold.HOLD,
    )
}
BY_VERB = {each.verb: each for each in IMPAIRMENTS.values()}
