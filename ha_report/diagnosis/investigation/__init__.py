"""Investigates the cause of a trouble, such as a failed operation or a lost node, even for an unknown program.

A symptom is a known message from `ha_report/knowledge/data/`. A lead is a logged error that may explain the
trouble. A fault is something that the collected data shows to be wrong on a node. `explain` chooses among them.
"""
