package fake

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// The channel's owner replaces the file of an old post. The post keeps its id and its caption.
func TestOwnerEditsPost(t *testing.T) {
	b := newTestWorld(t, Options{})
	old := must(b.post(channelID, []item{{Media: film(1, 10), Text: "caption"}}))(t)[0]
	b.now, b.pushed = b.now.Add(1000*time.Hour), nil
	must(b.editPost(channelID, old.ID, postPatch{Media: film(2, 10)}))(t)
	m := b.pushed[0].u.Updates[0].(*tg.UpdateEditChannelMessage).Message.(*tg.Message)
	d := m.Media.(*tg.MessageMediaDocument).Document.(*tg.Document)
	if m.ID != int(old.ID) || m.Message != "caption" || m.EditDate != int(b.now.Unix()) || d.ID == old.Media.Document || d.Size != 10 {
		t.Errorf("the edited post is %+v", m)
	}
	if p := must(b.editPost(channelID, old.ID, postPatch{Text: new("")}))(t); p.Text != "" || p.Media.Document != d.ID {
		t.Errorf("after its caption was removed, the post is %+v", p)
	}
	_, err := b.editPost(channelID, old.ID, postPatch{Text: new(strings.Repeat("a", maxCaption+1))})
	refused(t, err, 400, "MEDIA_CAPTION_TOO_LONG")
	if _, err := b.editPost(channelID, old.ID, postPatch{}); !errors.Is(err, teleplay.ErrInvalid) {
		t.Errorf("an empty change gives the error %v", err)
	}
	if _, err := b.editPost(channelID, 9, postPatch{Text: new("a")}); !errors.Is(err, teleplay.ErrNotFound) {
		t.Errorf("a change of an unknown post gives the error %v", err)
	}
}

func TestNotEachDeletedPostIsAnnounced(t *testing.T) {
	for settings, want := range map[string][]int{`{}`: {2}, `{"announce_deletes":true}`: {1, 2}} {
		b := newTestWorld(t, Options{Bots: 1})
		must(b.changeSettings([]byte(settings)))(t)
		must(b.post(channelID, []item{{Text: "a"}, {Text: "b"}}))(t)
		b.pushed = nil
		if err := errors.Join(b.deletePost(channelID, 1), b.deletePost(channelID, 2)); err != nil {
			t.Fatal(err)
		}
		var got []int
		for _, p := range b.pushed {
			got = append(got, p.u.Updates[0].(*tg.UpdateDeleteChannelMessages).Messages...)
		}
		if !slices.Equal(got, want) {
			t.Errorf("with the settings %s, the deletions of %v were announced, want %v", settings, got, want)
		}
	}
}
