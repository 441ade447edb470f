"""Starts jellyfin-mpv-shim with two changes that a test needs."""

import requests
from jellyfin_mpv_shim import clients, mpv_shim

# The shim would find its own address by connecting a socket to a public DNS server.
clients.get_local_ips = list

# The shim would give up after 5 s, which a busy machine can need. The test has its own time limit.
send = requests.Session.send
requests.Session.send = lambda self, request, **options: send(self, request, **{**options, "timeout": None})

mpv_shim.main()
