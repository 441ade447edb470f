package simulated_test

import (
	"bytes"
	"fmt"
	"net/url"
	"slices"
)

// lifeLink is a public link, or a stream's address with a ticket. People may use both long after their library has ended.
type lifeLink struct {
	path     string
	file     *lifeFile
	owner    int32
	step     int
	original *original // its later versions take over a public link; may be nil
	mustWork bool
	endedAt  int // the step in which its owner has revoked it; 0 = that has not happened, or a crash may have undone it
}

func (h *household) pathIn(address string) string {
	u, err := url.Parse(address)
	h.must(err)
	return u.RequestURI()
}

// ticketFor returns the path at which any node streams a file without a login.
func (h *household) ticketFor(token string, f *lifeFile) string {
	var out struct{ Ticket string }
	h.call(token, "POST", f.path()+"/ticket", nil, &out)
	return f.stream() + "?ticket=" + out.Ticket
}

func addLink(h *household, a *adult) bool {
	f, ok := h.ownFile(a, h.mustPlay)
	if !ok {
		return false
	}
	h.say(a, "gives away a public link to %v, and copies its stream link", f)
	var out struct{ URL string }
	h.call(a.token, "POST", "/api/links", map[string]any{"file_id": f.id}, &out)
	h.links = append(h.links, &lifeLink{path: h.ticketFor(a.token, f), file: f},
		&lifeLink{path: h.pathIn(out.URL) + "?download=1", file: f, owner: f.user, step: h.step, original: f.original, mustWork: true})
	return true
}

// endLinks revokes the public links to one file.
func endLinks(h *household, a *adult) bool {
	one, ok := pick(h.random, where(h.links, func(l *lifeLink) bool { return l.mustWork && l.owner == a.user && h.isInFocus(l.file) }))
	if !ok {
		return false
	}
	h.say(a, "revokes the links to %v", one.file)
	var listed []struct {
		ID   int32
		File int32 `json:"file_id"`
	}
	h.call(a.token, "GET", "/api/links", nil, &listed)
	for _, l := range listed {
		if l.File == one.file.id {
			h.call(a.token, "DELETE", fmt.Sprint("/api/links/", l.ID), nil, nil)
		}
	}
	for _, l := range where(h.links, func(l *lifeLink) bool { return l.file == one.file }) {
		if l.mustWork {
			l.mustWork, l.endedAt = false, h.step
		}
	}
	h.doubtLinks(func(l *lifeLink) bool { return l.original != nil && l.original == one.original }) // the file may have taken them over
	return true
}

func endedLinksStayEnded(h *household) { h.wantLinksEnded(h.simulatedNode) }

func (h *household) wantLinksEnded(leader *simulatedNode) {
	for _, l := range where(h.links, func(l *lifeLink) bool { return l.endedAt > 0 }) {
		if status, _ := leader.request("", "GET", l.path, nil); status != 404 {
			h.t.Errorf("a revoked link to %v has the status %d", l.file, status)
		}
	}
}

func linkFolder(h *household, a *adult) bool {
	f, ok := h.ownFile(a, func(f *lifeFile) bool { return f.folder != 0 && f.post != nil })
	if ok {
		h.say(a, "gives away a public link to %v", h.folders[f.folder])
		var out struct{ URL string }
		h.call(a.token, "POST", "/api/links", map[string]any{"folder_id": f.folder}, &out)
		h.folderLinks[f.folder] = h.pathIn(out.URL)
	}
	return ok
}

// linksGiveOnlyTheirFiles: on each node, a link gives the bytes for which a person has made it, or none.
func linksGiveOnlyTheirFiles(h *household) {
	for _, l := range h.links {
		l.mustWork = l.mustWork && l.file.isLive() && l.file.user == l.owner
		for _, n := range h.runningNodes() {
			if !h.isDue(fmt.Sprint(n.host, l.path), l.file, l.file.exists) {
				continue
			}
			status, body := n.request("", "GET", l.path, nil)
			isOwn := bytes.Equal(body, l.file.bytes) || (l.original != nil && slices.ContainsFunc(h.files, func(f *lifeFile) bool {
				return f.original == l.original && bytes.Equal(body, f.bytes)
			}))
			if (status == 200 && !isOwn) || (status != 200 && l.mustWork && h.mustPlay(l.file) && n == h.simulatedNode) {
				h.t.Errorf("at %v, a link to %v has the status %d and %d other bytes: %.100q", n.host, l.file, status, len(body), body)
			}
		}
	}
}

// doubtLinks says that some links may have ended.
func (h *household) doubtLinks(which func(*lifeLink) bool) {
	for _, l := range where(h.links, which) {
		l.mustWork = false
	}
}
