"""Numbers made-up findings, as a diagnosis does its own."""


def with_numbers(findings, first=0):
    """Return made-up findings with the numbers by which a report tells them apart."""
    return [each.with_links(each.links._replace(number=number)) for number, each in enumerate(findings, first)]
