"""Failed operations, made of the log lines and status entries that report them."""
