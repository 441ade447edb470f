// Package systemd tells systemd that a node has started, and finds the paths that the sandbox of the Linux package's service blocks.
// The unit and the script /usr/bin/teleplay are in deploy/package.
package systemd

import "github.com/coreos/go-systemd/v22/daemon"

// NotifyStarted tells systemd that the node has started, which "systemctl start" waits for. Without systemd it does nothing.
// It ignores errors, because systemd reports a missing message itself.
func NotifyStarted() { _, _ = daemon.SdNotify(false, daemon.SdNotifyReady) }
