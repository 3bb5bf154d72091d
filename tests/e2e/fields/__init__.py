"""Each field of a Pod, a Service or a workload has a tested effect, or gets a warning."""
