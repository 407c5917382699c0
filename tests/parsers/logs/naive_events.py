"""The rows of a parsed log, which holds them by column."""

from ha_report.cluster.model.core import Event


def naive_events(log):
    """Return the events with the times and nodes that their lines give."""
    return [
        Event(
            time_us,
            writer=header.host,
            program=header.program,
            level=header.level,
            file=log.input.path,
            line=line,
            pid=header.pid,
            **fields._asdict(),
        )
        for time_us, line, header, fields in zip(log.times, log.lines, log.headers, log.event_fields, strict=True)
    ]
