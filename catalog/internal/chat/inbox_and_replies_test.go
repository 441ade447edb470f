package chat_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestInbox(t *testing.T) { catalogtest.Run(t, testInbox) }

func testInbox(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	u := tc.NextUpload(tc.A, "x.mp4")
	u.Mark = teleplay.Mark{PTS: 10, Date: 3, Seq: 1}
	check.Equal(t, check.Must(tc.Received(ctx, u.Chat, u.Source))(t), false)
	f := check.Must(tc.AddFile(ctx, u))(t)
	check.Equal(t, check.Must(tc.Received(ctx, u.Chat, u.Source))(t), true)
	check.Equal(t, check.Must(tc.Received(ctx, u.Chat+1, u.Source))(t), false)
	card := teleplay.Owed{Chat: u.Chat, Message: u.Source, File: &f}
	check.Equal(t, check.Must(tc.UnsentReplies(ctx, 10))(t), []teleplay.Owed{card})

	// AddFile changes nothing if the sender's message was handled before, or if a file already has
	// the same message in the storage channel.
	rev := tc.RevOf(t, tc.A)
	again, stored := u, u
	again.File.Message, again.Mark.PTS = 9999, 99
	stored.Source, stored.Mark.PTS = 9999, 99
	for _, repeat := range []teleplay.Upload{u, again, stored} {
		_, err := tc.AddFile(ctx, repeat)
		check.Error(t, err, teleplay.ErrConflict, "already_stored")
	}
	m, known, err := tc.Mark(ctx)
	check.OK(t, err)
	check.Equal(t, known, true)
	check.Equal(t, m, u.Mark)
	check.Equal(t, tc.RevOf(t, tc.A), rev)
	check.Equal(t, check.Must(tc.Received(ctx, u.Chat, 9999))(t), false)
	check.Equal(t, check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{}))(t).Total, 1)
	_, err = tc.AddFile(ctx, tc.NextUpload(77, "of nobody"))
	check.Error(t, err, teleplay.ErrNotFound, "")

	tc.Clock.Advance(time.Second)
	text := teleplay.Answer{Chat: 5, Message: 6, Mark: teleplay.Mark{PTS: 20}, Reply: teleplay.Outgoing{
		Text: "Too large 🎬", Entities: []teleplay.Entity{{Kind: "bold", Length: 3}},
		Buttons: [][]teleplay.Button{{{Text: "Open", URL: "https://x"}}}, ReplyTo: 6,
	}}
	check.OK(t, tc.Reply(ctx, text))
	said := teleplay.Owed{Chat: 5, Message: 6, Reply: text.Reply}
	check.Equal(t, check.Must(tc.UnsentReplies(ctx, 10))(t), []teleplay.Owed{card, said})
	check.Equal(t, check.Must(tc.UnsentReplies(ctx, 1))(t), []teleplay.Owed{card})
	check.OK(t, tc.ReplySent(ctx, 5, 6))
	check.OK(t, tc.ReplySent(ctx, 5, 6))
	text.Mark.PTS = 21
	check.OK(t, tc.Reply(ctx, text)) // a second reply to the same message is not stored; Reply only moves the Mark, the position in Telegram's updates
	check.Equal(t, check.Must(tc.UnsentReplies(ctx, 10))(t), []teleplay.Owed{card})
	m, _, err = tc.Mark(ctx)
	check.OK(t, err)
	check.Equal(t, m.PTS, 21)

	check.OK(t, tc.TrashFile(ctx, tc.A, f.ID))
	check.Equal(t, check.Must(tc.UnsentReplies(ctx, 10))(t)[0].File.Deleted, tc.Clock.Now())
	check.OK(t, tc.PurgeFile(ctx, tc.A, f.ID))
	check.Equal(t, check.Must(tc.UnsentReplies(ctx, 10))(t), []teleplay.Owed(nil))
	_, err = tc.AddFile(ctx, u)
	check.Error(t, err, teleplay.ErrConflict, "already_stored")
	check.Equal(t, check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{}))(t).Total, 0)
}

