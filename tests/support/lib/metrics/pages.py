"""Reads a page of metrics with Prometheus's own Python parser."""

from prometheus_client.parser import text_string_to_metric_families


class Page:
    def __init__(self, text: str) -> None:
        families = list(text_string_to_metric_families(text))
        self.samples = [sample for family in families for sample in family.samples]
        self.types = {sample.name: family.type for family in families for sample in family.samples}
        series = [(sample.name, *sorted(sample.labels.items())) for sample in self.samples]
        assert len(set(series)) == len(series), "Prometheus drops duplicate series"
        assert all(sample.timestamp is None for sample in self.samples)

    def select(self, name: str, /, **labels: str) -> list:
        return [each for each in self.samples if each.name == name and labels.items() <= each.labels.items()]

    def value(self, name: str, /, **labels: str) -> float:
        (sample,) = self.select(name, **labels)
        return sample.value


def scrape(client, path: str) -> Page:
    reply = client.get(path)
    assert (reply.code, reply.header("content-type")) == (200, "text/plain; version=0.0.4; charset=utf-8"), reply.body
    return Page(reply.body.decode())
