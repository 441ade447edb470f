package access

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/posts"
)

// A ticket is the permission to read one file for some hours. It is for players that cannot log in,
// for example a television, a <video> element or VLC. A ticket is encrypted and contains everything
// that a node needs to send the file. So it works on every node that has the JWT_SECRET, also while
// the catalog is unavailable.

const (
	// A client's ticket for a shared file begins with sharedTicketPrefix. Nodes of the first release
	// would not notice the end of its share. They do not know this prefix, so they ask the leader.
	ticketPrefix, sharedTicketPrefix = "tpt1", "tpt2"
	// Each ticket for a file with several segments begins with segmentsTicketPrefix. Older nodes would take the
	// first post for the whole file. They do not know this prefix either.
	segmentsTicketPrefix = "tpt3"
	// A child's ticket begins with childTicketPrefix, unless it has segments. Older nodes would not ask whether the
	// child still sees the file.
	childTicketPrefix = "tpt4"
	// Each ticket for a file of which a post has an address begins with addressesTicketPrefix, whatever else it has.
	// Older nodes would look for that post in the storage channel.
	addressesTicketPrefix = "tpt5"
	// minTicketLife is how long a ticket that a client gets is valid at least. The ticket for a
	// long film is valid for twice the length of the film, but at most for MaxTicketLife. If the
	// length is unknown, it is valid for MaxTicketLife.
	minTicketLife = 4 * time.Hour
	// MaxTicketLife is the longest life of a ticket, and the life of a ticket for a download, which
	// a browser may pause and continue. The list of ended login sessions contains a session for at
	// least this long, so that no ticket works after its session has ended.
	MaxTicketLife = maxAccessLife
)

// Ticket is the content of a ticket before encryption. The JSON names are short, because the ticket
// is part of a URL.
type Ticket struct {
	User       int32   `json:"u"`
	TelegramID int64   `json:"p"`           // ID of the user's Telegram account; the ticket is refused if this account is not allowed
	TokenID    int32   `json:"s"`           // token ID of the login session that created the ticket, or the negative of the ID of an app password
	Link       int32   `json:"k,omitempty"` // ID of the public link that the client used; only in tickets that the leader gives another node
	Share      int32   `json:"h,omitempty"` // ID of the share through which the user sees the file; 0 = the user is the owner
	Expires    int64   `json:"e"`           // when the ticket expires, in seconds since 1970
	File       int32   `json:"f"`
	Message    int32   `json:"m"`           // number of the file's first post
	Document   int64   `json:"o,omitempty"` // Telegram's ID of the file's content; 0 = unknown
	Size       int64   `json:"z"`
	Date       int64   `json:"d"` // date of the file in seconds since 1970; used in the Last-Modified header
	Duration   float64 `json:"l,omitempty"`
	Name       string  `json:"n"`
	MIME       string  `json:"t,omitempty"`

	Session int32 `json:"i,omitempty"` // ID of the login session; 0 = the same as TokenID
	Profile int32 `json:"r,omitempty"`
	Child   bool  `json:"c,omitempty"`

	// Older nodes neither write nor read these.
	Library   int64  `json:"b,omitempty"` // the first storage channel
	Documents []byte `json:"g,omitempty"` // see packDocuments

	// These are packed, after the JSON and a line break.
	Address  posts.Address      `json:"-"`
	Segments []teleplay.Segment `json:"-"`
}

func (t Ticket) file() teleplay.File {
	return teleplay.File{
		ID:       t.File,
		User:     t.User,
		Message:  t.Message,
		Document: t.Document,
		Address:  t.Address,
		Segments: t.Segments,
		Size:     t.Size,
		Date:     time.Unix(t.Date, 0),
		Duration: t.Duration,
		Name:     t.Name,
		MIME:     t.MIME,
		Share:    t.Share,
	}
}

func (t Ticket) viewer() Viewer {
	return Viewer{
		User: teleplay.User{ID: t.User, TelegramID: t.TelegramID}, Session: cmp.Or(t.Session, t.TokenID), token: t.TokenID,
		Profile: t.Profile, Child: t.Child, Ticket: new(t.file()),
	}
}

