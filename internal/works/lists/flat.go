package lists

import "slices"

// Flat is a playlist as a list of single things, for apps whose playlists cannot have a series or an album.
// Callers share it, so they must not change it.
type Flat struct {
	ID       int32
	Name     string
	Files    []int32 // each once; the entry of a work gives the first version of the film, or of each episode or song
	Duration float64 // in seconds
	HasVideo bool
}

// Unfolded is an entry with the files for which it stands in a Flat.
type Unfolded struct {
	Ref
	Files []int32
}

// FilesOf returns the files of some entries, each only at its first place.
func FilesOf(entries []Unfolded) (files []int32) {
	listed := map[int32]bool{}
	for _, e := range entries {
		for _, id := range e.Files {
			if !listed[id] {
				files, listed[id] = append(files, id), true
			}
		}
	}
	return files
}

// Fold returns entries that unfold to these files. It keeps the old entry of a work whose files are still complete and
// in their order, and otherwise gives each of them an entry.
func Fold(old []Unfolded, files []int32) (refs []Ref) {
	files = FilesOf([]Unfolded{{Files: files}})
	listed, tried, origins := map[int32]bool{}, map[Ref]bool{}, map[int32]Unfolded{}
	unlisted := func(e Unfolded) []int32 {
		return slices.DeleteFunc(slices.Clone(e.Files), func(id int32) bool { return listed[id] })
	}
	for _, e := range slices.Backward(old) {
		for _, id := range e.Files {
			origins[id] = e
		}
	}
	for len(files) > 0 {
		ref, n := Ref{File: files[0]}, 1
		if e := origins[files[0]]; e.Work != 0 && !tried[e.Ref] {
			tried[e.Ref] = true
			if rest := unlisted(e); slices.Equal(rest, files[:min(len(rest), len(files))]) {
				ref, n = e.Ref, len(rest)
			}
		}
		for _, id := range files[:n] {
			listed[id] = true
		}
		refs, files, tried[ref] = append(refs, ref), files[n:], true
	}
	for _, e := range old { // such an entry only repeats files, so nobody has asked to remove it
		if !tried[e.Ref] && len(unlisted(e)) == 0 {
			refs = append(refs, e.Ref)
		}
	}
	return refs
}
