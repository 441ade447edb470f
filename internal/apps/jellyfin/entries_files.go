package jellyfin

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/title"
)

// folderEntries returns the subfolders and files of a folder. Of the files in all folders below it, it returns the
// newest 10,000.
func (r reader) folderEntries(ctx context.Context, id int32, s selection) (all []entry, err error) {
	if s.search != "" || s.recursive && !slices.Contains(s.types, typeFolder) {
		q := s.fileQuery(!s.wants(typeMovie, typeEpisode, typeAudio))
		if id != 0 {
			q.Folder, q.Recursive = &id, true
		}
		return r.foundEntries(ctx, q)
	}
	for q := (teleplay.FolderQuery{}); ; {
		folder, err := r.view.FolderView(ctx, id, q)
		for _, f := range folder.Subfolders {
			all = append(all, entry{item: folderItem(f.ID), kind: typeFolder, name: f.Name, added: f.Created})
		}
		all = append(all, fileEntries(folder.Files)...)
		q.Cursor = folder.NextCursor
		if err != nil || q.Cursor == "" {
			return all, err
		}
	}
}

// fileQuery narrows a query as far as the selection allows, so that the limit of foundEntries cuts as little as
// possible. photos leaves out the files of works.
func (s selection) fileQuery(photos bool) teleplay.FileQuery {
	q := teleplay.FileQuery{Search: s.search, HideCompanions: true, Photos: photos}
	videos, songs, images := s.wants(typeMovie, typeEpisode, typeVideo), s.wants(typeAudio) && !photos, s.wants(typePhoto)
	switch {
	case !songs && !images:
		q.Kind = teleplay.Video
	case !videos && !images:
		q.Kind = teleplay.Audio
	case !videos && !songs:
		q.Kind = teleplay.Image
	}
	if s.favorites {
		q.Favorite = &s.favorites
	}
	return q
}

// foundEntries returns the first 10,000 files that match a query.
func (r reader) foundEntries(ctx context.Context, q teleplay.FileQuery) ([]entry, error) {
	q.IDsOnly, q.WithoutTotal = true, true
	list, err := r.view.Files(ctx, q)
	if err != nil {
		return nil, err
	}
	byID, err := r.view.Works().Files(ctx, list.IDs...)
	return fileEntries(mapped(list.IDs, func(id int32) teleplay.File { return byID[id].File })), err
}

// foundSteps returns the episodes or songs that match a search, each in one version.
func (r reader) foundSteps(ctx context.Context, t itemType, search string) ([]entry, error) {
	q := teleplay.FileQuery{Search: search, Kind: teleplay.Video, Sort: "name", Asc: true}
	if t == typeAudio {
		q.Kind = teleplay.Audio
	}
	found, err := r.foundEntries(ctx, q)
	type episode struct {
		series         int32
		season, number int
	}
	seen := map[episode]bool{}
	return slices.DeleteFunc(found, func(e entry) bool {
		if e.kind != typeEpisode || e.number == 0 {
			return e.kind != t
		}
		same := episode{e.work.ID, e.season, e.number}
		repeated := seen[same]
		seen[same] = true
		return repeated
	}), err
}

// fileEntries leaves out the files that apps cannot show.
func fileEntries(files []teleplay.File) (all []entry) {
	for _, f := range files {
		e := entry{
			item:     fileItem(f.ID),
			kind:     fileType(f),
			name:     fileName(f),
			files:    []int32{f.ID},
			duration: f.Duration,
			added:    f.Created,
			favorite: f.Favorite,
		}
		if p := f.Progress; p != nil {
			e.watched, e.played = p.Completed, p.Updated
		}
		if w := f.Work; w != nil {
			e.work, e.season, e.number = &works.Work{ID: w.ID, Kind: w.Kind, Title: w.Title, Year: w.Year}, w.Part, w.Episode
			if w.IsEpisode() {
				e.season = int(seasonItem(w.ID, works.Step{Role: w.Role, Season: w.Season}).Part)
			} else if w.Kind == teleplay.WorkAlbum {
				e.work.Artist = f.Tags.AlbumArtist
			}
		}
		if e.kind != "" {
			all = append(all, e)
		}
	}
	return all
}

// fileName returns the name of a file's item.
func fileName(f teleplay.File) string {
	switch t := fileType(f); {
	case t == typeMovie && f.Work.Part > 1:
		return f.Work.Title + partSuffix(f.Work.Part)
	case t == typeMovie:
		return f.Work.Title
	case t == typeEpisode && f.Work.Label != "":
		return f.Work.Label + partSuffix(f.Work.Part)
	case t == typeEpisode && f.Work.Episode > 0:
		return numbered("Episode", f.Work.Episode) + partSuffix(f.Work.Part)
	case t == typeAudio && f.Tags.Title != "":
		return f.Tags.Title
	}
	return title.WithoutExtension(f.Name)
}
