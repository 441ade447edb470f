package paths

import (
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxSubtitles is how many further entries one video gets. It keeps a list short if very many videos and subtitle
// files have the same name.
const maxSubtitles = 32

// List returns all entries of a folder, first the folders. No two of their names have the same Key.
func List(r Reader) ([]Entry, error) {
	folders, err := r.Folders(Query{})
	if err != nil {
		return nil, err
	}
	files, err := r.Files(Query{})
	if err != nil {
		return nil, err
	}
	entries, folderKeys := make([]Entry, 0, len(folders)+len(files)), map[string][]*teleplay.Folder{}
	for i := range folders {
		key := Key(folders[i].Name)
		folderKeys[key] = append(folderKeys[key], &folders[i])
	}
	for i := range folders {
		f := &folders[i]
		e := Entry{Name: f.Name, Folder: f}
		if keeperOfName(folderKeys[Key(f.Name)]) != f {
			e.Name = folderWithID(f)
		}
		entries = append(entries, e)
	}
	keys, fileKeys := make([]string, len(files)), make(map[string]*namesakes, len(files))
	for i := range files {
		if keys[i] = Key(files[i].Name); fileKeys[keys[i]] == nil {
			fileKeys[keys[i]] = &namesakes{}
		}
		fileKeys[keys[i]].add(&files[i])
	}
	var videos, subtitles []*teleplay.File
	for i := range files {
		f := &files[i]
		if !f.Deleted.IsZero() {
			continue
		}
		e := Entry{Name: f.Name, File: f}
		if !hasUsableName(f) || !fileKeys[keys[i]].isUnique(f) || folderKeys[keys[i]] != nil {
			e.Name = fileWithID(f)
			if f.Kind == teleplay.Video {
				videos = append(videos, f)
			}
		}
		entries = append(entries, e)
		if isSubtitle(f) {
			subtitles = append(subtitles, f)
		}
	}
	return append(entries, subtitleEntries(videos, subtitles, fileKeys)...), nil
}

// subtitleEntries returns the further entries for videos that have their ids in their names. If a video has too many
// subtitle files, it gets those that arrived at about the same time.
func subtitleEntries(videos, subtitles []*teleplay.File, fileKeys map[string]*namesakes) (entries []Entry) {
	if len(videos) == 0 {
		return nil
	}
	slices.SortFunc(subtitles, byArrival)
	byStem := map[string][]*teleplay.File{}
	for _, s := range subtitles {
		key := Key(s.Name)
		for end := strings.LastIndexByte(key, '.'); end >= 0; end = strings.LastIndexByte(key[:end], '.') {
			byStem[key[:end]] = append(byStem[key[:end]], s)
		}
	}
	for _, video := range videos {
		stem, _ := split(video)
		all := byStem[Key(stem)]
		at, _ := slices.BinarySearchFunc(all, video, byArrival)
		from := max(0, min(at-maxSubtitles/2, len(all)-maxSubtitles))
		for _, s := range all[from:min(len(all), from+maxSubtitles)] {
			if name := besideVideo(video, s, !fileKeys[Key(s.Name)].isUnique(s)); name != "" {
				entries = append(entries, Entry{Name: name, File: s})
			}
		}
	}
	return entries
}
