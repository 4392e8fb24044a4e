"""Stands in for the Central Portal in check-build: prints its port on loopback, and calls every bundle valid."""
from http.server import BaseHTTPRequestHandler, HTTPServer


class Portal(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"1" if "/upload" in self.path else b'{"deploymentId": "1", "deploymentState": "VALIDATED"}')


server = HTTPServer(("127.0.0.1", 0), Portal)
print(server.server_port, flush=True)
server.serve_forever()
