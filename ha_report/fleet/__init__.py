"""Many clusters: an index of their bundles, queries on it, and a page over all.

`bundle_analysis.py` turns a bundle into rows, on this machine's cores or on a Dask cluster.  The rows are in Parquet
files (`tables.py`), which many tools can read.  docs/reference/fleet.md describes the layout.
"""
