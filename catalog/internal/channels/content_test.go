package channels_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/items"
)

const advert = "Best VPN.jpg"

// wantPictures checks the pictures among the photos and the recent files, for the owner and the child.
func wantPictures(n *catalogtest.Library, want ...string) {
	n.T.Helper()
	for _, user := range []int32{n.A, n.Child} {
		for _, q := range []teleplay.FileQuery{{Photos: true}, {HideCompanions: true, HideLoosePictures: true}} {
			q.Kind = teleplay.Image
			list := check.Must(n.Files(n.T.Context(), user, q))(n.T)
			check.Equal(n.T, fmt.Sprint(slices.Sorted(slices.Values(catalogtest.FileNames(list.Files))), list.Total), fmt.Sprint(want, len(want)))
		}
		for _, photos := range []bool{true, false} { // as Jellyfin's apps ask
			from := items.Source{Folder: new(int32), Recursive: true, Photos: photos}
			page := check.Must(n.WorkLists.Items(n.T.Context(), user, from, items.Query{Types: items.Photo, Limit: 10}))(n.T)
			check.Equal(n.T, len(page.Entries), len(want))
		}
	}
}

func onlyChannel(n *catalogtest.Library) attach.Channel {
	return check.Must(n.Channels.List(n.T.Context(), n.A))(n.T)[0]
}

func setContent(n *catalogtest.Library, content attach.Content) {
	check.OK(n.T, n.Channels.SetContent(n.T.Context(), n.A, onlyChannel(n).ID, content))
}

func TestAdvertsStayInTheirFolder(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testAdvertsStay))
}

func testAdvertsStay(n *catalogtest.Library) {
	post, ctx := channelOfChild(n), n.T.Context()
	post(describedPost(1, advert, ""))
	wantPictures(n, advert)
	post(describedPost(2, "Tide (2020).mkv", ""), describedPost(3, "Fog (2005).mkv", ""))
	wantPictures(n)
	c := onlyChannel(n)
	inFolder := check.Must(n.Files(ctx, n.A, teleplay.FileQuery{Folder: &c.Folder, Kind: teleplay.Image, HideCompanions: true}))(n.T)
	check.Equal(n.T, catalogtest.FileNames(inFolder.Files), []string{advert})
	n.RestoreItself(n.T)
	wantPictures(n)

	check.Error(n.T, n.Channels.SetContent(ctx, n.B, c.ID, attach.Photos), teleplay.ErrNotFound, "")
	rev := n.RevOf(n.T, n.A)
	setContent(n, attach.Photos)
	check.Equal(n.T, n.RevOf(n.T, n.A), rev+1)
	wantPictures(n, advert)
	n.RestoreItself(n.T)
	wantPictures(n, advert)
	setContent(n, "")
	wantPictures(n)

	n.Add("Kids/Films/Grandma.jpg")
	wantPictures(n, "Grandma.jpg")
	n.Move(advert, n.FolderAt(n.A, "Kids"))
	wantPictures(n, advert, "Grandma.jpg")
}

func TestFamilyChannelFillsPhotos(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testFamilyChannel))
}

func testFamilyChannel(n *catalogtest.Library) {
	post := channelOfChild(n)
	for i, name := range []string{"Up (2009).mkv", "At the lake.jpg", "IMG_2041.jpg", "VID_20240501_120000.mp4"} {
		post(describedPost(int32(i+1), name, ""))
	}
	wantPictures(n, "At the lake.jpg", "IMG_2041.jpg")
	setContent(n, attach.Films)
	wantPictures(n)
}

func TestContentOfALargeChannel(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testContentOfALargeChannel))
}

func testContentOfALargeChannel(n *catalogtest.Library) {
	posts := []attach.Post{describedPost(1, advert, ""), describedPost(2, "Tide (2020).mkv", "")}
	for id := range int32(1000) {
		posts = append(posts, describedPost(id+3, fmt.Sprintf("Book %d.pdf", id), ""))
	}
	channelOfChild(n)(posts...)
	n.Settle()
	wantPictures(n)
	setContent(n, attach.Photos)
	wantPictures(n, advert)

	n.InTransaction(n.T, func(t *store.Tx) error { // as after an upgrade
		if _, err := t.Exec(`UPDATE attached_channels SET found_content = 'photos', chosen_content = NULL`); err != nil {
			return err
		}
		_, err := t.Exec(`INSERT INTO changed_folders (user_id, folder_id) SELECT user_id, folder_id FROM attached_channels`)
		return err
	})
	wantPictures(n)
}
