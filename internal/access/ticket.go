package access

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// A ticket is the permission to read one file for some hours. It is for players that cannot log in,
// for example a television, a <video> element or VLC. A ticket is encrypted and contains everything
// that a node needs to send the file. So it works on every node that has the JWT_SECRET, also while
// the catalog is unavailable.

const (
	// ticketPrefix begins each ticket. Its digit names the format, and must change with it.
	ticketPrefix = "tpt6"
	// minTicketLife is how long a ticket that a client gets is valid at least. The ticket for a
	// long film is valid for twice the length of the film, but at most for MaxTicketLife. If the
	// length is unknown, it is valid for MaxTicketLife.
	minTicketLife = 4 * time.Hour
	// MaxTicketLife is the longest life of a ticket, and the life of a ticket for a download, which
	// a browser may pause and continue. The list of ended login sessions contains a session for at
	// least this long, so that no ticket works after its session has ended.
	MaxTicketLife = maxAccessLife
)

// ticket is the content of a ticket before encryption. The JSON names are short, because the ticket
// is part of a URL.
type ticket struct {
	User       int32   `json:"u"`
	TelegramID int64   `json:"p"`           // ID of the user's Telegram account; the ticket is refused if this account is not allowed
	TokenID    int32   `json:"s"`           // token ID of the login session that created the ticket, or the negative of the ID of an app password
	Link       int32   `json:"k,omitempty"` // ID of the public link that the client used; only in tickets that the leader gives another node
	Share      int32   `json:"h,omitempty"` // ID of the share through which the user sees the file; 0 = the user is the owner
	Expires    int64   `json:"e"`           // when the ticket expires, in seconds since 1970
	Issued     int64   `json:"a,omitempty"` // when the ticket was made, in seconds since 1970
	File       int32   `json:"f"`
	Date       int64   `json:"d"` // date of the file in seconds since 1970; used in the Last-Modified header
	Duration   float64 `json:"l,omitempty"`
	Name       string  `json:"n"`
	MIME       string  `json:"t,omitempty"`

	Session int32 `json:"i,omitempty"` // ID of the login session; 0 = the same as TokenID
	Profile int32 `json:"r,omitempty"`
	Child   bool  `json:"c,omitempty"`

	Library int64 `json:"b"` // the first storage channel

	Posts []teleplay.Segment `json:"-"` // at least one; they are packed, after the JSON and a line break
}

func (t ticket) file() teleplay.File {
	return teleplay.File{
		ID:       t.File,
		User:     t.User,
		Date:     time.Unix(t.Date, 0),
		Duration: t.Duration,
		Name:     t.Name,
		MIME:     t.MIME,
		Share:    t.Share,
	}.WithSegments(t.Posts)
}

func (t ticket) watcher() int32 { return cmp.Or(t.Profile, t.User) }

func (t ticket) viewer() Viewer {
	return Viewer{
		User: teleplay.User{ID: t.User, TelegramID: t.TelegramID}, Session: cmp.Or(t.Session, t.TokenID), token: t.TokenID,
		Profile: t.Profile, Child: t.Child, Ticket: new(t.file()),
	}
}

// sealTicket encrypts a ticket and returns "prefix.kid.ciphertext". kid is the ID of the keys in k.
func (k keySet) sealTicket(t ticket) (string, error) {
	b, err := json.Marshal(t)
	if err != nil {
		return "", err
	}
	b = appendPosts(append(b, '\n'), t.Posts)
	head := ticketPrefix + "." + k.id
	return head + "." + base64.RawURLEncoding.EncodeToString(k.ticket.Seal(nil, nil, b, []byte(head))), nil
}

// IsTicket reports whether a text begins like a ticket of any format.
func IsTicket(s string) bool {
	prefix, _, ok := strings.Cut(s, ".")
	return ok && len(prefix) == len(ticketPrefix) && strings.HasPrefix(prefix, "tpt")
}