// TestReplacedCopy checks that a file in the library can get a new copy in the storage channel, and
// then keeps its id, name and folder. If the file is in the trash, the upload becomes a new file.
func TestReplacedCopy(t *testing.T) { catalogtest.Run(t, testReplacedCopy) }

func testReplacedCopy(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	f := tc.NewFile(t, tc.A, "film.mp4", tc.NewFolder(t, tc.A, "Films", 0))
	upload := func() teleplay.Upload {
		u := tc.NextUpload(tc.A, "other name.mp4")
		u.Replaces = f.ID
		return u
	}
	u := upload()
	f.Message, f.Date, f.Updated = u.File.Message, u.File.Date, tc.Clock.Now()
	check.Equal(t, check.Must(tc.AddFile(ctx, u))(t), f)
	check.Equal(t, len(check.Must(tc.UnsentReplies(ctx, 10))(t)), 2)
	check.Equal(t, check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{}))(t).Total, 1)
	u.Source = 9999
	_, err := tc.AddFile(ctx, u)
	check.Error(t, err, teleplay.ErrConflict, "already_stored")
	check.OK(t, tc.TrashFile(ctx, tc.A, f.ID))
	check.Equal(t, check.Must(tc.AddFile(ctx, upload()))(t).Name, "other name.mp4")
}

// TestStoredReply checks the names in the JSON in which the catalog stores a reply of the bot.
// Released versions read and write the same JSON, so its names must stay even if Go fields are
// renamed.
func TestStoredReply(t *testing.T) { catalogtest.Run(t, testStoredReply) }

func testStoredReply(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	reply := teleplay.Outgoing{
		Text: "Saved", Entities: []teleplay.Entity{{Kind: "bold", Offset: 1, Length: 2}}, ReplyTo: 6, WebLink: true,
		Buttons: [][]teleplay.Button{{{Text: "Delete", Data: "d7"}, {Text: "Open", URL: "https://x", App: true}}},
	}
	check.OK(t, tc.Reply(ctx, teleplay.Answer{Chat: 5, Message: 6, Reply: reply}))
	var stored string
	check.OK(t, tc.OpenRaw(t).QueryRowContext(ctx, `SELECT owed FROM bot_inbox`).Scan(&stored))
	check.Equal(t, stored,
		`{"reply":{"Text":"Saved","Entities":[{"Kind":"bold","Offset":1,"Length":2}],"Buttons":[[{"Text":"Delete","Data":"d7"},{"Text":"Open","URL":"https://x","App":true}]],"ReplyTo":6,"WebLink":true}}`)
	check.Equal(t, check.Must(tc.UnsentReplies(ctx, 10))(t), []teleplay.Owed{{Chat: 5, Message: 6, Reply: reply}})
}

// TestMergedCards checks that MergeReplies merges the bot's replies about several new files into
// one reply. No file can be added to that reply later, but a file that is deleted for good
// disappears from it.
func TestMergedCards(t *testing.T) { catalogtest.Run(t, testMergedCards) }

func testMergedCards(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	var files []teleplay.File
	var messages []int32
	for _, name := range []string{"a", "b", "c", "d"} {
		u := tc.NextUpload(tc.A, name)
		files, messages = append(files, check.Must(tc.AddFile(ctx, u))(t)), append(messages, u.Source)
	}
	chat := int64(tc.A)
	check.OK(t, tc.MergeReplies(ctx, chat, messages[:3]))
	all := []teleplay.Owed{{Chat: chat, Message: messages[0], Files: files[:3]}, {Chat: chat, Message: messages[3], File: &files[3]}}
	check.Equal(t, check.Must(tc.UnsentReplies(ctx, 10))(t), all)
	check.Error(t, tc.MergeReplies(ctx, chat, []int32{messages[3], messages[0]}), teleplay.ErrInvalid, "")
	check.Equal(t, check.Must(tc.UnsentReplies(ctx, 10))(t), all)
	check.OK(t, tc.PurgeFile(ctx, tc.A, files[1].ID))
	all[0].Files = []teleplay.File{files[0], files[2]}
	check.Equal(t, check.Must(tc.UnsentReplies(ctx, 10))(t), all)
	check.OK(t, tc.ReplySent(ctx, chat, messages[0]))
	check.Equal(t, check.Must(tc.UnsentReplies(ctx, 10))(t), all[1:])
}

