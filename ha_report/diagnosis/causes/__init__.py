"""Investigates the cause of a trouble, such as a failed operation or a lost node, even for an unknown program.

A row, or symptom, is a known message from `ha_report/knowledge/data/`. A lead is a logged error that may explain the
trouble. A fault is something that a probe finds broken on a node. `decide` chooses among them.
"""
