package stremio

import (
	"cmp"
	"context"
	"fmt"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// sendVideo sends a film or an episode. The name in the path is only for players, so the URL outlasts a rename.
func sendVideo(ctx context.Context, q request) error {
	id, err := q.numberInPath()
	if err != nil {
		return err
	}
	return q.ServeFile(ctx, id, false)
}

// sendSubtitle sends a subtitle file. Its times fit the film that the path may name.
func sendSubtitle(ctx context.Context, q request) error {
	id, err := q.numberInPath()
	film, ok := access.ParseID(cmp.Or(q.Param("film"), "0"))
	if err != nil || !ok {
		return teleplay.ErrNotFound
	}
	f, err := q.Library().SubtitleFile(ctx, q.Viewer, id)
	if err != nil {
		return err
	} else if !subtitle.IsText(f.Name) {
		return teleplay.ErrNotFound
	}
	text, err := q.Library().ChosenSubtitleText(ctx, q.Viewer, f, film, subtitle.Options{})
	if err == nil {
		q.SendSubtitles("text/vtt; charset=utf-8", text)
	}
	return err
}

// pictureURL returns "" for a picture that the work lacks, and whose ETag is "".
func (q request) pictureURL(work int32, name, etag string) string {
	if etag == "" {
		return ""
	}
	return fmt.Sprintf("%s/picture/%d/%s?v=%s", q.base, work, name, escape(etag))
}

// thumbnailURL returns "" for the file 0.
func (q request) thumbnailURL(file int32) string {
	if file == 0 {
		return ""
	}
	return fmt.Sprintf("%s/thumbnail/%d", q.base, file)
}

func sendPicture(ctx context.Context, q request) error {
	return q.sendStored(func(work int32) (teleplay.Thumb, error) { return q.films.Picture(ctx, work, q.Param("name")) })
}

func sendThumbnail(ctx context.Context, q request) error {
	return q.sendStored(func(file int32) (teleplay.Thumb, error) { return q.Library().Thumb(ctx, q.Viewer, file) })
}

// sendStored sends the picture that read finds for the id in the path. An app may keep it if the URL has its ETag.
func (q request) sendStored(read func(id int32) (teleplay.Thumb, error)) error {
	id, err := q.numberInPath()
	if err != nil {
		return err
	}
	picture, err := read(id)
	if err != nil {
		return err
	}
	cacheControl := "private, no-cache"
	if string(q.QueryArgs().Peek("v")) == picture.ETag {
		cacheControl = "private, max-age=604800"
	}
	q.SendPicture(picture, cacheControl)
	return nil
}
