"""The recorder: a service on each node that notes what slow operations wait for, and how the node is doing.

It runs as root on production nodes, so it imports only the standard library, and reads only through `kernel_files`.
"""
