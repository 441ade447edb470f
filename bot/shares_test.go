package bot_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Ann shares a folder with Bob in the chat. Bob browses it, and moves a file there when he may add.
func TestShareFolderInTheChat(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.idleTime = time.Second
		_, err := h.db.SaveUser(t.Context(), person(carol)) // Carol is no longer allowed
		h.noError(err)
		h.receive(teleplay.Update{From: person(bob), Message: 1000, Media: film()})
		file, member := id(h.files(bob)[0].ID), id(h.files(bob)[0].User)
		folder := strings.TrimPrefix(buttonData(h.say(ann, "/newfolder Films"))[0], "folder:")
		// press presses a button and checks which of the texts the new message or its buttons have.
		press := func(who int64, data string, has []string, lacks ...string) {
			t.Helper()
			answer, m := h.press(who, data)
			for _, b := range slices.Concat(m.Buttons...) {
				m.Text += "|" + b.Text + "=" + b.Data
			}
			in := func(text string) bool { return strings.Contains(m.Text, text) }
			if answer != "" || slices.ContainsFunc(has, func(text string) bool { return !in(text) }) || slices.ContainsFunc(lacks, in) {
				t.Fatalf("%s got the answer %q and the message %q; want one with %q and without %q", data, answer, m.Text, has, lacks)
			}
		}
		refused := func(want error, buttons ...string) {
			t.Helper()
			for _, data := range buttons {
				if answer, _ := h.press(bob, data); answer != want.Error() {
					t.Errorf("the member's press of %s got the answer %q, want %q", data, answer, want)
				}
			}
		}
		target := folder + ":" + member
		press(ann, "folder:"+folder, []string{"Share=sharefolder:" + folder})
		press(ann, "sharefolder:"+folder, []string{"Everybody=sharewith:" + folder + ":0", "Bob=sharewith:" + target}, "Carol", "Ann")
		press(ann, "sharewith:"+target, []string{"shareview:" + target, "shareadd:" + target}, "Stop sharing")
		press(ann, "shareview:"+target, []string{"Bob: may view="})
		press(bob, "back_folders", []string{"Films (Ann)=folder:" + folder})
		press(bob, "folder:"+folder, []string{"Ann shares this folder"}, "Rename", "New folder", "Share=")
		press(bob, "move:"+file, nil, "Films")
		refused(teleplay.ErrViewOnly, "moveto:"+file+":"+folder, "create_folder:"+folder)

		press(ann, "shareadd:"+target, []string{"Bob: may view and add"})
		press(bob, "move:"+file, []string{"will belong to that person", "Films (Ann)=moveto:" + file + ":" + folder})
		press(bob, "moveto:"+file+":"+folder, []string{"shared by Ann"}, "Rename", "Delete")
		refused(teleplay.ErrOwnerOnly, "renamefile:"+file, "move:"+file, "moveto:"+file+":0", "sharefile:"+file, "unsharefile:"+file, "delfile:"+file,
			"renamefolder:"+folder, "sharefolder:"+folder, "sharewith:"+folder+":0", "shareview:"+folder+":0", "shareadd:"+folder+":0", "shareend:"+target)
		press(ann, "file:"+file, []string{"Rename"})

		press(bob, "delfolder:"+folder, []string{"from your list?"})
		press(bob, "confirmdelfolder:"+folder, []string{"Undo=undofolder:" + folder})
		press(bob, "undofolder:"+folder, []string{"film.mp4"})
		press(ann, "shareend:"+target, []string{"Bob="})
		press(bob, "back_folders", nil, "Films")
	}, func(o *options) { o.Allowed = []int64{ann, bob} })
}
