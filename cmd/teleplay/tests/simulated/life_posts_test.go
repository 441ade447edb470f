package simulated_test

import (
	"bytes"
	"cmp"
	"fmt"
	"image"
	"image/color"
	"image/jpeg"
	"os"
	"path/filepath"
	"slices"
)

// These actions post other things than a single new film.

// pieceSize is the size of the pieces of a split film. It divides the sizes of segments and chunks.
const pieceSize = 32 << 10

// post adds a post to its channel.
func (h *household) post(p *lifePost, media map[string]any) {
	var out struct{ Messages []sentMessage }
	h.changeChannel(p.channel, "POST", p.channel.messages(), map[string]any{"items": []any{map[string]any{"media": media, "text": p.caption}}}, &out)
	p.sentMessage, p.content.postedIn = out.Messages[0], p
	p.channel.posts, h.byDocument[p.Media.Document] = append(p.channel.posts, p), p.content
}

// sourceOf gives the fake the bytes of a content.
func (h *household) sourceOf(c *content) map[string]any {
	name := filepath.Join(h.t.TempDir(), "content")
	h.must(os.WriteFile(name, c.bytes, 0o600))
	return map[string]any{"path": name}
}

func (h *household) documentOf(c *content, name string) map[string]any {
	return map[string]any{"kind": "document", "file_name": name, "source": h.sourceOf(c)}
}

// postVersion posts a better version of a film that the adult has uploaded.
func postVersion(h *household, a *adult) bool {
	c, attached := pick(h.random, where(h.channels, func(c *lifeChannel) bool { return c.owner == a && c.readable }))
	f, ok := h.ownFile(a, func(f *lifeFile) bool { return f.isFilm() && f.title != nil })
	if ok = ok && attached; ok {
		h.say(a, "posts a better version of %v in channel %d", f, c.id)
		p := &lifePost{channel: c, content: h.newVideo(nil, 30_000)}
		h.post(p, h.documentOf(p.content, f.title.name+" 1080p.mkv"))
	}
	return ok
}

func postPieces(h *household, a *adult) bool {
	c, ok := pick(h.random, where(h.channels, func(c *lifeChannel) bool { return c.owner == a && c.readable }))
	if ok = ok && !h.folders[c.folder].trashed; ok {
		h.wantStored(a, h.addPieces(c, ""))
	}
	return ok
}

// addPieces posts a film in three pieces, with a name; "" = a new one. The first post stands for the film.
func (h *household) addPieces(c *lifeChannel, name string) *content {
	whole := h.newVideo(nil, 2*pieceSize+10_000)
	whole.piecesName = cmp.Or(name, fmt.Sprintf("Quarry %d (1980).mkv", whole.serial))
	h.say(c.owner, "posts %q in pieces in channel %d", whole.piecesName, c.id)
	for i, piece := range slices.Collect(slices.Chunk(whole.bytes, pieceSize)) {
		p := &lifePost{channel: c, content: h.newContent(content{bytes: piece, piece: true}), whole: whole}
		h.post(p, h.documentOf(p.content, fmt.Sprintf("%s.%03d", whole.piecesName, i+1)))
		whole.postedIn = cmp.Or(whole.postedIn, p)
	}
	return whole
}

// addPoster posts a picture without a caption.
func (h *household) addPoster(c *lifeChannel) {
	h.say(c.owner, "posts a poster in channel %d", c.id)
	p := &lifePost{channel: c}
	h.post(p, h.newPoster(p))
}

// newPoster is newMedia for a picture. Its shade of grey tells it from the others, also when it is scaled.
func (h *household) newPoster(p *lifePost) map[string]any {
	h.posters++
	picture, shade := image.NewGray(image.Rect(0, 0, 32, 48)), uint8(h.posters*shadeStep)
	picture.Pix = bytes.Repeat([]byte{shade}, len(picture.Pix))
	var encoded bytes.Buffer
	h.must(jpeg.Encode(&encoded, picture, nil))
	p.content = h.newContent(content{bytes: append(encoded.Bytes(), make([]byte, h.posters*shadeStep)...), poster: h.posters, postedIn: p})
	return map[string]any{"kind": "photo", "source": h.sourceOf(p.content)}
}

const shadeStep = 8

// postersKeepTheirAges: no work shows the child the poster of a film that is too old for it, or one that nobody has checked.
func postersKeepTheirAges(h *household) {
	hidden := where(h.files, func(f *lifeFile) bool { return f.poster > 0 && (f.tooOldSince > 0 || f.unchecked) })
	if len(hidden) == 0 {
		return
	}
	var page struct {
		Works []struct {
			Title string
			URL   string `json:"poster_url"`
		}
	}
	h.call(h.child, "GET", "/api/works?limit=100", nil, &page)
	for _, w := range page.Works {
		if w.URL == "" {
			continue
		}
		status, body := h.request(h.child, "GET", h.pathIn(w.URL), nil)
		if status != 200 {
			continue
		}
		picture, _, err := image.Decode(bytes.NewReader(body))
		h.must(err)
		shade := int(color.GrayModel.Convert(picture.At(0, 0)).(color.Gray).Y)
		for _, f := range where(hidden, func(f *lifeFile) bool { return f.poster == (shade+shadeStep/2)/shadeStep }) {
			h.t.Errorf("the child gets %v as the poster of %q", f, w.Title)
		}
	}
}
