// Package athome has the rules of "Keep at home" for the HTTP API and the bot: who may keep what, and who
// sees which keeps. It also tells lists which files are kept, and which are on the disks of a site.
//
// A keep is a person's wish that the nodes store a file, a folder, a season, a series or a list. The catalog
// stores the keeps and finds their files. Package keep fetches these files.
package athome

import (
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// Kind says what a keep is for.
type Kind string

const (
	File   Kind = "file"
	Folder Kind = "folder"
	Season Kind = "season"
	Series Kind = "series"
	List   Kind = "list"
)

// Target names the file, folder, series or list to keep. Exactly one of File, Folder, Series and List is set.
type Target struct {
	File   int32
	Folder int32
	Series string // see teleplay.Series.Key
	Season int    // 0 = the whole series; season 1 includes the episodes without a season

	List int32

	// OneVersion keeps only the version that Play starts: of each episode of the series, or of the film of File. The keep of a
	// film follows its versions, and File then names the present one.
	OneVersion bool
	// Watcher is the person who keeps, or one of their profiles. It has the list, or its Play chooses the one version; 0 = the person's.
	Watcher int32

	Site string // that keeps it; "" = all sites
}

// At returns the target for another site.
func (t Target) At(site string) Target {
	t.Site = site
	return t
}

// Subject returns what is kept, without where and in which versions.
func (t Target) Subject() Target {
	t.Site, t.OneVersion = "", false
	if t.List == 0 {
		t.Watcher = 0
	}
	return t
}

// IsFor reports whether a site keeps the target.
func (t Target) IsFor(site string) bool { return t.Site == "" || t.Site == site }

// Kind returns the kind of a valid target.
func (t Target) Kind() Kind {
	switch {
	case t.File != 0:
		return File
	case t.Folder != 0:
		return Folder
	case t.List != 0:
		return List
	case t.Season != 0:
		return Season
	}
	return Series
}

// Keep is a keep with the files that it has now.
type Keep struct {
	ID   int32 // 0 = the keep is not stored
	User teleplay.User
	Kind Kind
	// Target and Name are empty for an administrator who may not see the target. The name of a season
	// is that of its series.
	Target Target
	Name   string
	// Files has the files in the order in which they are fetched. They have no thumbnail, tags, link or
	// marks. The catalog shares the list between callers, so nobody may change it.
	Files   []teleplay.File
	Gone    []teleplay.File // further files, whose posts are gone
	Missing int             // their number
}

// Covered lists the files, folders and series that one person keeps. Its zero value lists none.
type Covered struct {
	Files   map[int32]bool  // the files of all keeps, except those that are only in Folders
	Folders map[int32]bool  // the kept folders and all folders below them
	Series  map[string]bool // the keys of the series that are kept as a whole
	// BySite has what is covered at each site that a keep names, and under "" at all others; nil = no keep names a site.
	BySite map[string]Covered
}

// At returns what is covered at one site.
func (c Covered) At(site string) Covered {
	if own, named := c.BySite[site]; named {
		return own
	}
	if c.BySite != nil {
		return c.BySite[""]
	}
	return c
}

// Has reports whether a file is covered.
func (c Covered) Has(f teleplay.File) bool {
	return f.Deleted.IsZero() && (c.Files[f.ID] || c.Folders[f.Folder])
}

// Progress says how much of some files a site has.
type Progress struct {
	Size, Stored int64
	Left         time.Duration // how long the rest will take; 0 = unknown, or nothing is left
	Problem      texts.Message // a sentence for people that says why the rest does not arrive; zero = none
}

// Limit says how many bytes a site may keep.
type Limit struct {
	Bytes   int64 // the limit that applies
	Default int64 // the limit if no administrator has set one
	Max     int64 // the highest limit for which the disks have room
	Used    int64
}
