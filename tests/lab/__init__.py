"""The tests of real clusters.  They are a package, so that its clusters go down when its last test has run."""
