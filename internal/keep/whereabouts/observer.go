package whereabouts

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Copy says what the disks at home have of a file. The kept chunks of a node that is switched off count too.
type Copy int

const (
	Incomplete Copy = iota
	Unknown         // a machine that has not answered yet, or not since a restore, may have the rest
	Cached          // they have all of it, but may evict some
	Kept
)

// Home is the disks of all nodes. Its methods call no other node.
type Home interface {
	HasAllAnywhere(teleplay.File) bool // only on nodes that answer
	CopyOf(teleplay.File) Copy
	CopiesBySite(teleplay.File) map[string]Copy
	PostsAnywhere() []int32 // the numbers of the posts of which any node has a chunk, in order
}

// Telegram is what the leader observes of Telegram.
type Telegram interface {
	// Trouble returns the fields Stored and Outage of a Map. It waits for nothing, and does not use the catalog.
	Trouble() (stored map[int64]Refusal, outage bool)
	// ReadPosts returns those of the posts that Telegram shows now, with their numbers as Message.
	ReadPosts(ctx context.Context, numbers []int32) []teleplay.Post
	// Confirm returns nil if each of these posts still has its file, or is marked as missing.
	Confirm(ctx context.Context, numbers []int32) error
}

// Unobserved is the Home and the Telegram of a catalog without a running node. It sees no trouble, and confirms nothing.
type Unobserved struct{}

func (Unobserved) HasAllAnywhere(teleplay.File) bool                  { return false }
func (Unobserved) CopyOf(teleplay.File) Copy                          { return Unknown }
func (Unobserved) CopiesBySite(teleplay.File) map[string]Copy         { return nil }
func (Unobserved) PostsAnywhere() []int32                             { return nil }
func (Unobserved) Trouble() (map[int64]Refusal, bool)                 { return nil, false }
func (Unobserved) ReadPosts(context.Context, []int32) []teleplay.Post { return nil }
func (Unobserved) Confirm(context.Context, []int32) error             { return teleplay.ErrUnavailable }
