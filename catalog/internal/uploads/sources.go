package uploads

import (
	"context"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// maxSource is the length in bytes of the longest source that an upload may have. Linux has this limit for paths.
const maxSource = 4096

var errSourceTooDeep = wording.Fail(teleplay.ErrInvalid, "", texts.Plural(store.MaxDepth,
	"The path of this file is too long. It can have {size}, and folders can be nested {count} level deep.",
	"The path of this file is too long. It can have {size}, and folders can be nested {count} levels deep.",
	texts.Values{"size": texts.Plural(maxSource, "{count} byte", "{count} bytes")}))

// Sources is the part of the catalog that knows from where files were uploaded.
type Sources struct{ DB *store.DB }

// Check returns the state of each file, whose source is below a folder that the user sees. It records the source of
// each file that it has found, so that the file is also found after it has been moved in the library. A file that was
// moved on the client follows in the library (see mover). With dryRun, Check changes nothing.
func (s Sources) Check(ctx context.Context, user, folder int32, files []sources.File, dryRun bool) (results []sources.Result, err error) {
	const what = "look for files that were uploaded"
	var unrecorded bool
	var renames []*sourceFile
	err = s.DB.Read(ctx, what, func(t *store.Tx) error {
		l, err := lookUpSources(t, user, folder, files, anyMove)
		if err != nil {
			return err
		}
		results, renames = l.results(), l.renames
		unrecorded = !l.records().isEmpty() || len(renames) > 0 || slices.ContainsFunc(l.files, (*sourceFile).hasMoved)
		return noteUnsafe(t, results)
	})
	if err != nil || !unrecorded || dryRun {
		return results, err
	}
	first := results
	err = s.DB.Write(ctx, what, func(t *store.Tx) error {
		m := mover{t: t, user: user, base: folder}
		for i, f := range files {
			if first[i].Moved && !first[i].NeedsHash {
				m.files = append(m.files, f)
			}
		}
		for _, f := range renames {
			if _, _, err := m.renameFolder(f, true); err != nil {
				return err
			}
		}
		for _, f := range m.files {
			if err := m.follow(f); err != nil {
				return err
			}
		}
		l, err := lookUpSources(t, user, folder, files, anyMove)
		if err != nil {
			return err
		}
		results = l.results()
		for i := range results {
			results[i].Moved, results[i].Unsafe = first[i].Moved, first[i].Unsafe
		}
		return l.records().store(t)
	})
	return results, err
}

// noteUnsafe sets Unsafe of the results.
func noteUnsafe(t *store.Tx, results []sources.Result) error {
	m, err := t.LastingWhereabouts()
	if err != nil {
		return err
	}
	ids := slicesx.Map(results, func(r sources.Result) int32 { return r.File })
	answers, err := t.WhereAre(m, ids)
	for i, r := range results {
		results[i].Unsafe = r.State == sources.Present && answers[r.File].Reach != whereabouts.InTelegram
	}
	return err
}

// sourceLookup finds the files in the library that may match the files of one request.
type sourceLookup struct {
	*sourceTree
	files   []*sourceFile
	renames []*sourceFile // see findByIDs
}

// sourceFile is a file of a client, and the decision about it.
type sourceFile struct {
	client sources.File
	dir    *sourceDir // nil = its source is too long
	name   string     // as the source spells it
	// candidates are the files that it may be. similar has those that the user has sent to its folder with a similar name.
	candidates []sources.Candidate
	similar    []int32
	lookalikes []sources.Candidate // the records of the user with its size and fingerprint or its ids, from any source
	sources.Decision
}

// storedName returns the name that an upload gives to the file.
func (f *sourceFile) storedName() string { return storedName(f.name) }

// storedName returns the name that an upload gives to the file with a source.
func storedName(source string) string {
	return store.SanitizeName(source[strings.LastIndexAny(source, `/\`)+1:])
}

// isSettled reports whether the file has a candidate beside which no other would count.
func (f *sourceFile) isSettled() bool {
	return slices.ContainsFunc(f.candidates, func(c sources.Candidate) bool {
		return c.Relation == sources.SameSource && c.Visible && !c.Missing && c.Fingerprint == f.client.Fingerprint && f.client.MayEqual(c)
	})
}

// hasMoved reports whether the file certainly is one that the client has moved.
func (f *sourceFile) hasMoved() bool { return f.Found() && f.Relation == sources.Moved }

func (l *sourceLookup) query(f *sourceFile) sources.Query {
	return sources.Query{File: f.client, Candidates: f.candidates, NoTrash: sources.IsNoTrash(l.DB.TrashLife)}
}

func (l *sourceLookup) results() (results []sources.Result) {
	for _, f := range l.files {
		r := f.Result()
		r.Settled = f.client.Proof != "" && f.LetsOriginalGo()
		if f.State == sources.New || f.State == sources.Changed {
			r.Earlier = f.client.EarlierSources(f.lookalikes)
		}
		results = append(results, r)
	}
	return results
}

// moveSearch says among which records a look-up searches for the earlier sources of files. Thousands can have the same content.
type moveSearch int

const (
	noMove    moveSearch = iota
	namedMove            // only those with a file's own source, or with the one in its MovedFrom
	anyMove
)

func lookUpSources(t *store.Tx, user, folder int32, files []sources.File, moves moveSearch) (*sourceLookup, error) {
	tree, err := newSourceTree(t, user, folder)
	if err != nil {
		return nil, err
	}
	l := &sourceLookup{sourceTree: tree}
	var usable []*sourceFile
	for _, file := range files {
		names, err := sources.Split(file.Source)
		if err != nil {
			return nil, err
		}
		f := &sourceFile{client: file, name: names[len(names)-1]}
		l.files = append(l.files, f)
		if len(file.Source) <= maxSource && len(names)-1 <= store.MaxDepth {
			f.dir, usable = l.dir(names[:len(names)-1]), append(usable, f)
		}
	}
	if err := l.resolve(); err != nil {
		return nil, err
	}
	if err := l.findBySource(usable); err != nil {
		return nil, err
	}
	if err := l.findByName(usable); err != nil {
		return nil, err
	}
	if err := l.findByContent(usable, moves); err != nil {
		return nil, err
	}
	if err := l.findByIDs(usable, moves); err != nil {
		return nil, err
	}
	if err := l.noteKept(); err != nil {
		return nil, err
	}
	queries := slicesx.Map(l.files, l.query)
	for i, decision := range sources.Match(queries) {
		l.files[i].Decision = decision
	}
	return l, nil
}
