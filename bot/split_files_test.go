package bot_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// sendPiece sends Ann's file to the bot without waiting. document = 0 means a new one.
func (h *testBot) sendPiece(name, caption string, size, document int64) {
	if h.pts++; document == 0 {
		document = int64(h.pts)
	}
	m := &teleplay.Media{Kind: teleplay.MediaDocument, Document: document, FileName: name, Size: size}
	h.telegram.updates <- teleplay.Update{From: person(ann), Message: int32(h.pts), Text: caption, Media: m, Date: start, Mark: teleplay.Mark{PTS: h.pts}}
}

// replyToPiece sends a file, and checks that the bot's reply contains a text.
func (h *testBot) replyToPiece(name string, size, document int64, want string) teleplay.Outgoing {
	h.t.Helper()
	h.sendPiece(name, "", size, document)
	h.waitIdle()
	m := h.telegram.last(h.t, ann).m
	if m.ReplyTo != int32(h.pts) || !strings.Contains(m.Text, want) {
		h.t.Fatalf("the last reply after %s is %q, want one with %q", name, m.Text, want)
	}
	return m
}

func (h *testBot) wantNames(want ...string) {
	h.t.Helper()
	var got []string
	for _, f := range h.files(ann) {
		got = append(got, f.Name)
	}
	if slices.Sort(got); !slices.Equal(got, want) || len(h.telegram.deleted) != 0 {
		h.t.Fatalf("Ann has %q, want %q; the posts %v were deleted", got, want, h.telegram.deleted)
	}
}

func dataOf(m teleplay.Outgoing, word string) string {
	for _, data := range buttonData(m) {
		if strings.HasPrefix(data, word+":") {
			return data
		}
	}
	return ""
}

func TestJoinAndSeparate(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.replyToPiece("Dune.mkv.002", 4, 0, "Dune.mkv: I have 1 piece. The file can't be played yet")
		h.stop()
		h.run()
		joined := h.replyToPiece("Dune.mkv.001", 9, 0, "Saved\nDune.mkv\nvideo, 13 bytes")
		h.wantNames("Dune.mkv")
		if answer, _ := h.press(bob, dataOf(joined, "separate")); answer != "There is no such file." {
			t.Errorf("Bob has pressed Separate and got %q", answer)
		}
		_, separated := h.press(ann, dataOf(joined, "separate"))
		h.press(bob, dataOf(separated, "join"))
		h.wantNames("Dune.mkv.001", "Dune.mkv.002")
		if _, m := h.press(ann, dataOf(separated, "join")); !strings.Contains(m.Text, "Joined from 2 pieces") {
			t.Errorf("after Join the bot shows %q", m.Text)
		}
		if answer, _ := h.press(ann, dataOf(separated, "join")); !strings.HasPrefix(answer, "These pieces are already joined") {
			t.Errorf("a second press of Join got %q", answer)
		}
		h.wantNames("Dune.mkv")
	})
}

func TestPieceOfJoinedFileIsSentAgain(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.replyToPiece("Dune.mkv.001", 9, 71, "Saved")
		h.replyToPiece("Dune.mkv.002", 4, 72, "Joined")
		before := h.files(ann)[0].Segments
		h.replyToPiece("Dune.mkv.001", 9, 71, "You already have this piece")
		h.replyToPiece("Dune.mkv.002", 4, 72, "You already have this piece")
		h.telegram.change(func() { delete(h.telegram.channel, before[1].Message) })
		h.replyToPiece("Dune.mkv.002", 4, 72, "Saved\nDune.mkv\n")
		h.wantNames("Dune.mkv")
		if now := h.files(ann)[0].Segments; now[0] != before[0] || h.telegram.channel[now[1].Message] != 72 || len(h.telegram.channel) != 2 {
			t.Errorf("the file has the segments %v and had %v, want a new post only for the second; the channel has %v", now, before, h.telegram.channel)
		}
	})
}

