package headers

import "strings"

// AppCSP returns the Content-Security-Policy of the web app. It allows only what the web app needs.
// nodes are the URLs of the other nodes: the web app uses them when its own node is gone. frames is
// the origin of the pages that may show the web app in a frame, or 'none'.
func AppCSP(styles, nodes []string, frames string) string {
	from := func(sources ...string) string { return strings.Join(append([]string{"'self'"}, sources...), " ") }
	return "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self' blob:; media-src " + from(append([]string{"blob:"}, nodes...)...) +
		"; connect-src " + from(nodes...) + "; img-src 'self' data: blob:; style-src " + from(styles...) +
		"; object-src 'none'; base-uri 'none'; frame-ancestors " + frames
}

const (
	// SandboxCSP is the Content-Security-Policy of files that are neither video nor audio. It stops
	// browsers from running a file from a malicious sender as a web page.
	SandboxCSP = "sandbox; default-src 'none'"
	// playerCSP is the Content-Security-Policy of video and audio files. When a user opens such a
	// file, the browser makes a page with a player and applies the policy to this page too. So the
	// policy must allow the page to load the file.
	playerCSP = "sandbox allow-same-origin; default-src 'none'; media-src 'self'"
)

// MediaCSP returns the Content-Security-Policy for a file with the Content-Type mime.
func MediaCSP(mime string) string {
	if strings.HasPrefix(mime, "video/") || strings.HasPrefix(mime, "audio/") {
		return playerCSP
	}
	return SandboxCSP
}
