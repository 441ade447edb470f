package store

import (
	"cmp"
	"context"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Subtitles, sound, artwork and NFO files are the companions of videos. Grouping stores one video for each of them in
// the column companion_of. The companion also serves the other copies of this video in its folder. A companion
// of a film without companion_of serves all files of the film in its unit.

// companion is a companion together with one video that it serves.
type companion struct {
	id, folder  int32
	name        string
	readsAs     string
	kind        teleplay.FileKind
	role        teleplay.Role
	label       string
	order       int64
	wholeFilm   bool
	video       int32
	videoName   string
	videoFolder FolderRef
	videoWork   works.Name
	renamed     bool // renameCompanions has given it another name
}

const (
	IsCompanionRole = `role IN ('subtitle', 'artwork', 'nfo', 'sound')`
	IsFilmRole      = `role IN ('version', 'part')`
)

// isTrack reports whether players offer a companion with this role as a track.
func isTrack(role teleplay.Role) bool {
	return role == teleplay.RoleSubtitle || role == works.RoleSound
}

// selectCompanionCopies returns a query for pairs of a video in the list $1 and a copy of it: the video itself, or a
// video in its folder with the same name or the same episode.
func (t *Tx) selectCompanionCopies() string {
	d := t.DB.Dialect
	const beside = `o.user_id = v.user_id AND coalesce(o.folder_id, 0) = coalesce(v.folder_id, 0) AND o.deleted_at IS NULL`
	return `WITH v AS MATERIALIZED (SELECT id, user_id, folder_id, film_key, role, work_id, work_order FROM files WHERE ` + d.InList("id", "$1") + `)
		SELECT v.id AS video, o.id AS other FROM v CROSS JOIN files o` + d.IndexedBy("files_films") + `WHERE ` + beside + ` AND o.film_key = v.film_key
		UNION SELECT v.id, o.id FROM v CROSS JOIN files o` + d.IndexedBy("files_work") + `WHERE ` + WithoutIndex(beside) + `
			AND v.role IN ('episode', 'special') AND o.work_id = v.work_id AND o.work_order = v.work_order AND o.role = v.role`
}

// companionsOf returns the companions of these files that are outside the trash, in the order of their ids.
func (t *Tx) companionsOf(ids []int32) (found []companion, err error) {
	d := t.DB.Dialect
	const columns = `SELECT c.id, coalesce(c.folder_id, 0), c.file_name, c.file_type, c.role,
		c.label, c.companion_of IS NULL, v.id, v.file_name, v.user_id, coalesce(v.folder_id, 0),
		c.work_order, v.work_name, c.reads_as `
	usable := ` AND ` + WithoutIndex(`c.user_id = v.user_id AND c.deleted_at IS NULL AND c.`+IsCompanionRole)
	rows, err := List(t, func(s Scanner) (r companion, err error) {
		err = s.Scan(&r.id, &r.folder, &r.name, &r.kind, &r.role, &r.label, &r.wholeFilm, &r.video, &r.videoName, &r.videoFolder.Owner, &r.videoFolder.ID,
			&r.order, sqldb.AsJSON(&r.videoWork), &r.readsAs)
		return r, err
	}, `WITH pair AS (`+t.selectCompanionCopies()+`) `+columns+`FROM pair CROSS JOIN files v
		CROSS JOIN files c`+d.IndexedBy("files_companions")+`WHERE v.id = pair.video AND c.companion_of = pair.other`+usable+`
		UNION `+columns+`FROM pair CROSS JOIN files v CROSS JOIN files o CROSS JOIN files c`+d.IndexedBy("files_work_roles")+`
			WHERE v.id = pair.video AND o.id = pair.other AND o.`+IsFilmRole+` AND c.work_id = o.work_id AND c.deleted_at IS NULL AND c.`+IsCompanionRole+`
			AND c.companion_of IS NULL`+usable+` ORDER BY 1, 8`, sqldb.JSONList(ids...))
	units := NewUnitFinder(t)
	for _, r := range rows {
		near := !r.wholeFilm || r.folder == r.videoFolder.ID
		if !near {
			if near, err = units.inOneUnit(r.videoFolder, FolderRef{r.videoFolder.Owner, r.folder}); err != nil {
				return nil, err
			}
		}
		if near {
			found = append(found, r)
		}
	}
	return found, err
}

// TrackFilesOf returns the ids of the subtitle and sound files of these videos, in ascending order.
func (t *Tx) TrackFilesOf(videos []int32) (ids []int32, err error) {
	all, err := t.tracksOf(videos)
	for _, c := range all {
		ids = append(ids, c.id)
	}
	return slices.Compact(ids), err
}

// WithSubtitleFiles reports which of these videos have a subtitle file that the user sees.
func (t *Tx) WithSubtitleFiles(v *View, videos []int32) (map[int32]bool, error) {
	all, err := t.tracksOf(videos)
	served := map[int32][]int32{}
	for _, c := range all {
		if c.role == teleplay.RoleSubtitle {
			served[c.id] = append(served[c.id], c.video)
		}
	}
	if err != nil || len(served) == 0 {
		return nil, err
	}
	seen, err := v.SeenOf(t, slices.Collect(maps.Keys(served)))
	has := map[int32]bool{}
	for _, id := range seen {
		for _, video := range served[id] {
			has[video] = true
		}
	}
	return has, err
}

// followingCompanions returns the companions that are moved, renamed or deleted with these files, by their ids. It
// leaves out those that another video still needs, as when "Film.mp4" is deleted and "Film.mkv" stays, and
// pictures that may be photos. It needs a write transaction.
func (t *Tx) followingCompanions(ids []int32) (map[int32]companion, error) {
	if err := t.CatchUp(); err != nil {
		return nil, err
	}
	d := t.DB.Dialect
	videos, err := List(t, ScanID, `SELECT other FROM (`+t.selectCompanionCopies()+`) pair
		UNION SELECT o.id FROM files v CROSS JOIN files o`+d.IndexedBy("files_work")+`
		WHERE `+d.InList("v.id", "$1")+` AND v.`+IsFilmRole+` AND o.work_id = v.work_id
		AND `+WithoutIndex(`o.deleted_at IS NULL AND o.`+IsFilmRole), sqldb.JSONList(ids...))
	if err != nil {
		return nil, err
	}
	all, err := t.companionsOf(videos)
	if err != nil {
		return nil, err
	}
	found, needed, units := map[int32]companion{}, map[int32]bool{}, NewUnitFinder(t)
	for _, c := range all {
		if !slices.Contains(ids, c.video) {
			needed[c.id] = true
			continue
		}
		if c.role == teleplay.RoleArtwork {
			chain, err := units.Chain(FolderRef{c.videoFolder.Owner, c.folder})
			if err != nil {
				return nil, err
			}
			if !works.FollowsVideo(works.File{Path: PathOfChain(chain), Name: c.name, ReadsAs: c.readsAs}, works.File{Name: c.videoName}, c.videoWork) {
				continue
			}
		}
		if _, has := found[c.id]; !has || c.suffix() != "" {
			found[c.id] = c
		}
	}
	maps.DeleteFunc(found, func(id int32, _ companion) bool { return needed[id] })
	return found, nil
}

// suffix returns what follows the name of the video in that of the companion, such as ".en.srt" or "-poster.jpg".
// It returns "" if the companion does not have the name of the video.
func (c companion) suffix() string {
	video := NameKey(stem(c.videoName))
	for i, r := range c.name {
		if !unicode.IsLetter(r) && !unicode.IsNumber(r) && NameKey(c.name[:i]) == video {
			return c.name[i:]
		}
	}
	return ""
}

// nameBeside returns the name with which the companion still belongs to its video after the video gets this name.
// Names such as "poster.jpg" and "Subs/2_English.srt" say nothing in another folder, so they get the video's name.
func (c companion) nameBeside(video string, moves bool) string {
	suffix, extension := c.suffix(), path.Ext(c.name)
	switch {
	case c.role == works.RoleSound && moves && c.folder != c.videoFolder.ID && c.label != "", // its folder may name the studio
		suffix == extension && moves && isTrack(c.role) && c.label != "": // as in "Subs/German/Film.srt"
		suffix = "." + c.label + extension
	case suffix != "" && video == c.videoName, suffix == "" && !moves && c.wholeFilm && c.readsAs == "" && !isTrack(c.role):
		return c.name
	case suffix != "":
		if rest, ok := strings.CutPrefix(suffix, path.Ext(c.videoName)+"."); ok && path.Ext(c.videoName) != "" { // as in "Film.mkv.en.srt"
			suffix = path.Ext(video) + "." + rest
		}
	case c.label == "":
		suffix = extension
	case isTrack(c.role):
		suffix = "." + c.label + extension
	case c.label == works.ArtworkOther:
		suffix = "-" + c.name
	default:
		suffix = "-" + c.label + extension
	}
	return SanitizeName(stem(video) + suffix)
}

// numbered returns a companion's new name with a number, in a form that still belongs to the video.
func (c companion) numbered(name, video string, n int) string {
	base, number := stem(name), strconv.Itoa(n)
	switch plain := NameKey(base) == NameKey(stem(video)); {
	case c.role == teleplay.RoleArtwork && plain:
		number = "-" + works.ArtworkPoster + number
	case isTrack(c.role) && plain:
		number = ".und." + number // the code of an unknown language; "Film.2" would be a sequel
	case c.role == teleplay.RoleArtwork:
		base = strings.TrimRight(base, "0123456789")
	default:
		number = "." + number
	}
	return SanitizeName(base + number + path.Ext(name))
}

// maxNumberedNames limits the search for a free name. A very long name loses its number when it is cut.
const maxNumberedNames = 100

// renameCompanions gives companions the names that they need beside their videos. video is the new name of the video;
// "" = the videos keep their names. target is the folder into which all move; nil = they stay. A companion gets a
// number if another file has its name, or if a preferred companion gets it.
func (t *Tx) renameCompanions(companions map[int32]companion, video string, target *FolderRef) error {
	rank := func(c companion) (n int) {
		if c.suffix() == "" {
			n += 2
		}
		if c.folder != c.videoFolder.ID {
			n++
		}
		return n
	}
	type location struct {
		folder FolderRef
		name   string
	}
	given := map[location]bool{}
	for _, c := range slices.SortedFunc(maps.Values(companions), func(a, b companion) int {
		return cmp.Or(rank(a)-rank(b), cmp.Compare(a.order, b.order), cmp.Compare(a.folder, b.folder), cmp.Compare(a.id, b.id))
	}) {
		video, folder := cmp.Or(video, c.videoName), *cmp.Or(target, &FolderRef{c.videoFolder.Owner, c.folder})
		if c.readsAs != "" && video == c.videoName { // its name does not count
			continue
		}
		wanted := c.nameBeside(video, target != nil)
		name := wanted
		for n := 2; n <= maxNumberedNames; n++ {
			others, err := t.FilesNamed(folder, name)
			if err != nil {
				return err
			}
			others = slices.DeleteFunc(others, func(id int32) bool { return companions[id].id != 0 })
			if !given[location{folder, strings.ToLower(name)}] && (len(others) == 0 || (target == nil && name == c.name)) {
				break
			}
			name = c.numbered(wanted, video, n)
		}
		given[location{folder, strings.ToLower(name)}] = true
		if c.renamed = name != c.name; c.renamed {
			companions[c.id] = c
			if err := t.renameFile(c.id, name, c.kind); err != nil {
				return err
			}
		}
		t.ResetTimeout()
	}
	return nil
}

// FilesNamed returns the files in a folder that have this name, or one that is sorted like it.
func (t *Tx) FilesNamed(folder FolderRef, name string) ([]int32, error) {
	return List(t, ScanID, `SELECT id FROM files f`+t.DB.Dialect.IndexedBy("files_name")+`WHERE user_id = $1
		AND coalesce(folder_id, 0) = $2 AND name_sort = $3 AND deleted_at IS NULL`,
		folder.Owner, folder.ID, FileSortKey(name))
}

// renameFile gives a file the name that a person has chosen. If that is a new one, what its post says never counts again.
func (t *Tx) renameFile(id int32, name string, kind teleplay.FileKind) error {
	_, err := t.Exec(`UPDATE files SET `+SetKeys+`, file_name = $10, reads_as = '', renamed = true WHERE id = $1 AND file_name <> $10`,
		KeysOf(name, kind).Values(id, name)...)
	return err
}

// withCompanions returns the ids of files together with those of companions, in ascending order.
func withCompanions(ids []int32, companions map[int32]companion) []int32 {
	return slices.Compact(slices.Sorted(slices.Values(slices.AppendSeq(slices.Clone(ids), maps.Keys(companions)))))
}

// subtitleKeys returns the value of the column film_key for a video, or of subtitle_key and subtitle_base
// for a subtitle file. The other results are nil. The base is the subtitle's key without its tags.
func subtitleKeys(name string, kind teleplay.FileKind) (film, whole, base *string) {
	switch {
	case kind == teleplay.Video:
		return new(NameKey(stem(name) + ".")), nil, nil
	case filetype.IsSubtitle(name):
		return nil, new(NameKey(stem(name) + ".")), new(NameKey(withoutSubtitleTags(stem(name)) + "."))
	}
	return nil, nil, nil
}

// withoutSubtitleTags returns the shortest name of a video that a subtitle file can belong to: "Film" for "Film.pt-BR.forced".
func withoutSubtitleTags(name string) string {
	name = norm.NFC.String(name)
	for i, r := range name {
		if r == '.' && i > 0 && subtitle.AreTags(name[i:]) {
			return name[:i]
		}
	}
	return name
}

// stem returns a file name without its extension.
func stem(name string) string {
	if ext := path.Ext(name); !strings.Contains(ext, " ") { // "Mr. Bean" has no extension
		return strings.TrimSuffix(name, ext)
	}
	return name
}

// Subtitles returns the subtitle files that belong to a file that the user sees, sorted by name.
func (d *DB) Subtitles(ctx context.Context, user, id int32) ([]teleplay.File, error) {
	files, err := d.TrackFiles(ctx, user, id)
	return slices.DeleteFunc(files, func(f teleplay.File) bool { return !filetype.IsSubtitle(f.Name) }), err
}

// TrackFiles is like Subtitles, but also returns the sound files.
func (d *DB) TrackFiles(ctx context.Context, user, id int32) ([]teleplay.File, error) {
	byVideo, err := d.TrackFilesByVideo(ctx, user, []int32{id})
	return byVideo[id], err
}

// TrackFilesByVideo is TrackFiles for many files, such as the versions of a film. It fails unless the user sees all of them.
func (d *DB) TrackFilesByVideo(ctx context.Context, user int32, ids []int32) (byVideo map[int32][]teleplay.File, err error) {
	d.CatchUp(ctx)
	err = d.Read(ctx, "list subtitles", WithView(user, func(t *Tx, v *View) error {
		seen, err := v.SeenOf(t, ids)
		if err != nil || len(seen) < len(Union(ids)) {
			return cmp.Or[error](err, teleplay.Fail(teleplay.ErrNotFound, "", NoFile))
		}
		tracks, err := t.tracksOf(seen)
		if err != nil || len(tracks) == 0 {
			return err
		}
		served := map[int32][]int32{}
		for _, c := range tracks {
			served[c.id] = append(served[c.id], c.video)
		}
		files, err := t.VisibleFiles(user, slices.Collect(maps.Keys(served)))
		byVideo = map[int32][]teleplay.File{}
		for _, f := range files {
			for _, video := range Union(served[f.ID]) {
				byVideo[video] = append(byVideo[video], f)
			}
		}
		return err
	}))
	return byVideo, err
}

// TrashedSubtitles returns the ids of the subtitle files and other companions that went to the trash together
// with a video of the user.
func (d *DB) TrashedSubtitles(ctx context.Context, user, video int32) (ids []int32, err error) {
	err = d.Read(ctx, "list subtitles in the trash", func(t *Tx) error {
		// Files in the trash are not grouped, so after an upgrade or a restore only their names can tell.
		ids, err = List(t, ScanID, `SELECT f.id FROM files v CROSS JOIN files f`+d.Dialect.IndexedBy("files_trash")+`WHERE v.user_id = $1 AND v.id = $2
			AND f.user_id = $1 AND f.deleted_at = v.deleted_at AND (f.`+IsCompanionRole+`
			AND (f.companion_of = v.id OR f.companion_of IS NULL AND f.work_id = v.work_id AND v.`+IsFilmRole+`)
				OR f.folder_id IS NOT DISTINCT FROM v.folder_id AND v.film_key BETWEEN f.subtitle_base AND f.subtitle_key
				AND substr(f.subtitle_key, 1, length(v.film_key)) = v.film_key)
			ORDER BY 1`, user, video)
		return err
	})
	return ids, err
}
