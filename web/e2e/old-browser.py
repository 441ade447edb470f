"""Runs Chromium 77 without a screen, for old-browser.ts. Arguments: DevTools port, width, height.

Each line of the standard input and output is a message of the DevTools protocol, except for
{"key": NAME}: Qt presses keys, because Input.dispatchKeyEvent crashes this build.
The browser ends with the standard input.
"""

import json
import os
import sys

from PyQt5.QtCore import QSocketNotifier, Qt, QUrl
from PyQt5.QtNetwork import QNetworkAccessManager, QNetworkRequest
from PyQt5.QtTest import QTest
from PyQt5.QtWebEngineWidgets import QWebEnginePage, QWebEngineProfile, QWebEngineSettings, QWebEngineView
from PyQt5.QtWebSockets import QWebSocket
from PyQt5.QtWidgets import QApplication

port, width, height = map(int, sys.argv[1:])
os.environ.update(
    QT_QPA_PLATFORM="offscreen",
    QT_QUICK_BACKEND="software",
    QTWEBENGINE_REMOTE_DEBUGGING=f"127.0.0.1:{port}",
    # The sandbox of this version refuses system calls that today's C library uses.
    QTWEBENGINE_CHROMIUM_FLAGS="--no-sandbox --disable-gpu --disable-audio-output --no-proxy-server",
)

app = QApplication(["old-browser"])
view = QWebEngineView()
profile = QWebEngineProfile()  # without a name, it stores nothing
view.setPage(QWebEnginePage(profile, view))
view.settings().setAttribute(QWebEngineSettings.PlaybackRequiresUserGesture, False)
view.resize(width, height)
view.show()

socket = QWebSocket()
socket.textMessageReceived.connect(lambda message: print(message, flush=True))
socket.disconnected.connect(lambda: os._exit(1))
stdin = QSocketNotifier(0, QSocketNotifier.Read)
stdin.setEnabled(False)
socket.connected.connect(lambda: stdin.setEnabled(True))
unsent = b""


def forward():
    global unsent
    data = os.read(0, 1 << 16)
    if not data:
        os._exit(0)
    *lines, unsent = (unsent + data).split(b"\n")
    for line in lines:
        key = json.loads(line).get("key")
        if key is None:
            socket.sendTextMessage(line.decode())
        else:
            QTest.keyClick(view.focusProxy(), key if len(key) == 1 else getattr(Qt, "Key_" + key))


def connect(reply):
    socket.open(QUrl(json.loads(bytes(reply.readAll()))[0]["webSocketDebuggerUrl"]))


def find_page():
    view.loadFinished.disconnect()
    network.get(QNetworkRequest(QUrl(f"http://127.0.0.1:{port}/json")))


network = QNetworkAccessManager()
network.finished.connect(connect)
stdin.activated.connect(forward)
view.loadFinished.connect(find_page)
view.load(QUrl("about:blank"))
app.exec()
