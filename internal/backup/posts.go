package backup

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Channel reads and writes posts of the storage channel.
type Channel interface {
	// Posts returns those of up to 200 posts that exist, in the order of their ids.
	Posts(ctx context.Context, ids []int32) ([]teleplay.Post, error)
	// PostIDBound returns a number that no id of a post exceeds.
	PostIDBound(ctx context.Context) (int32, error)
	PinnedPost(ctx context.Context) (int32, error)
	Pin(ctx context.Context, id int32) error
	// WriteText and WriteFile replace a post, or make a new one if id is 0. They return the post's id.
	WriteText(ctx context.Context, id int32, text string) (int32, error)
	WriteFile(ctx context.Context, id int32, caption, name string, content *io.SectionReader) (int32, error)
	Delete(ctx context.Context, ids []int32) (gone []int32, err error)
}

// postsPerRequest is how many posts Telegram returns for one request.
const postsPerRequest = 200

// The text of each post begins with a heading. Each further line has a name, a colon and a value. Later
// versions must read these texts, so the headings and the names must not change.
const (
	copyHeading = ingest.BackupHeading
	listHeading = ingest.BackupListHeading
)

// fieldsOf returns the values in the text of a post by their names, or nil if the post has another heading.
func fieldsOf(p teleplay.Post, heading string) map[string]string {
	lines := strings.Split(p.Text, "\n")
	if lines[0] != heading {
		return nil
	}
	fields := map[string]string{}
	for _, line := range lines[1:] {
		name, value, _ := strings.Cut(line, ": ")
		fields[name] = value
	}
	return fields
}

// Copy is a post with a backup file.
type Copy struct {
	teleplay.File // only Message, Size and Date are set
	Made          time.Time
	Generation    uint64 // of the copied library
	weekly        bool
}

func (c Copy) caption(key Key) string {
	kind := "daily"
	if c.weekly {
		kind = "weekly"
	}
	return fmt.Sprintf("%s\nLibrary: %s\nKind: %s\n%s: %d\nMade: %s",
		copyHeading, key.library(), kind, generationField, c.Generation, c.Made.UTC().Format(time.RFC3339Nano))
}

func (c Copy) fileName() string { return "teleplay-" + c.Made.Format(time.DateOnly) + ".backup" }

// copyOf returns the copy in a post, and the name of the key that opens it; "" = the post has no copy.
func copyOf(p teleplay.Post) (c Copy, name string) {
	fields := fieldsOf(p, copyHeading)
	made, err := time.Parse(time.RFC3339Nano, fields["Made"])
	if err != nil || p.Media == nil {
		return Copy{}, ""
	}
	generation, _ := strconv.ParseUint(fields[generationField], 10, 64)
	return Copy{teleplay.File{Message: p.Message, Size: p.Media.Size, Date: p.Date}, made, generation, fields["Kind"] == "weekly"}, fields["Library"]
}

// copiesIn returns the copies among posts that one of the keys with these names opens, newest first.
func copiesIn(posts []teleplay.Post, names ...string) (copies []Copy) {
	for _, p := range posts {
		if c, name := copyOf(p); slices.Contains(names, name) {
			copies = append(copies, c)
		}
	}
	slices.SortFunc(copies, func(a, b Copy) int { return b.Made.Compare(a.Made) })
	return copies
}

// readByID returns the posts with these ids. It ignores the id 0.
func readByID(ctx context.Context, channel Channel, ids []int32) (posts []teleplay.Post, err error) {
	ids = slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(ids))), func(id int32) bool { return id == 0 })
	for batch := range slices.Chunk(ids, postsPerRequest) {
		found, err := channel.Posts(ctx, batch)
		if err != nil {
			return nil, err
		}
		posts = append(posts, found...)
	}
	return posts, nil
}

func idsOf(copies []Copy) (ids []int32) {
	for _, c := range copies {
		ids = append(ids, c.Message)
	}
	slices.Sort(ids)
	return ids
}

// list is the pinned post.
type list struct {
	teleplay.Post         // Message is 0 if the channel has no list
	library       string  // the name of the library's first key
	key           string  // the name of its current key; "" = the key was never changed
	copies        []int32 // ids of the posts with the copies
	leader        run     // the leader that has written the list last
	sealed        string  // see sealedLine
}

func listText(s teleplay.BackupState, copies []int32, leader run, sealed string) string {
	text := fmt.Sprintf("%s\nLibrary: %s\nPosts: %s\nRun: %s\nSince: %s",
		listHeading, libraryName(s), idsText(copies), leader.id, leader.since.UTC().Format(time.RFC3339Nano))
	if sealed != "" {
		text += "\n" + generationField + ": " + sealed
	}
	if len(s.FormerKeys) > 0 {
		text += "\nKey: " + KeyOf(s).library()
	}
	return text
}

func idsText(ids []int32) string { return strings.Trim(fmt.Sprint(ids), "[]") }

// listOf returns the list in a post, or the zero value if the post is no list.
func listOf(p teleplay.Post) list {
	fields := fieldsOf(p, listHeading)
	if fields["Library"] == "" {
		return list{}
	}
	l := list{Post: p, library: fields["Library"], key: fields["Key"], leader: run{id: fields["Run"]}, sealed: fields[generationField]}
	l.leader.since, _ = time.Parse(time.RFC3339Nano, fields["Since"])
	for _, text := range strings.Fields(fields["Posts"]) {
		if id, err := strconv.ParseInt(text, 10, 32); err == nil {
			l.copies = append(l.copies, int32(id))
		}
	}
	return l
}

// listIn returns the newest list among posts whose first or current key has this name. The posts must be in the order of their ids.
func listIn(posts []teleplay.Post, name string) list {
	for _, p := range slices.Backward(posts) {
		if l := listOf(p); l.library == name || l.key == name {
			return l
		}
	}
	return list{}
}
