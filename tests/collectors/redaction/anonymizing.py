"""Replaces the names in a text with pseudonyms."""

from collectors.redaction.pseudonyms import Pseudonyms


def anonymous(text):
    pseudonyms = Pseudonyms()
    pseudonyms.learn("file", text.encode())
    pseudonyms.learn_anywhere(text.encode())
    return pseudonyms.pseudonymise(text.encode()).decode()