// openTicket decrypts a ticket. ok is false if the ticket has another format, or was not made with the current or the
// previous JWT_SECRET.
func (r Keyring) openTicket(s string) (t ticket, ok bool) {
	prefix, rest, _ := strings.Cut(s, ".")
	id, text, _ := strings.Cut(rest, ".")
	k, known := r.byID(id)
	b, err := base64.RawURLEncoding.DecodeString(text)
	if prefix != ticketPrefix || !known || err != nil {
		return t, false
	}
	b, err = k.ticket.Open(nil, nil, b, []byte(prefix+"."+id))
	b, packed, _ := bytes.Cut(b, []byte{'\n'})
	if err != nil || json.Unmarshal(b, &t) != nil {
		return t, false
	}
	t.Posts, ok = unpackPosts(packed)
	return t, ok
}

// isOwn reports whether a ticket is of this node's library. Another library has other files under the same keys,
// and often the same JWT_SECRET.
func (c *Checker) isOwn(t ticket) bool { return t.Library == c.o.Library }

// NewTicket creates a ticket for a file. until is how many seconds the client needs to play or
// download the file. The ticket is valid for twice this time, but at least for minTicketLife and at
// most for MaxTicketLife.
func (c *Checker) NewTicket(v Viewer, f teleplay.File, until float64) (sealed string, expires time.Time, err error) {
	if len(c.Keys()) == 0 {
		return "", expires, errors.New("cannot create a ticket for a file: JWT_SECRET is not set")
	}
	life := min(max(minTicketLife, time.Duration(2*min(until, MaxTicketLife.Seconds())*float64(time.Second))), MaxTicketLife)
	expires = c.o.Now().Add(life)
	if !v.openUntil.IsZero() && v.openUntil.Before(expires) {
		expires = v.openUntil
	}
	t := c.newTicket(v, f, expires)
	t.Issued = c.o.Now().Unix()
	sealed, err = c.Keys()[0].sealTicket(t)
	return sealed, expires, err
}

// PlayingTime returns how many seconds a client needs to play a file. For a video or audio file of
// unknown length, it returns MaxTicketLife, because no ticket may expire before the file has ended.
func PlayingTime(f teleplay.File) float64 {
	if f.Duration == 0 && (f.Kind == teleplay.Video || f.Kind == teleplay.Audio) {
		return MaxTicketLife.Seconds()
	}
	return f.Duration
}

func (c *Checker) newTicket(v Viewer, f teleplay.File, expires time.Time) ticket {
	t := ticket{
		Library:    c.o.Library,
		User:       v.User.ID,
		TelegramID: v.User.TelegramID,
		TokenID:    v.tokenID(),
		Profile:    v.Profile,
		Child:      v.Child,
		Share:      f.Share,
		Expires:    expires.Unix(),
		File:       f.ID,
		Posts:      ticketPosts(f),
		Date:       f.Date.Unix(),
		Duration:   f.Duration,
		Name:       f.Name,
		MIME:       f.MIME,
	}
	if t.TokenID != v.Session {
		t.Session = v.Session
	}
	return t
}

// ByTicket returns the viewer who may read a file with this ticket. A ticket of another format counts as expired.
func (c *Checker) ByTicket(ctx context.Context, sealed string, id int32) (Viewer, error) {
	if IsTicket(sealed) && !strings.HasPrefix(sealed, ticketPrefix) { // apps then fetch a new one
		return Viewer{}, ErrTokenExpired
	}
	t, ok := c.Keys().openTicket(sealed)
	if !ok || !c.isOwn(t) || id != t.File || t.Link != 0 { // only nodes may use tickets that name a public link, not clients
		return Viewer{}, ErrUnauthenticated
	}
	if !c.o.Now().Before(time.Unix(t.Expires, 0)) {
		return Viewer{}, ErrTokenExpired
	}
	if err := c.CheckLoaded(ctx); err != nil {
		return Viewer{}, err
	}
	if c.ended.has(t.TokenID) {
		return Viewer{}, ErrSessionEnded
	}
	v := t.viewer()
	if !c.IsAllowed(v.User) && len(c.people().Administrators()) == 0 { // the list is from before the library had any member
		c.refreshForRequest(ctx)
	}
	if !c.IsAllowed(v.User) {
		return Viewer{}, errUserNotAllowed
	}
	strict := t.Share != 0 || t.Child // somebody else decides about the file
	if err := c.checkUse(ctx, t.use(""), time.Unix(t.Issued, 0), t.Share, strict); err != nil {
		return Viewer{}, err
	}
	return v, nil
}
