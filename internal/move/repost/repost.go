// Package repost has the types that package mover shares with the catalog and with package telegram.
package repost

import (
	"context"

	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// File is a file that waits for new posts.
type File struct {
	teleplay.File
	Hash    string // "" = it has none
	ReadsAs string // see teleplay.Upload
	Former  bool   // it has a post in a former storage channel; false = somebody has asked to send it again
	Lost    bool   // it was nowhere when the mover last looked

	WasAttached bool // it has come from a person's own post
	// Channel is the refusal of its attached channel, if that has never been the storage channel.
	Channel whereabouts.Refusal
}

// Document is a file in Telegram that the bot can post. The catalog stores it as JSON.
type Document struct {
	teleplay.UploadedDocument
	Photo bool `json:"photo,omitempty"`
}

// Source is what an existing post has.
type Source struct {
	Document
	Set  int64         // from the SegmentPlace in its caption; 0 = none
	Post teleplay.Post // for its caption
}

// Piece names the bytes of a new post. They are all those of an old post, unless that is more than a bot can upload.
type Piece struct {
	Post int32 // the number of the old post
	teleplay.Range
}

// Draft is a new post that may exist. It is stored before the request that makes the post, until the file has that post.
type Draft struct {
	Piece
	Key      posts.Key // in the caption; zero = the post will get a new key
	Random   int64
	Document Document
}

// Posted is a draft with its message in the current channel.
type Posted struct {
	Draft
	Message int32
}

// Telegram makes posts in the current storage channel.
type Telegram interface {
	// Read returns the files in up to 200 messages of a channel. It fails with attach.ErrNoAccess if Telegram refuses the channel.
	Read(ctx context.Context, channel int64, messages []int32) (map[int32]Source, error)
	// Post makes only one post for a draft, however often it is called. It fails with teleplay.ErrPartsLost if there is
	// none, and the document is too old.
	Post(ctx context.Context, d Draft, caption string) (message int32, err error)
	// Find returns the post of a draft; 0 = there is none.
	Find(ctx context.Context, d Draft) (message int32, err error)
}
