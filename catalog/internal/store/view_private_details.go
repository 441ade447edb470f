package store

import (
	"cmp"
	"iter"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Files join a work by their names, also across the border of a share, and a member can add a file with any name. If a work's details may
// come from files that a member does not see, they are private: the member gets only the title and the year in the names of the
// files that the member sees. Each file keeps its age, so a child sees no more than before. A child gets the details that its person gets.

// PrivateNames returns those of the works whose details are private, each with the name that the user gets instead.
func (v *View) PrivateNames(t *Tx, ids ...int32) (map[int32]works.Name, error) {
	if len(v.Trees) == 0 || len(ids) == 0 {
		return nil, nil
	}
	all, err := v.spreadWorks(t, ids)
	var names map[int32]works.Name
	for _, w := range all {
		if w.owner == v.Person {
			continue
		}
		sees := func(folder int32) bool { return v.SeesFile(FileRef{Owner: w.owner, Folder: folder, ForChild: true}) }
		if name, private := w.nameFor(v.Trees[w.owner], sees); private {
			if names == nil {
				names = map[int32]works.Name{}
			}
			names[w.id] = name
		}
	}
	return names, err
}

// PrivateDetails is PrivateNames without the names.
func (v *View) PrivateDetails(t *Tx, ids ...int32) (map[int32]bool, error) {
	names, err := v.PrivateNames(t, ids...)
	if len(names) == 0 {
		return nil, err
	}
	private := map[int32]bool{}
	for id := range names {
		private[id] = true
	}
	return private, err
}

// MayBePrivate returns the pairs of a work and a folder for which the details are private if somebody sees only that folder. If they are
// private for any member, they are so for each folder in which the member sees a video.
func (t *Tx) MayBePrivate(ids []int32) (map[[2]int32]bool, error) {
	all, err := t.readSpreadWorks(ids)
	pairs := map[[2]int32]bool{}
	for _, w := range all {
		tr, err := t.Tree(w.owner)
		if err != nil {
			return nil, err
		}
		for _, s := range w.sources {
			if s.isVideo() {
				_, pairs[[2]int32{w.id, s.folder}] = w.nameFor(tr, func(folder int32) bool { return folder == s.folder })
			}
		}
	}
	return pairs, err
}

// HidePrivateDetails removes the private details of their works from files that the user sees.
func (v *View) HidePrivateDetails(t *Tx, files iter.Seq[teleplay.File]) error {
	if len(v.Trees) == 0 {
		return nil
	}
	var ids, hidden []int32
	for f := range files {
		if f.Work != nil && f.User != v.Person {
			ids = append(ids, f.Work.ID)
		}
	}
	names, err := v.PrivateNames(t, ids...)
	if err != nil || len(names) == 0 {
		return err
	}
	byID := map[int32]*teleplay.FileWork{}
	for f := range files {
		if w := f.Work; w != nil && names[w.ID].Kind != "" {
			w.Title, w.Year, w.Cover, w.Backdrop, w.Still = names[w.ID].Title, names[w.ID].Year, "", "", ""
			hidden, byID[f.ID] = append(hidden, f.ID), w
		}
	}
	_, err = List(t, func(s Scanner) (id int32, err error) {
		var label string
		if err = s.Scan(&id, &label); err == nil {
			byID[id].Label = label
		}
		return id, err
	}, `SELECT f.id, `+ShownLabel+` FROM files f WHERE `+t.DB.Dialect.InList("f.id", "$1"), sqldb.JSONList(hidden...))
	return err
}

// nameFor reports whether the details are private for somebody who sees some folders of the owner's tree, and returns the name in those.
func (w *spreadWork) nameFor(tr *FolderTree, sees func(folder int32) bool) (name works.Name, private bool) {
	var seen, hidden []*workSource
	for i := range w.sources {
		s := &w.sources[i]
		if !sees(s.folder) {
			hidden = append(hidden, s)
			continue
		}
		seen = append(seen, s)
		if name.Kind == "" || (s.isVideo() && s.name.Year > name.Year) {
			name = s.name
		}
	}
	return cmp.Or(name, works.Name{Kind: w.name.Kind}), slices.ContainsFunc(hidden, func(h *workSource) bool { return w.reveals(h, seen, tr) })
}

// reveals reports whether the details may have something from the hidden files h that the seen ones do not say.
func (w *spreadWork) reveals(h *workSource, seen []*workSource, tr *FolderTree) bool {
	has := func(f func(*workSource) bool) bool { return slices.ContainsFunc(seen, f) }
	// Only the owner, or the member who has added the hidden files, can say that a seen file is about the same work.
	vouches := func(s *workSource) bool { return s.member == 0 || s.member == h.member }
	vouched := has(func(s *workSource) bool { return s.isVideo() && vouches(s) })
	switch {
	case h.isVideo():
		if (h.hasPost && !has(func(s *workSource) bool { return s.hasPost && vouches(s) })) || (!vouched && w.hasChoices) {
			return true
		}
		return !has(func(s *workSource) bool {
			return s.isVideo() && s.name.Year == w.name.Year && (vouched || (s.name.Key == w.name.Key && s.name.IDs == w.name.IDs))
		})
	case h.role != teleplay.RoleNFO && h.role != teleplay.RoleArtwork:
		return false
	case !h.ofWholeWork:
		return !vouched
	}
	identified := has(func(s *workSource) bool { return vouches(s) && (s.hasIDs || hasID(s.name.IDs)) })
	return !has(func(s *workSource) bool {
		isFor := s.isVideo() && !h.hasVideo && h.folder != 0 && tr != nil && tr.IsWithin(s.folder, []int32{h.folder}) // as tvshow.nfo is for a season
		isCopy := s.role == h.role && s.label == h.label && s.ofWholeWork && (s.size == h.size || identified)
		return vouches(s) && (isFor || isCopy)
	})
}
