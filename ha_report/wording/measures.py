"""The names and values of a node's measures."""

from ha_report.cluster.model.metrics import MEASURES, Metric
from ha_report.common.translation import Phrase

_WHOLE_FROM = 10


def measure_name(sample: Metric) -> str:
    """Return what a sample measures, to stand inside a sentence."""
    name = {
        "cpu_busy": Phrase("CPU usage"),
        "iowait": Phrase("I/O wait"),
        "steal": Phrase("CPU steal"),
        "cpu_pressure": Phrase("CPU pressure"),
        "io_pressure": Phrase("I/O pressure"),
        "memory_pressure": Phrase("memory pressure"),
        "load": Phrase("load"),
        "blocked": Phrase("blocked task count"),
        "memory_used": Phrase("memory usage"),
        "swap_in": Phrase("swap-in"),
        "swap_out": Phrase("swap-out"),
        "disk_wait": Phrase("disk latency"),
        "disk_busy": Phrase("disk utilisation"),
        "link_errors": Phrase("packet error rate"),
        "link_drops": Phrase("packet drop rate"),
        "link_traffic": Phrase("network traffic"),
        "lateness": Phrase("timer delay"),
    }[sample.measure]
    return Phrase("{measure} ({device})", measure=name, device=sample.device) if sample.device else name


def value_text(measure: str, value: float) -> str:
    """Return "0.25 %", "1,840 ms" or "12/s"."""
    number = f"{value:,.0f}" if value >= _WHOLE_FROM else f"{round(value, 2):.2g}"
    unit = MEASURES[measure].unit
    return f"{number}{unit}" if unit in ("", "/s") else f"{number} {unit}"
