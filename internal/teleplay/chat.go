package teleplay

import "time"

// Person is the Telegram account of a person or a bot. A name that is not known is empty.
type Person struct {
	ID        int64
	Username  string
	FirstName string
	LastName  string
	// Language is that of the person's Telegram app, such as "ru" or "pt-br". It is "" if Telegram has left it out.
	Language string `json:",omitempty"`
}

// Mark is a position in the stream of updates that Telegram sends to the main bot. After a restart
// the bot continues from the stored Mark, and may get some updates a second time. If the stored Mark
// is the zero value, the bot reads its chats by message ids, from the last message that it has handled.
type Mark struct {
	PTS, QTS, Date, Seq int
	// Channels has the position (pts) in the updates of each channel, by the channel's id. The main
	// bot ignores updates of channels and leaves this map empty.
	Channels map[int64]int `json:",omitempty"`
	// Anew is true if Telegram has restarted the numbering of the updates. This Mark then replaces
	// the stored Mark, even if the stored one is higher.
	Anew bool `json:"-"`
}

// Update is a message that a person sent to the main bot, or an edited version of such a message.
// The Mark of an Update may be stored only when the bot has handled this Update and all earlier
// ones.
type Update struct {
	From    Person
	Message int32 // Telegram's id of the message in the person's private chat with the bot; 0 = this Update has no message, only a Mark
	Edited  bool
	Date    time.Time
	Text    string // text of the message, or the caption of its file
	Media   *Media // the file that the person sent with the message; nil = the message has no file
	Album   int64  // Telegram's id of the album that the file belongs to; 0 = the file is in no album
	ReplyTo int32
	Locked  bool // true if the message cannot be forwarded, because its sender or the chat forbids it
	Mark    Mark
}

// Press says that a person has pressed a button under a message of the bot. If the bot misses a
// Press, for example during a restart, the person must press the button again.
type Press struct {
	From    Person
	Query   int64 // Telegram's id of the button press; the bot answers the press with this id
	Message int32 // id of the bot's message whose button the person has pressed
	Data    string
}

// MediaKind is the form in which Telegram shows a file, for example as a video or a photo.
type MediaKind string

const (
	MediaVideo     MediaKind = "video"
	MediaAudio     MediaKind = "audio"
	MediaVoice     MediaKind = "voice"
	MediaDocument  MediaKind = "document"
	MediaPhoto     MediaKind = "photo"
	MediaAnimation MediaKind = "animation"
	MediaVideoNote MediaKind = "video_note"
)

// Media describes the file in a message. Telegram sets Size, Document and DC. The sender's app can
// influence the other fields, so they may be wrong.
type Media struct {
	Kind        MediaKind
	Document    int64 // Telegram's id of the document or photo; every Telegram account sees the same id
	DC          int
	Size        int64
	FileName    string
	MIME        string
	Duration    float64 // length of the video or audio in seconds
	Width       int
	Height      int
	Title       string
	Performer   string
	Placeholder []byte // tiny preview picture of the file, as a complete JPEG file; nil = the file has none
	Thumb       bool   // true if Telegram has a thumbnail of the file that is at most 640 px wide and high and at most 64 KiB large
}

// Button is a button under a message of the bot. When a person presses it, either the bot gets a
// Press with Data, or the person's Telegram app opens URL.
type Button struct {
	Text string `json:"Text"`
	Data string `json:"Data,omitempty"` // what the bot gets when a person presses the button; at most 64 bytes
	URL  string `json:"URL,omitempty"`
	App  bool   `json:"App,omitempty"` // true = Telegram opens URL, which must be https, as a Mini App and tells the page who the user is
}

// Outgoing is a message that the bot sends. Text is plain text; Entities format parts of it. The
// catalog stores an Outgoing as JSON, so the names in the field tags must not change.
type Outgoing struct {
	Text     string     `json:"Text"`
	Entities []Entity   `json:"Entities,omitempty"`
	Buttons  [][]Button `json:"Buttons,omitempty"`
	ReplyTo  int32      `json:"ReplyTo,omitempty"`
	// If WebLink is true, the bot ignores the other fields and sends a link that logs the person in
	// to the web app. The link works once. The bot creates it when it sends the message, so the
	// catalog never stores the link itself.
	WebLink bool `json:"WebLink,omitempty"`
	// PosterOf is the id of a work. The bot sets Photo to its poster when it sends the message.
	PosterOf int32 `json:"PosterOf,omitempty"`
	// Photo is a JPEG above the text, which can then have 1,024 UTF-16 code units. An edit does not change it.
	Photo []byte `json:"-"`
	// Following are the further messages of a stored reply.
	Following []Outgoing `json:"Following,omitempty"`
}

// Entity formats a part of a message's text as bold, italic or code. Offset and Length count UTF-16
// code units (core.telegram.org/api/entities).
type Entity struct {
	Kind   string `json:"Kind"` // bold, italic or code
	Offset int    `json:"Offset"`
	Length int    `json:"Length"`
}

// Forward is a request to post the file of a person's message in the storage channel. If the bot repeats a
// Forward with the same Random, for example after a crash, Telegram makes no second post.
type Forward struct {
	Message  int32
	Random   int64
	Document int64  // Telegram's id of the file
	Name     string // the file's name in the library, for the PostNote
	// Postponed is true if the bot has stored later files before this one. A post from an earlier attempt
	// then has a higher id than After.
	Postponed bool
	After     int32
}

// Stored is the copy of a person's message in the storage channel: the id of the copy, and when it
// was made.
type Stored struct {
	Message int32
	Date    time.Time
}

// Command is an entry in the bot's menu of commands.
type Command struct {
	Name        string // name of the bot's command, without the slash in front
	Description string
}

