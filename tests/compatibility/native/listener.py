"""listener.py COMMAND…: listens on a port of the loopback, runs the command with $PORT, and fails if anything arrives."""

import os
import select
import socket
import subprocess
import sys

with socket.create_server(("127.0.0.1", 0)) as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp:
    udp.bind(tcp.getsockname())
    subprocess.run(sys.argv[1:], env={**os.environ, "PORT": str(tcp.getsockname()[1])}, check=False)
    sys.exit("a packet has left the run" if select.select([tcp, udp], [], [], 0)[0] else 0)
