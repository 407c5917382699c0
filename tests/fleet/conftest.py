import runpy
import threading
from datetime import date
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parent.parent.parent
DEMO = ROOT / "ha_report/demo/nic"
BENCH = runpy.run_path(str(ROOT / "benchmarks/fleet.py"))


def bundle_in(folder, name, cluster="shop", day=date(2026, 10, 5), nodes=("shop1", "shop2"), capture=DEMO):
    """Write a bundle of the sample incident, for a cluster of its own."""
    dest = folder / name
    BENCH["bundle_of"](capture, dest, cluster, {"node01": nodes[0], "node02": nodes[1]}, day)
    return dest


@pytest.fixture
def write_bundle(tmp_path):
    return partial(bundle_in, tmp_path)


@pytest.fixture
def web_server(tmp_path):
    """The address of a web server of this machine that has the files of tmp_path."""
    handler = partial(Silent, directory=str(tmp_path))
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        thread = threading.Thread(target=server.serve_forever)
        thread.start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()
        thread.join()


class Silent(SimpleHTTPRequestHandler):
    def log_message(self, *_words):
        pass
