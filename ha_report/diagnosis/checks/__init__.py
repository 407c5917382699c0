"""Checks of a cluster's set-up: a module for each subject, with its texts in `ha_report/knowledge/data/checks/`."""
