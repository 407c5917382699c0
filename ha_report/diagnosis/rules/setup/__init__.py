"""Rules about configuration risks, known bugs and missing logs."""
