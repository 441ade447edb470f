package details

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/media/thumbnail"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/internal/works"
)

const (
	// These are the longer sides of the stored pictures, in pixels. A poster fills a card on a dense screen, and a
	// backdrop a television.
	posterSide, backdropSide, stillSide = 750, 1920, 640
	maxPictureBytes                     = 512 << 10 // the catalog has the same limit
	maxArtworkBytes                     = 32 << 20
)

var errArtworkTooLarge = teleplay.Fail(teleplay.ErrInvalid, "", "It is larger than 32 MiB. Replace it with a smaller picture.")

// wantedPicture says where a picture may come from. The first origin that can be used counts.
type wantedPicture struct {
	name     string
	side     int
	files    []File
	url      string
	urlFirst bool
}

// scaled returns the picture as it is stored.
func (w wantedPicture) scaled(ctx context.Context, data []byte) ([]byte, error) {
	if w.name == Logo {
		return scaledLogo(data, w.side)
	}
	return thumbnail.Scaled(ctx, data, w.side, maxPictureBytes)
}

// workPictures returns where the poster, the backdrop and the logo may come from.
func (p *pass) workPictures(found Details) (wanted []wantedPicture) {
	byLabel := map[string][]File{}
	for _, f := range p.companions(teleplay.RoleArtwork) {
		byLabel[f.Place.Label] = append(byLabel[f.Place.Label], f)
	}
	want := func(name string, side int, files []File) {
		wanted = append(wanted, wantedPicture{name, side, files, found.Pictures[name], found.Source.DecidedBy == ByPerson})
	}
	posters := byLabel[works.ArtworkPoster]
	q, _ := p.question(Details{})
	for _, season := range q.Seasons {
		if len(posters) == 0 && found.Pictures[Poster] == "" && season > 0 { // a folder with one season often has no other poster
			posters = byLabel[works.SeasonArtwork(season)]
		}
	}
	if !p.task.HasPoster {
		want(Poster, posterSide, posters)
	}
	want(Backdrop, backdropSide, slices.Concat(byLabel[works.ArtworkBackdrop], byLabel[works.ArtworkThumb]))
	want(Logo, logoSide, p.logos())
	return wanted
}

func (p *pass) pictures(ctx context.Context, wanted []wantedPicture) (pictures []Picture) {
	for _, w := range wanted {
		picture, ok := p.picture(ctx, w)
		if ok && picture.Origin == w.url {
			ok = p.noteFetched(picture)
		}
		if ok {
			pictures = append(pictures, picture)
		}
	}
	return pictures
}

// noteFetched remembers the age of a provider's picture. It returns false if the picture has expired.
func (p *pass) noteFetched(picture Picture) bool {
	at := p.task.Memo.Fetched[picture.Name]
	if picture.JPEG != nil {
		at = time.Now()
	} else if time.Since(at) > expiryAge {
		return false
	}
	if p.memo.Fetched == nil {
		p.memo.Fetched = map[string]time.Time{}
	}
	p.memo.Fetched[picture.Name] = at
	return true
}

func (p *pass) picture(ctx context.Context, w wantedPicture) (_ Picture, ok bool) {
	var origins []string
	files := map[string]File{}
	for _, f := range w.files {
		origins, files[originOf(f)] = append(origins, originOf(f)), f
	}
	if w.url != "" && w.urlFirst {
		origins = slices.Insert(origins, 0, w.url)
	} else if w.url != "" {
		origins = append(origins, w.url)
	}
	stored := p.task.Origins[w.name]
	for _, origin := range origins {
		f, isFile := files[origin]
		if origin == stored && (isFile || time.Since(p.task.Memo.Fetched[w.name]) < pictureAge) {
			break
		}
		jpeg, err := download(ctx, p, origin, func(ctx context.Context) (data []byte, err error) {
			switch {
			case !isFile:
				data, err = p.Lookup.Picture(ctx, origin)
			case f.Size > maxArtworkBytes:
				err = errArtworkTooLarge
			case f.Address.Attached && !p.pace.take(ctx, p.task.Changes == 0): // the ages of other changed works must not wait
				err = errLater
			default:
				data, err = p.ReadFile(ctx, f.File)
			}
			if err == nil {
				if data, err = w.scaled(ctx, data); err != nil {
					err = wording.Fail(teleplay.ErrInvalid, "", wording.Sentences(texts.FromKey(err.Error()), adviceReplace))
				}
			}
			if err != nil && ctx.Err() != nil { // the picture may be sound
				err = ctx.Err()
			}
			return data, err
		})
		if err == nil {
			return Picture{w.name, origin, jpeg}, true
		} else if isFile && !errors.Is(err, errLater) {
			p.note(f, err.Error())
		} else if isFile { // a provider's picture would only be replaced soon
			break
		}
	}
	return Picture{Name: w.name, Origin: stored}, slices.Contains(origins, stored)
}
