// Package reading finds out which film or episode a post has, as a person who scrolls through the channel would. Its
// result is a made-up file name, which package works reads instead of the real one.
//
//  1. letters.go and tags.go remove styles and the names of channels.
//  2. phrase.go reads one phrase, name.go a file name, and caption.go a whole text. Each gives a claim. Package title
//     finds the titles, numbers and languages in them.
//  3. merge.go weighs the claims of a name and a caption. announcements.go adds those of earlier posts.
//  4. video.go, poster.go and companion.go write the name. sound.go adds its languages.
//  5. details.go and details_text.go read the plot, the people and the age.
//
// A video gets the name of a film only if something shows that it is one. The words of all languages are in vocabulary.go.
package reading

import (
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Kind says what a post has.
type Kind uint8

const (
	Other Kind = iota // an archive, a song and the like
	Video
	Picture
	Companion // a subtitle file or an NFO file
	Divider   // a sticker or an animation
	onlyText
)

// File describes the file of a post. Its names lack the extension.
type File struct {
	Kind        Kind
	Name        string // as it was sent
	LibraryName func() string
	Extension   string
	IsPiece     bool
}

// Channel has posts that follow one another in a channel or a chat. It reads a post only when it needs to, because
// most files need few of their neighbours.
type Channel struct {
	Name     string // "" = a chat with the bot
	Posts    []teleplay.Update
	Describe func(teleplay.Update) File // is called only for posts with a file

	read map[int]*post
	tags tags
}

// post is a post with what it says by itself.
type post struct {
	teleplay.Update
	File
	name    fileName
	caption claim // its own, or that of its album
	own     claim // of both
}

// Read returns the name without an extension as which the file in Posts[i] reads, or "" if its name in the library will do.
func (c *Channel) Read(i int) string {
	c.read, c.tags = map[int]*post{}, c.findTags(i)
	switch c.at(i).Kind {
	case Video:
		return c.videoName(i)
	case Picture:
		return c.posterName(i)
	case Companion:
		return c.companionName(i)
	}
	return ""
}

func (c *Channel) at(i int) *post {
	if p := c.read[i]; p != nil {
		return p
	}
	p := &post{Update: c.Posts[i]}
	switch {
	case p.Media != nil:
		p.File = c.Describe(p.Update)
	case hasWord(p.Text):
		p.Kind = onlyText
	default:
		p.Kind = Divider
	}
	text, shared := c.captionOf(i)
	p.name, p.caption = readName(p.Name, c.tags), readCaption(text, c.tags)
	p.caption.shared = shared
	p.own = merge(p.name.claim, p.caption)
	c.read[i] = p
	return p
}

// captionOf returns the text of a post, or else the only caption of its album. shared is true for such a caption.
func (c *Channel) captionOf(i int) (text string, shared bool) {
	u, members := c.Posts[i], 0
	if u.Album == 0 {
		return u.Text, false
	}
	for _, other := range c.Posts {
		if other.Album != u.Album {
			continue
		}
		members++
		if text == "" {
			text = other.Text
		} else if other.Text != "" && other.Text != text {
			return u.Text, false
		}
	}
	return text, members > 1
}

func (p *post) inAlbumOf(other *post) bool { return p.Album != 0 && p.Album == other.Album }

// A video below shortLength is rarely a film or an episode, and one from filmLength on is rarely a home video. Both are seconds.
const shortLength, filmLength = 10 * 60, 60 * 60

func (p *post) isShort() bool { return p.Media.Duration > 0 && p.Media.Duration < shortLength }

// seemsFilm reports whether the file is too long for a home video, or has a format that no phone writes.
func (p *post) seemsFilm() bool { return p.Media.Duration >= filmLength || p.Extension == ".mkv" }
