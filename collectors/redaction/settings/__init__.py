"""The rule for services' configurations and command lines: a value stays only if it is known to be harmless."""
