"""Reads the cluster status from crm_mon, crm status and pcs status, as text or XML."""
