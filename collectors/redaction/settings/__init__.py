"""Allow-list masking of service configurations and command lines: only values known to be harmless are kept."""
