"""Takes secrets, paths of this machine and, on request, names out of the data that an output is written from."""
