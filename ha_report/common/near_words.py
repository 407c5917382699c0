"""Compares words that may have a typo."""


def deletion_variants(word: str) -> list[str]:
    """Return a word and its one-letter deletions; two words that share one differ by at most a typo."""
    return [word, *(word[:index] + word[index + 1 :] for index in range(len(word)))]
