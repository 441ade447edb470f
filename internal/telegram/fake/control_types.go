package fake

import (
	"encoding/json"
	"fmt"
	"time"
)

// This file has the control API's JSON types for times, files, messages, chats and channels.

// jsonDuration is a duration that JSON writes like "1.5s".
type jsonDuration time.Duration

func (s jsonDuration) MarshalText() ([]byte, error) { return []byte(time.Duration(s).String()), nil }

func (s *jsonDuration) UnmarshalText(b []byte) error {
	d, err := time.ParseDuration(string(b))
	*s = jsonDuration(d)
	return err
}

// jsonTime is a time that JSON writes in RFC 3339, in UTC with milliseconds.
type jsonTime struct{ time.Time }

const stampLayout = "2006-01-02T15:04:05.000Z"

func (s jsonTime) MarshalJSON() ([]byte, error) {
	return []byte(s.UTC().Format(`"` + stampLayout + `"`)), nil
}

// source says where the bytes of a file come from. A request sets exactly one of Path, Seed, Blob
// and Document.
type source struct {
	Path     string  `json:"path,omitempty"`
	Seed     *uint32 `json:"seed,omitempty"` // the file's bytes are generated from this seed; Size is how many bytes
	Size     int64   `json:"size,omitempty"`
	Blob     string  `json:"blob,omitempty"`
	Document int64   `json:"document_id,string,omitempty"` // id of a stored file that is to be sent again
}

// media describes a file that a test sends by the control API.
type media struct {
	Kind      string  `json:"kind"` // kind of file: video, audio, voice, document, photo, animation, video_note or sticker
	Source    source  `json:"source"`
	FileName  string  `json:"file_name,omitempty"`
	MIME      string  `json:"mime_type,omitempty"`
	Duration  float64 `json:"duration,omitempty"`
	Width     int     `json:"width,omitempty"`
	Height    int     `json:"height,omitempty"`
	Title     string  `json:"title,omitempty"`
	Performer string  `json:"performer,omitempty"`
	Thumb     *source `json:"thumb,omitempty"`
	DC        int     `json:"dc,omitempty"` // id of the data centre that stores the file; 0 = the data centres take turns
}

// storedView describes a stored file in responses of the control API.
type storedView struct {
	Kind     string  `json:"kind"`
	Document int64   `json:"document_id,string"`
	Size     int64   `json:"size"`
	DC       int     `json:"dc"`
	FileName string  `json:"file_name"`
	MIME     string  `json:"mime_type"`
	Duration float64 `json:"duration"`
	Width    int     `json:"width"`
	Height   int     `json:"height"`
	Source   source  `json:"source"`
}

// entity is the formatting of a part of a message's text, like bold or a link. Offset and Length
// count UTF-16 code units.
type entity struct {
	Type   string `json:"type"`
	Offset int    `json:"offset"`
	Length int    `json:"length"`
	URL    string `json:"url,omitempty"`
	User   int64  `json:"user,omitempty"` // id of the user whom the text names, if Type is text_mention
}

// button is one button of a message's inline keyboard. DataBase64 has the button's data if it is
// not valid UTF-8; otherwise Data has it.
type button struct {
	Text       string `json:"text"`
	Data       string `json:"data,omitempty"`
	DataBase64 []byte `json:"data_base64,omitempty"`
	URL        string `json:"url,omitempty"`
	WebApp     string `json:"web_app,omitempty"`
	Style      string `json:"style,omitempty"` // colour of the button: primary, danger or success; "" = the usual colour
}

// forwardOrigin is the original author of a forwarded message: the id of a user, bot or channel, or
// only a name if the author hides the account.
type forwardOrigin struct {
	Peer int64
	Name string
}

func (o forwardOrigin) MarshalJSON() ([]byte, error) {
	if o.Peer != 0 {
		return json.Marshal(o.Peer)
	}
	return json.Marshal(o.Name)
}

func (o *forwardOrigin) UnmarshalJSON(b []byte) error {
	if json.Unmarshal(b, &o.Peer) == nil {
		return nil
	}
	if err := json.Unmarshal(b, &o.Name); err != nil || o.Name == "" {
		return fmt.Errorf("forwarded_from must be an id or a name, not %s", b)
	}
	return nil
}

