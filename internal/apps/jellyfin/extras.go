package jellyfin

import (
	"cmp"
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

var extraTypes = map[works.ExtraKind]string{
	works.OtherExtra: "Unknown", works.Trailer: "Trailer", works.BehindTheScenes: "BehindTheScenes", works.DeletedScene: "DeletedScene",
	works.Interview: "Interview", works.Featurette: "Featurette", works.Scene: "Scene", works.Clip: "Clip", works.Short: "Short",
	works.Sample: "Sample", works.ThemeSong: "ThemeSong", works.ThemeVideo: "ThemeVideo",
}

// specialFeature stands for all extras but trailers and themes.
const specialFeature = works.OtherExtra

// extrasOfKind returns the trailers, the theme songs, the theme videos or the special features.
func extrasOfKind(all []items.Extra, kind works.ExtraKind) []items.Extra {
	return slices.DeleteFunc(slices.Clone(all), func(e items.Extra) bool {
		if e.Kind == works.Trailer || e.Kind == works.ThemeSong || e.Kind == works.ThemeVideo {
			return kind != e.Kind
		}
		return kind != specialFeature
	})
}

// addExtraType completes the item of a file, if that is an extra.
func (d *describer) addExtraType(out *item, f teleplay.File) {
	if f.Work == nil || f.Work.Role != teleplay.RoleExtra {
		return
	}
	for _, e := range d.extras[f.Work.ID] {
		if e.File == f.ID {
			out.ExtraType = extraTypes[e.Kind]
		}
	}
	out.setPictures(cmp.Or(thumbnailOf(f), backdropOf(d.outlines[f.Work.ID])), picture{})
}

// describeExtras describes the extras of one kind. Beside their work, their labels are enough as names.
func (r reader) describeExtras(ctx context.Context, owner item, kind works.ExtraKind) ([]item, error) {
	extras := extrasOfKind(owner.extras, kind)
	all, err := r.describe(ctx, true, slicesx.Map(extras, func(e items.Extra) access.Item { return fileItem(e.File) })...)
	for i, it := range all {
		at := slices.IndexFunc(extras, func(e items.Extra) bool { return e.File == it.entry.item.Object })
		all[i].Name = cmp.Or(extras[at].Label, it.Name)
	}
	return all, err
}

func listExtras(kind works.ExtraKind) handler {
	return func(ctx context.Context, q *request) (any, error) {
		q.reader.fields = items.WithExtras
		owner, err := q.describeItem(ctx, false)
		if err != nil {
			return nil, err
		}
		return q.reader.describeExtras(ctx, owner, kind)
	}
}

// themeMedia returns what apps can play in the background of an item's page.
func themeMedia(ctx context.Context, q *request) (any, error) {
	q.reader.fields = items.WithExtras
	owner, err := q.describeItem(ctx, false)
	if q.flag("inheritfromparent", false) && owner.SeriesID != "" {
		owner, err = q.reader.describeID(ctx, owner.SeriesID)
	}
	if err != nil {
		return nil, err
	}
	songs, err := q.reader.describeExtras(ctx, owner, works.ThemeSong)
	if err != nil {
		return nil, err
	}
	videos, err := q.reader.describeExtras(ctx, owner, works.ThemeVideo)
	result := func(all []item) object {
		return object{"Items": all, "TotalRecordCount": len(all), "StartIndex": 0, "OwnerId": owner.ID}
	}
	return object{"ThemeSongsResult": result(songs), "ThemeVideosResult": result(videos), "SoundtrackSongsResult": result([]item{})}, err
}
