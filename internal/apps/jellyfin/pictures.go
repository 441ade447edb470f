package jellyfin

import (
	"cmp"
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

// picture says where a picture is stored: with a work under a name, or else as the thumbnail of a file. The zero
// value is no picture.
type picture struct {
	tag        string // its ETag
	work, file int32
	name       string
	aspect     float64 // the usual width of such a picture divided by its height
}

const posterAspect, wideAspect = 2.0 / 3, 16.0 / 9

func workPicture(work int32, name, tag string, aspect float64) picture {
	if tag == "" {
		return picture{}
	}
	return picture{tag: tag, work: work, name: name, aspect: aspect}
}

// posterOf returns the poster of a work, or else the thumbnail of one of its files.
func posterOf(w works.Outline) picture {
	aspect := posterAspect
	if w.Kind == teleplay.WorkAlbum {
		aspect = 1
	}
	if w.Poster == "" && w.CoverETag != "" {
		return picture{tag: w.CoverETag, file: w.Cover, aspect: aspect}
	}
	return workPicture(w.ID, details.Poster, w.Poster, aspect)
}

func backdropOf(w works.Outline) picture {
	return workPicture(w.ID, details.Backdrop, w.Backdrop, wideAspect)
}

// ownPicture returns the picture that a file shows rather than one of its work. A film shows its poster.
func ownPicture(f teleplay.File) picture {
	switch fileType(f) {
	case typeMovie, "":
		return picture{}
	case typeEpisode:
		return cmp.Or(workPicture(f.Work.ID, details.EpisodePicture(f.ID), f.Work.Still, wideAspect), thumbnailOf(f))
	}
	return thumbnailOf(f)
}

func thumbnailOf(f teleplay.File) picture {
	p := picture{tag: f.ThumbETag, file: f.ID, aspect: wideAspect}
	switch {
	case p.tag == "":
		return picture{}
	case f.Kind == teleplay.Audio:
		p.aspect = 1
	case f.Width > 0 && f.Height > 0:
		p.aspect = float64(f.Width) / float64(f.Height)
	}
	return p
}

func (it *item) setPictures(primary, backdrop picture) {
	it.primary, it.backdrop, it.PrimaryImageAspectRatio = primary, backdrop, primary.aspect
	clear(it.ImageTags)
	if primary.tag != "" {
		it.ImageTags["Primary"] = primary.tag
	}
	if backdrop.tag != "" {
		it.BackdropImageTags = []string{backdrop.tag}
	}
}

func listPictures(ctx context.Context, q *request) (any, error) {
	it, err := q.describeItem(ctx, false)
	all := []object{}
	if it.primary.tag != "" {
		all = append(all, object{"ImageType": "Primary", "ImageTag": it.primary.tag, "Size": 0})
	}
	if it.backdrop.tag != "" {
		all = append(all, object{"ImageType": "Backdrop", "ImageTag": it.backdrop.tag, "ImageIndex": 0, "Size": 0})
	}
	return all, err
}

// findPicture returns the picture that the path names. For a file with its own picture, it does not read the whole work.
func findPicture(ctx context.Context, q *request) (picture, error) {
	if file, err := parseFile(q.reader.keys, q.Param("id")); err == nil && q.Param("type") == "primary" {
		if f, err := q.View.File(ctx, file); err != nil || ownPicture(f).tag != "" {
			return ownPicture(f), err
		}
	}
	it, err := q.describeItem(ctx, false)
	return map[string]picture{"primary": it.primary, "backdrop": it.backdrop, "thumb": it.backdrop}[q.Param("type")], err
}

// sendPicture sends a picture in its stored size, whatever size the app asks for.
func sendPicture(ctx context.Context, q *request) (any, error) {
	p, err := findPicture(ctx, q)
	var stored teleplay.Thumb
	switch {
	case err != nil || p.tag == "" || cmp.Or(q.Param("number"), "0") != "0":
		return nil, cmp.Or(err, teleplay.ErrNotFound)
	case p.work != 0:
		stored, err = q.View.Works().Picture(ctx, p.work, p.name)
	default:
		stored, err = q.Library().Thumb(ctx, q.Viewer, p.file)
	}
	if err != nil {
		return nil, err
	}
	cacheControl := "private, no-cache"
	if q.text("tag") == p.tag {
		cacheControl = "private, max-age=604800"
	}
	q.SendPicture(stored, cacheControl)
	return sent{}, nil
}