// messageView is a message in responses of the control API.
type messageView struct {
	ID            int32          `json:"id"`
	Rev           int64          `json:"rev"`
	Date          jsonTime       `json:"date"`
	Edited        *jsonTime      `json:"edited,omitempty"`
	From          int64          `json:"from"`
	Text          string         `json:"text"`
	Entities      []entity       `json:"entities"`
	ReplyTo       int32          `json:"reply_to,omitempty"`
	Grouped       int64          `json:"grouped_id,string,omitempty"`
	ForwardedFrom *forwardOrigin `json:"forwarded_from,omitempty"`
	Protected     bool           `json:"protected,omitempty"` // the message is protected: nobody can forward it
	Media         *storedView    `json:"media,omitempty"`
	Buttons       [][]button     `json:"buttons"`
}

// postView is a message of a channel in responses of the control API.
type postView struct {
	messageView
	PostedBy      int64 `json:"posted_by"` // id of the bot that posted the message; 0 = the channel's owner
	Random        int64 `json:"random_id,string"`
	ForwardHeader bool  `json:"forward_header"`
	Pinned        bool  `json:"pinned,omitempty"`
	PinOf         int32 `json:"pin_of,omitempty"` // if not 0, this is the service message that says that the post with this id was pinned
}

// item is one file with its caption, as a part of an album or as a post of a channel. In a channel it can also be a text or a whole album.
type item struct {
	Album []item `json:"album,omitempty"`
	Media *media `json:"media"`
	Text  string `json:"text,omitempty"`
}

// userMessage is a message that a test sends to a bot as a user: a text, a file or an album.
type userMessage struct {
	Text          string         `json:"text,omitempty"`
	Media         *media         `json:"media,omitempty"`
	Album         []item         `json:"album,omitempty"`
	ReplyTo       int32          `json:"reply_to,omitempty"`
	ForwardedFrom *forwardOrigin `json:"forwarded_from,omitempty"`
	Protected     bool           `json:"protected,omitempty"`
}

// sentView is the response to a request that sends messages to a bot as a user.
type sentView struct {
	Messages []messageView `json:"messages"`
	Rev      int64         `json:"rev"`
}

// chatView contains what has changed in the private chat of a user with a bot since a revision.
type chatView struct {
	Rev      int64         `json:"rev"`
	Messages []messageView `json:"messages"`
	Deleted  []int32       `json:"deleted"`
	Answers  []answerView  `json:"answers"`
	Blocked  bool          `json:"blocked,omitempty"` // the user has blocked the bot
}

// answerView is a bot's answer to a pressed button (callback query), as the user sees it.
type answerView struct {
	Query     int64    `json:"query_id,string"`
	Message   int32    `json:"message_id"`
	Data      string   `json:"data"`
	Text      string   `json:"text"`
	Alert     bool     `json:"alert"`
	URL       string   `json:"url"`
	CacheTime int      `json:"cache_time"`
	Date      jsonTime `json:"date"`
}

// press is the request to press a button under a bot's message. It names the button by its text, by
// its data, or by row and column, which are counted from 0.
type press struct {
	Message int32        `json:"message_id"`
	Text    *string      `json:"text,omitempty"`
	Data    *string      `json:"data,omitempty"`
	Row     *int         `json:"row,omitempty"`
	Column  *int         `json:"column,omitempty"`
	Wait    jsonDuration `json:"wait,omitempty"` // how long to wait for the bot's answer; 0 = 10s
}

// pressView is the response to a request that presses a button. For a button that opens a URL or a
// web app, only URL is set.
type pressView struct {
	Query    int64        `json:"query_id,string,omitempty"`
	Answered *bool        `json:"answered,omitempty"`
	Answer   *pressAnswer `json:"answer,omitempty"`
	URL      string       `json:"url,omitempty"`
}

type pressAnswer struct {
	Text      string `json:"text"`
	Alert     bool   `json:"alert"`
	URL       string `json:"url"`
	CacheTime int    `json:"cache_time"`
}

// channelView is a channel in responses of the control API.
type channelView struct {
	ID        int64  `json:"id"`
	Peer      int64  `json:"peer_id"` // the channel's id as the Bot API writes it: -100 followed by ID
	Title     string `json:"title"`
	Owner     int64  `json:"owner,omitempty"`
	Kind      string `json:"kind,omitempty"`
	Username  string `json:"username,omitempty"`
	Protected bool   `json:"protected"`
	// AutoDelete is how long new messages stay in the channel; 0 = forever.
	AutoDelete jsonDuration `json:"auto_delete,omitempty"`
}

// channelPage is one page of the channel's messages, in the response to GET
// /channels/{id}/messages.
type channelPage struct {
	Messages []postView `json:"messages"`
	LastID   int32      `json:"last_id"`
}

// blobView describes a stored blob in the response to PUT /blobs/{name}.
type blobView struct {
	Blob   string `json:"blob"`
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256"`
}