func TestFullLastPieceNeedsTheButton(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.replyToPiece("Dune.mkv.aa", 9, 0, "I have 1 piece")
		old := h.replyToPiece("Dune.mkv.ab", 9, 0, "If there are more, send them")
		h.replyToPiece("Dune.mkv.ac", 9, 0, "I have 3 pieces")
		_, renewed := h.press(ann, dataOf(old, "join"))
		h.wantNames("Dune.mkv.aa", "Dune.mkv.ab", "Dune.mkv.ac")
		h.press(ann, dataOf(renewed, "join"))
		h.wantNames("Dune.mkv")
	})
}

func TestPiecesThatAreNotJoined(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.replyToPiece("a.7z.001", 9, 0, "Pieces of an archive")
		h.replyToPiece("a.7z.002", 4, 0, "Pieces of an archive")
		h.replyToPiece("b.part1.mkv", 9, 0, "video")
		h.replyToPiece("b.part2.mkv", 4, 0, "video")
		h.replyToPiece("c.mkv.001", 9, 0, "1 piece")
		if m := h.replyToPiece("c.mkv.001", 9, 0, "two have the same number"); dataOf(m, "join") != "" {
			t.Error("the bot offers to join two first pieces")
		}
		h.wantNames("a.7z.001", "a.7z.002", "b.part1.mkv", "b.part2.mkv", "c.mkv.001", "c.mkv.001")
	})
}

func TestMetadataOfRcloneIsSkipped(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.replyToPiece("a.mkv.rclone_chunk.001", 9000, 0, "1 piece")
		h.replyToPiece("a.mkv", 80, 0, "Skipped")
		h.replyToPiece("a.mkv.rclone_chunk.002", 4000, 0, "Joined")
		h.replyToPiece("a.mkv", 80, 0, "Skipped")
		h.replyToPiece("b.mkv", 80, 0, "Saved")
		h.replyToPiece("b.mkv.rclone_chunk.001_k3x9", 9000, 0, "1 piece")
		h.replyToPiece("b.mkv.rclone_chunk.002_k3x9", 4000, 0, "Joined")
		h.wantNames("a.mkv", "b.mkv")
	})
}

// Telegram has cut the names of three episodes to the same one, and their pieces come mixed in one burst.
func TestCaptionsTellEpisodesApart(t *testing.T) {
	const cut = "The_Very_Long_Name_of_a_Series_That_Never_Seems_to_End_S01E0"
	const whole = "The Very Long Name of a Series That Never Seems to End S01E0"
	withBot(t, func(t *testing.T, h *testBot) {
		h.sendAtOnce(func() {
			for _, number := range []string{".002", ".004", ".001", ".003"} {
				size := map[bool]int64{false: 9, true: 4}[number == ".004"]
				h.sendPiece(cut+number, "🎬 "+whole+"1.mkv"+number+"\n@channel", size, 0)
				h.sendPiece(cut+number, whole+"2.mkv", size, 0)
				h.sendPiece(cut+number, "Piece "+number[1:]+" of my film", size, 0)
			}
		})
		h.wantChat("Saved all 12 files\n\nJoined from pieces (2 files)\n")
		h.wantNames(whole+"1.mkv", whole+"2.mkv", cut+".001", cut+".002", cut+".003", cut+".004")
		h.press(ann, dataOf(h.chat(ann)[0], "joinin"))
		h.wantNames(whole+"1.mkv", whole+"2.mkv", cut)
	})
}

