package teleplay

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf16"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/posts"
)

// PostNote is what the caption of a file's post says about the file. The bot writes it once, when it
// makes the post. A restore reads it if the backup does not have the file.
//
// The note is at the end of the caption, after the sender's own caption:
//
//	Uploaded to TelePlay by 777000002, document 5123, owner 777000001, message 0
//	Folder 1234567: Films
//	Folder 7654321: Alien
//	Shared: yes
//	Segment 2 of 17, set 8431
//	Hash: h1:5f70bf18…
//	Post: 57
//	Name: Alien (1979).mkv.002
//
// Later versions must read this text, so its words must not change. Unknown lines are ignored.
type PostNote struct {
	Sender   int64 // Telegram id of the person who has sent or uploaded the file
	Document int64 // Telegram's id of the file, so that a caption which was copied to another file says nothing
	Owner    int64 // Telegram id of the file's first owner
	Message  int32 // the sender's message to the bot; 0 = the file was uploaded
	// Folders leads from the owner's root folder to the file's first folder. The highest ones are
	// missing if the caption has no room for them.
	Folders []FolderName
	Shared  bool   // true if a share or a public link opened the folder
	Name    string // the whole name, because Telegram shortens long names; "" = not known
	// Segment is set if the post has only a segment of the file. Name then ends with the segment's number, as in
	// "Alien.mkv.002", so that an earlier version does not take the segment for the whole file.
	Segment SegmentPlace
	Hash    string // of the whole file; "" = it was not uploaded, or not all its segments had arrived
	// Library is the id of the library that has posted a file which was sent to the bot; "" = not known.
	Library string
	// Key is set if the post takes the place of an earlier one with the same bytes. A backup may have that key.
	Key posts.Key
}

// FolderName is the id and the name of a folder.
type FolderName struct {
	ID   int32
	Name string
}

const (
	// Earlier versions wrote only uploadLine, and only for uploads.
	noteStart   = "Uploaded to TelePlay by "
	uploadLine  = noteStart + "%d, document %d"
	noteLine    = uploadLine + ", owner %d, message %d"
	folderLine  = "Folder %d"
	sharedLine  = "Shared: yes"
	nameLine    = "Name"
	hashLine    = "Hash"
	libraryLine = "Library"
	keyLine     = "Post"
	segmentLine = "Segment %d of %d, set %d"
	// maxCaption is the length of the longest caption that Telegram accepts from a bot, in UTF-16 code units.
	maxCaption = 1024
)

// Caption returns the caption of a post: the sender's caption, then the note. It shortens the sender's caption if
// both do not fit. kept is how many UTF-16 code units at the beginning are the sender's.
func (n PostNote) Caption(sendersCaption string) (caption string, kept int) {
	note := n.text()
	for len(n.Folders) > 0 && utf16Length(note) > maxCaption {
		n.Folders = n.Folders[1:]
		note = n.text()
	}
	own, _ := cutNote(sendersCaption, n.Document) // somebody has forwarded a post of the channel to the bot
	if own = strings.TrimRight(own, " \n"); own == "" {
		return note, 0
	}
	if caption = own + "\n\n" + note; utf16Length(caption) <= maxCaption {
		return caption, utf16Length(own)
	}
	note = "…\n\n" + note
	room := maxCaption - utf16Length(note)
	for i, r := range own {
		if kept+utf16.RuneLen(r) > room {
			own = own[:i]
			break
		}
		kept += utf16.RuneLen(r)
	}
	if kept == 0 {
		return n.text(), 0
	}
	return own + note, kept
}

func (n PostNote) text() string {
	lines := []string{fmt.Sprintf(noteLine, n.Sender, n.Document, n.Owner, n.Message)}
	for _, f := range n.Folders {
		lines = append(lines, fmt.Sprintf(folderLine+": %s", f.ID, f.Name))
	}
	if n.Shared {
		lines = append(lines, sharedLine)
	}
	if s := n.Segment; s.Count > 0 {
		lines = append(lines, fmt.Sprintf(segmentLine, s.Number, s.Count, s.Set))
	}
	if n.Hash != "" {
		lines = append(lines, hashLine+": "+n.Hash)
	}
	if n.Library != "" {
		lines = append(lines, libraryLine+": "+n.Library)
	}
	if n.Key.Valid() {
		lines = append(lines, keyLine+": "+n.Key.String())
	}
	if n.Name != "" {
		lines = append(lines, nameLine+": "+n.Name)
	}
	for i, line := range lines {
		lines[i] = strings.ReplaceAll(line, "\n", " ")
	}
	return strings.Join(lines, "\n")
}

// Note returns the note in the caption of a post. ok is false if the post has none: an earlier version or a
// person has made it.
func (p Post) Note() (n PostNote, ok bool) {
	if p.Media == nil {
		return n, false
	}
	_, n = cutNote(p.Text, p.Media.Document)
	return n, n.Owner != 0
}

// Uploader returns the uploader's Telegram id from the caption of a post, or 0 if no upload has made the post.
func (p Post) Uploader() int64 {
	if n, ok := p.Note(); ok && n.Message != 0 {
		return 0
	}
	var person, document int64
	if _, err := fmt.Sscanf(p.Text, uploadLine, &person, &document); err != nil || p.Media == nil || p.Media.Document != document {
		return 0
	}
	return person
}

// cutNote splits a caption into the sender's caption and the note about a document, which may be the zero
// value. Only the last note counts, because the sender can write anything before it.
func cutNote(caption string, document int64) (sendersCaption string, n PostNote) {
	lines := strings.Split(caption, "\n")
	for first, line := range slices.Backward(lines) {
		if !strings.HasPrefix(line, noteStart) {
			continue
		}
		if _, err := fmt.Sscanf(line, noteLine, &n.Sender, &n.Document, &n.Owner, &n.Message); err != nil ||
			n.Document != document || n.Sender <= 0 || n.Owner <= 0 || n.Message < 0 {
			break
		}
		for _, line := range lines[first+1:] {
			label, value, _ := strings.Cut(line, ": ")
			folder := FolderName{Name: value}
			if _, err := fmt.Sscanf(label, folderLine, &folder.ID); err == nil && folder.ID > 0 {
				n.Folders = append(n.Folders, folder)
			} else if label == nameLine {
				n.Name = value
			} else if label == hashLine && fingerprint.ValidHash(value) {
				n.Hash = value
			} else if label == libraryLine {
				n.Library = value
			} else if label == keyLine {
				n.Key = parseKey(value)
			} else if line == sharedLine {
				n.Shared = true
			} else if place, ok := parseSegmentLine(line); ok {
				n.Segment = place
			}
		}
		return strings.Join(lines[:first], "\n"), n
	}
	return caption, PostNote{}
}

// parseKey returns the zero value if the text is no valid key.
func parseKey(text string) (k posts.Key) {
	if k.UnmarshalText([]byte(text)) != nil || !k.Valid() {
		return posts.Key{}
	}
	return k
}

func parseSegmentLine(line string) (s SegmentPlace, ok bool) {
	_, err := fmt.Sscanf(line, segmentLine, &s.Number, &s.Count, &s.Set)
	return s, err == nil && s.Number >= 1 && s.Number <= s.Count && s.Count >= 2 && s.Count <= MaxSegments && s.Set > 0
}

func utf16Length(s string) int { return len(utf16.Encode([]rune(s))) }