// Newest returns the highest id of a message in the storage channel even if its file was deleted
// for good.
func TestNewest(t *testing.T) { catalogtest.Run(t, testNewest) }

func testNewest(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	newest := func() [2]int32 {
		box, storage, err := tc.Newest(ctx)
		check.OK(t, err)
		return [2]int32{box, storage}
	}
	check.Equal(t, newest(), [2]int32{})
	f := tc.NewFile(t, tc.A, "x", 0)
	check.OK(t, tc.Reply(ctx, teleplay.Answer{Chat: 9, Message: 5_000, Reply: teleplay.Outgoing{Text: "hello"}}))
	check.Equal(t, newest(), [2]int32{5_000, f.Message})
	check.OK(t, tc.PurgeFile(ctx, tc.A, f.ID))
	check.Equal(t, newest(), [2]int32{5_000, f.Message})
}

func TestMark(t *testing.T) { catalogtest.Run(t, testMark) }

func testMark(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	_, known, err := tc.Mark(ctx)
	if known || err != nil {
		t.Fatalf("Mark returned known = %v and error %v, want false and no error", known, err)
	}
	check.OK(t, tc.Advance(ctx, teleplay.Mark{}))
	if _, known, _ := tc.Mark(ctx); known {
		t.Fatal("Advance has stored an empty Mark (position in Telegram's updates)")
	}
	for _, c := range []struct{ put, want teleplay.Mark }{
		{teleplay.Mark{PTS: 5, QTS: 2, Date: 7, Seq: 3}, teleplay.Mark{PTS: 5, QTS: 2, Date: 7, Seq: 3}},
		{teleplay.Mark{PTS: 4, QTS: 9, Date: 9, Seq: 9}, teleplay.Mark{PTS: 5, QTS: 2, Date: 7, Seq: 3}},
		{teleplay.Mark{PTS: 5, QTS: 1, Date: 8, Seq: 3, Channels: map[int64]int{1: 4}},
			teleplay.Mark{PTS: 5, QTS: 2, Date: 8, Seq: 3, Channels: map[int64]int{1: 4}}},
		{teleplay.Mark{PTS: 2, QTS: 1, Date: 3, Seq: 1, Anew: true}, teleplay.Mark{PTS: 2, QTS: 1, Date: 3, Seq: 1}},
		{teleplay.Mark{PTS: 5, QTS: 1, Date: 8, Seq: 3, Channels: map[int64]int{1: 4}},
			teleplay.Mark{PTS: 5, QTS: 1, Date: 8, Seq: 3, Channels: map[int64]int{1: 4}}},
		{teleplay.Mark{PTS: 6, Channels: map[int64]int{1: 3, 2: 1}}, teleplay.Mark{PTS: 6, QTS: 1, Date: 8, Seq: 3, Channels: map[int64]int{1: 4, 2: 1}}},
	} {
		check.OK(t, tc.Advance(ctx, c.put))
		m, _, err := tc.Mark(ctx)
		check.OK(t, err)
		check.Equal(t, m, c.want)
	}
}

func TestDeletes(t *testing.T) { catalogtest.Run(t, testDeletes) }

func testDeletes(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	var want []int32
	for range 3 {
		f := tc.NewFile(t, tc.A, "x", 0)
		check.OK(t, tc.PurgeFile(ctx, tc.A, f.ID))
		want = append(want, f.Message)
	}
	check.Equal(t, check.Must(tc.ChannelDeletes(ctx, 2))(t), want[:2])
	check.OK(t, tc.ChannelDeleted(ctx, append([]int32{77}, want[:2]...)))
	check.Equal(t, check.Must(tc.ChannelDeletes(ctx, 100))(t), want[2:])
}
