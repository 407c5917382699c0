"""Installs ha-report on nodes of the unitlab in $HALAB_DIR: python -m tests.lab.install_product NODE..."""

import os
import sys

from tests.lab.live import UNITLAB, Lab

if __name__ == "__main__":
    nodes = sys.argv[1:]
    for node in nodes:
        Lab(os.environ["HALAB_DIR"], len(nodes), UNITLAB).install_on(node)
