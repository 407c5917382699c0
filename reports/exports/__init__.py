"""The outputs for programs: JSON, CSV, Nagios and Prometheus."""
