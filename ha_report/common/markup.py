"""Character references of HTML and XML, without loading their large table for a text that has none."""


def unescape(text: str) -> str:
    """Return a text with its character references replaced, as `html.unescape` does."""
    if "&" not in text:
        return text
    import html  # noqa: PLC0415 - it takes 3 ms to load

    return html.unescape(text)