// Post is a message in the storage channel. Its Update has no sender and no Mark.
type Post struct {
	Update
	Pinned  bool
	Expires bool // Telegram will delete it, because the channel had an auto-delete period when it was made
}

// ChatMessage is a message in one of the main bot's private chats.
type ChatMessage struct {
	Update       // From is the person in the chat, also if the bot has written the message
	FromBot bool // the bot has written the message
}

// OtherProgramNotice is the beginning of the message that tells a person that two programs use the
// same bot. The other program recognizes the message by this text.
const OtherProgramNotice = "Two TelePlay programs are using this bot."

// LiveCheckHeading is the first line of the post that teleplay doctor --live makes. If the check is killed,
// the post stays in the storage channel. A restore recognizes it by this text, so the text must not change.
const LiveCheckHeading = "TelePlay is testing this channel. You can delete this post."

// Upload has everything that the catalog needs to add a file to the library in one transaction. The
// bot has already forwarded the file to the storage channel.
type Upload struct {
	File     File  // the new file in the library; the catalog sets its fields ID, Created and Updated
	Document int64 // Telegram's id of the document or photo
	DC       int
	Thumb    bool  // true if Telegram has a thumbnail of the file
	OwnThumb Thumb // the node has made it from the bytes of a ResumableUpload; no bytes = none
	Chat     int64 // id of the sender's private chat with the bot, which equals the sender's Telegram id
	Source   int32 // id of the sender's message with the file, in the private chat with the bot
	// Random is the random id of the request that forwarded the message. Telegram forwards a
	// message only once for the same random id.
	Random int64
	Mark   Mark
	// ReadsAs is a file name that says what the post says about the file, such as "Glassroad (2017).mp4". Films and series
	// are found by it instead of File.Name, until somebody renames the file. "" = the post adds nothing to the name.
	ReadsAs string `json:",omitempty"`
	// Replaces is the id of a file in the library whose message in the storage channel no longer
	// exists, or will be deleted by Telegram. That file then uses the new message, unless the file
	// is in the trash. 0 means that the upload is a new file.
	Replaces int32
	// Again is true if the library already had this file when the sender sent it, and the sender
	// now wants it as a second file.
	Again bool
}

// PostponedFile is a message whose file the bot tries to store again later, because Telegram has
// reported errors for it.
type PostponedFile struct {
	Update Update    // it has no Mark
	After  int32     // a post from an earlier attempt has a higher id than this
	Since  time.Time // when the file was first postponed
	Due    time.Time // when the bot tries again
}

// Answer is the bot's reply to a message from which it has stored no new file. The catalog stores
// the reply in the same transaction that marks the message as handled, so a crash cannot lose the
// reply.
type Answer struct {
	Chat    int64
	Message int32
	Reply   Outgoing
	Mark    Mark
	// Ask is the question that the bot asks with this reply. It replaces an earlier question. With an empty Kind, no
	// question is open after this reply.
	Ask Question
	// Twin is set if the library already has the file in the person's message. It is the number of that
	// file's post.
	Twin int32
	// Skipped is set if the message has a file. A summary names this file instead of sending Reply.
	Skipped *SkippedFile
}

// SkippedFile is a file that a person has sent and the bot has not stored.
type SkippedFile struct {
	Name   string
	Reason string // a sentence for the sender, the same for all files with this reason
	Failed bool   // false = the library has the file already
}

// Summary is the bot's one reply to many files: those in the messages of a chat from First to Last.
type Summary struct {
	Chat        int64
	First, Last int32
	ShownIn     int32 // id of the bot's message with the progress; 0 = not sent yet, negative = unknown
	Ended       bool  // true = the summary takes no more files
}

// Question is a question that the bot has asked in a private chat. The person's next text in that
// chat is the answer, unless it is a command: a command closes the question without an answer.
type Question struct {
	Kind    string
	Target  int32 // id of the file or folder that the question is about; 0 = the root folder
	Expires time.Time
}

// Owed is a reply that the catalog has stored and the bot has not sent yet.
type Owed struct {
	Chat int64
	// Message is the id of the person's message that the bot replies to. It is negative for a
	// notice, which replies to no message.
	Message int32
	File    *File // the new file that the bot's reply is about; nil = the reply is about several new files or about none
	// Files are new files that arrived at about the same time and share this reply. Files that were
	// deleted for good in the meantime are left out.
	Files []File
	// If Stolen is set, the reply tells the user that TelePlay has ended this login, because two
	// clients used its refresh token.
	Stolen *Session
	// If Leave is set, the reply asks the user whether a login may leave a child's profile.
	Leave *LeaveQuestion
	// If Join is set, the reply tells the person who asks to join, or an administrator, the current
	// state of this request.
	Join *JoinRequest
	// If NewEpisodes has ids of files, the reply announces those of their episodes that the user sees when it is sent.
	NewEpisodes []int32
	// If RestoredTrash is set, the reply asks the user to decide about the trash of a restored backup.
	RestoredTrash bool
	Reply         Outgoing // text and buttons of the bot's reply; ignored if one of the fields above is set, because the bot then writes the text itself
}

// Jobs counts the tasks that the bot still has to do.
type Jobs struct {
	Replies int // number of replies that the bot still has to send
	Deletes int // number of messages that the bot still has to delete from the storage channel
	Thumbs  int // number of thumbnails that the leader still has to download from Telegram
}

// BotFolder is the folder that receives the files which a person sends to the bot.
type BotFolder struct {
	ID        int32  // 0 = the person's root folder
	Name      string // "" for the root folder
	OwnerName string // "" = the folder belongs to the person
	// Unavailable is true if the person has chosen a folder, but may no longer add to it. ID is then 0.
	Unavailable bool
}
