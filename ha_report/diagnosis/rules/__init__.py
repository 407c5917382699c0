"""The rules, in one folder per subject. A rule is a function decorated with `@rule` that yields findings."""