// Only the summary names the files that were not saved, and has the buttons for the other sets.
func TestButtonsKeepTheSummary(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.sendAtOnce(func() {
			for _, number := range []string{"001", "002", "003", "004", "005"} {
				h.sendPiece("a.mkv."+number, "", 9, 0)
				h.sendPiece("b.mkv."+number, "", 9, 0)
			}
			h.sendPiece("huge.mkv", "", teleplay.MaxFileSize+1, 0)
		})
		h.wantChat("Saved 10 of 11 files")
		first := h.chat(ann)[0]
		if slices.Contains(buttonData(first), "show_files") {
			t.Error("the summary has the button My files, which would replace its text")
		}
		h.press(bob, dataOf(first, "joinin"))
		if n := len(h.files(ann)); n != 10 {
			t.Fatalf("Ann has %d files after Bob has pressed Join, want 10", n)
		}
		for _, joined := range []string{"a.mkv", "b.mkv"} {
			_, m := h.press(ann, dataOf(h.chat(ann)[0], "joinin"))
			if !strings.HasPrefix(m.Text, "Joined "+joined+".\n\nSaved 10 of 11 files") ||
				!strings.Contains(m.Text, "• huge.mkv") || dataOf(m, "moveall") == "" {
				t.Fatalf("after Join the summary is %q with the buttons %q", m.Text, buttonData(m))
			}
		}
		h.wantNames("a.mkv", "b.mkv")
	})
}

// A post that no file has is never deleted, and a rebuild makes a file of it.
func TestMetadataInAnAlbumIsNotPosted(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.replyToPiece("b.mkv.rclone_chunk.001", 9000, 0, "1 piece")
		for i, name := range []string{"a.mkv.rclone_chunk.001", "a.mkv.rclone_chunk.002", "a.mkv", "b.mkv", "c.mkv"} {
			h.pts++
			m := &teleplay.Media{Kind: teleplay.MediaDocument, Document: int64(h.pts), FileName: name, Size: []int64{9000, 4000, 80, 80, 80}[i]}
			h.telegram.updates <- teleplay.Update{From: person(ann), Message: int32(h.pts), Media: m, Album: 1, Mark: teleplay.Mark{PTS: h.pts}}
		}
		h.waitIdle()
		h.wantNames("a.mkv", "b.mkv.rclone_chunk.001", "c.mkv")
		if n := len(h.telegram.channel); n != 4 {
			t.Errorf("the channel has %d posts, want the 4 that the files have", n)
		}
	})
}

// The owner does not know which piece is lost, and sends all again. A second post of a piece would stay for ever, and
// a rebuild could not join the set.
func TestOnlyTheLostPieceIsPostedAgain(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.replyToPiece("Dune.mkv.001", 9, 71, "Saved")
		h.replyToPiece("Dune.mkv.002", 4, 72, "Joined")
		lost := h.files(ann)[0].Segments[1].Message
		h.telegram.change(func() { delete(h.telegram.channel, lost) })
		h.noError(h.db.MarkMissing(t.Context(), []int32{lost}, nil))
		h.replyToPiece("Dune.mkv.001", 9, 71, "You already have this piece")
		h.replyToPiece("Dune.mkv.002", 4, 72, "Saved")
		if f := h.files(ann)[0]; !f.Missing.IsZero() || len(h.telegram.channel) != 2 {
			t.Errorf("the file is missing since %v and the channel has %v, want a whole file and two posts", f.Missing, h.telegram.channel)
		}
	})
}

func TestPieceFromTheTrashOffersJoin(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.replyToPiece("Dune.mkv.001", 9, 71, "Saved")
		first := h.files(ann)[0]
		h.noError(h.db.TrashFile(t.Context(), first.User, first.ID))
		h.replyToPiece("Dune.mkv.002", 4, 72, "Send me the other pieces")
		h.press(ann, dataOf(h.replyToPiece("Dune.mkv.001", 9, 71, "I restored it"), "join"))
		h.wantNames("Dune.mkv")
	})
}

func TestPiecesOfTeldriveAreJoined(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.replyToPiece("Dune (2020).mkv.part.003", 4, 0, "I have 1 piece")
		h.replyToPiece("Dune (2020).mkv.part.002", 9, 0, "The file can't be played yet")
		h.replyToPiece("Dune (2020).mkv.part.001", 9, 0, "Saved\nDune (2020).mkv\nvideo, 22 bytes")
	})
}
