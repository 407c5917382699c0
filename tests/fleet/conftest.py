import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import pytest

from tests.fleet.small_bundles import bundle_in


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