// sealTicket encrypts a ticket and returns "prefix.kid.ciphertext". kid is the ID of the keys in k. A ticket with
// addresses or segments always gets the prefix for these.
func (k keySet) sealTicket(prefix string, t Ticket) (string, error) {
	if len(t.Segments) > 0 && !HasAddresses(t.file()) {
		t.Documents = packDocuments(t.Segments[1:])
	}
	b, err := json.Marshal(t)
	if err != nil {
		return "", err
	}
	if f := t.file(); HasAddresses(f) {
		prefix, b = addressesTicketPrefix, appendPosts(append(b, '\n'), f.Posts())
	} else if len(t.Segments) > 0 {
		prefix, b = segmentsTicketPrefix, appendSegments(append(b, '\n'), t.Segments)
	}
	head := prefix + "." + k.id
	return head + "." + base64.RawURLEncoding.EncodeToString(k.ticket.Seal(nil, nil, b, []byte(head))), nil
}

// IsTicket reports whether a text begins like a ticket.
func IsTicket(s string) bool {
	prefix, _, ok := strings.Cut(s, ".")
	return ok && slices.Contains([]string{ticketPrefix, sharedTicketPrefix, segmentsTicketPrefix, childTicketPrefix, addressesTicketPrefix}, prefix)
}

// openTicket decrypts a ticket. ok is false if the ticket was not made with the current or the
// previous JWT_SECRET.
func (r Keyring) openTicket(s string) (t Ticket, ok bool) {
	part := strings.Split(s, ".")
	if len(part) != 3 || !IsTicket(s) {
		return t, false
	}
	k, known := r.byID(part[1])
	b, err := base64.RawURLEncoding.DecodeString(part[2])
	if !known || err != nil {
		return t, false
	}
	b, err = k.ticket.Open(nil, nil, b, []byte(part[0]+"."+part[1]))
	b, packed, _ := bytes.Cut(b, []byte{'\n'})
	if err != nil || json.Unmarshal(b, &t) != nil {
		return t, false
	}
	switch part[0] {
	case segmentsTicketPrefix:
		if t.Segments, ok = unpackSegments(packed); !ok {
			return t, false
		}
		t.Segments[0].Document = t.Document
		unpackDocuments(t.Documents, t.Segments[1:])
	case addressesTicketPrefix:
		list, ok := unpackPosts(packed)
		if !ok {
			return t, false
		}
		f := t.file().WithSegments(list)
		t.Address, t.Segments = f.Address, f.Segments
	}
	return t, true
}

// isOwn reports whether a ticket may be of this node's library. Another library has other files under the same keys,
// and often the same JWT_SECRET.
func (c *Checker) isOwn(t Ticket) bool {
	return t.Library == c.o.Library || t.Library == 0 || c.o.Library == 0
}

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
	prefix := ticketPrefix
	if v.Child {
		prefix = childTicketPrefix
	} else if f.Share != 0 {
		prefix = sharedTicketPrefix
	}
	sealed, err = c.Keys()[0].sealTicket(prefix, c.newTicket(v, f, expires))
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

func (c *Checker) newTicket(v Viewer, f teleplay.File, expires time.Time) Ticket {
	t := Ticket{
		Library:    c.o.Library,
		User:       v.User.ID,
		TelegramID: v.User.TelegramID,
		TokenID:    v.tokenID(),
		Profile:    v.Profile,
		Child:      v.Child,
		Share:      f.Share,
		Expires:    expires.Unix(),
		File:       f.ID,
		Message:    f.Message,
		Document:   f.Document,
		Address:    f.Address,
		Segments:   f.Segments,
		Size:       f.Size,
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

// ByTicket returns the viewer who may read a file with this ticket. accounts is nil if this node does not lead.
func (c *Checker) ByTicket(ctx context.Context, accounts *Accounts, sealed string, id int32) (Viewer, error) {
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
	if !c.IsAllowed(v.User) {
		return Viewer{}, errUserNotAllowed
	}
	if c.ended.hasShare(t.Share) || t.Share != 0 && accounts.hides(ctx, t.User, t.File) || t.Child && c.hidesFromChild(ctx, t.Profile, t.File) {
		return Viewer{}, ErrNotShared
	}
	return v, nil
}

// hides reports whether the library says that a user cannot see a file. The list of ended shares does not
// show that a single file has left a share. If this node does not lead, or the library does not respond in
// time, the result is false, because tickets must also work then.
func (a *Accounts) hides(ctx context.Context, user, file int32) bool {
	if a == nil {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, accessTimeout)
	defer cancel()
	_, err := a.catalog.File(ctx, user, file)
	return errors.Is(err, teleplay.ErrNotFound)
}
