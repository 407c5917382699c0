"""The lab's name servers and an API (port 8090): outside.py DIR.  The name servers fall silent while DIR/mute-53 exists."""

import socketserver
import sys
import threading
from pathlib import Path

ADDRESS_RECORD = b"\xc0\x0c\0\1\0\1\0\0\0\0\0\4" + bytes([192, 168, 200, 50])


class Names(socketserver.BaseRequestHandler):
    def handle(self):
        query, channel = self.request
        if Path(sys.argv[1], "mute-53").exists():
            return
        question = query[12 : query.index(0, 12) + 5]
        known = question.startswith(b"\3www\4shop\4test\0")
        answer = ADDRESS_RECORD if known and question[-3] == 1 else b""
        header = query[:2] + bytes([0x85, 0x80 if known else 0x83, 0, 1, 0, bool(answer), 0, 0, 0, 0])
        channel.sendto(header + question + answer, self.client_address)


class Api(socketserver.BaseRequestHandler):
    def handle(self):
        self.request.recv(4096)
        self.request.sendall(b"HTTP/1.0 200 OK\r\n\r\nok\n")


if __name__ == "__main__":
    for host in ("192.168.100.250", "192.168.200.250"):
        threading.Thread(target=socketserver.UDPServer((host, 53), Names).serve_forever).start()
    socketserver.ThreadingTCPServer(("192.168.200.250", 8090), Api).serve_forever()
