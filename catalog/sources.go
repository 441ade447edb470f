package catalog

import (
	"context"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/sources"
)

// maxSource is the length in bytes of the longest source that an upload may have. Linux has this limit for paths.
const maxSource = 4096

var errSourceTooDeep = teleplay.Fail(teleplay.ErrInvalid, "",
	fmt.Sprintf("The path of this file is too long. It can have %d bytes, and folders can be nested %d levels deep.", maxSource, maxDepth))

// Sources is the part of the catalog that knows from where files were uploaded.
type Sources struct{ db *DB }

// Sources returns that part of the catalog.
func (d *DB) Sources() Sources { return Sources{d} }

// Check returns the state of each file, whose source is below a folder that the user sees. It records the source of
// each file that it has found, so that the file is also found after it has been moved in the library. A file that was
// moved on the client follows in the library (see mover). With dryRun, Check changes nothing.
func (s Sources) Check(ctx context.Context, user, folder int32, files []sources.File, dryRun bool) (results []sources.Result, err error) {
	const what = "look for files that were uploaded"
	var unrecorded bool
	err = s.db.read(ctx, what, func(t *tx) error {
		l, err := lookUpSources(t, user, folder, files)
		if err == nil {
			results, unrecorded = l.results(), !l.records().isEmpty() || slices.ContainsFunc(l.files, (*sourceFile).hasMoved)
		}
		return err
	})
	if err != nil || !unrecorded || dryRun {
		return results, err
	}
	first := results
	err = s.db.write(ctx, what, func(t *tx) error {
		for i, f := range files {
			if first[i].Moved && !first[i].NeedsHash {
				if err := (mover{t, user, folder}).follow(f); err != nil {
					return err
				}
			}
		}
		l, err := lookUpSources(t, user, folder, files)
		if err != nil {
			return err
		}
		results = l.results()
		for i := range results {
			results[i].Moved = first[i].Moved
		}
		return l.records().store(t)
	})
	return results, err
}

// sourceLookup finds the files in the library that may match the files of one request.
type sourceLookup struct {
	*sourceTree
	files []*sourceFile
}

// sourceFile is a file of a client, and the decision about it.
type sourceFile struct {
	client sources.File
	dir    *sourceDir // nil = its source is too long
	name   string     // as the source spells it
	// candidates are the files that it may be. similar has those that the user has sent to its folder with a similar name.
	candidates []sources.Candidate
	similar    []int32
	lookalikes []sources.Candidate // the records of the user with its size and fingerprint, from any source
	sources.Decision
}

// storedName returns the name that an upload gives to the file.
func (f *sourceFile) storedName() string { return storedName(f.name) }

// storedName returns the name that an upload gives to the file with a source.
func storedName(source string) string {
	return sanitizeName(source[strings.LastIndexAny(source, `/\`)+1:])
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
	return sources.Query{File: f.client, Candidates: f.candidates, NoTrash: sources.IsNoTrash(l.db.trashLife)}
}

func (l *sourceLookup) results() (results []sources.Result) {
	for _, f := range l.files {
		r := f.Result()
		if f.State == sources.New || f.State == sources.Changed {
			r.Earlier = f.client.EarlierSources(f.lookalikes)
		}
		results = append(results, r)
	}
	return results
}

func lookUpSources(t *tx, user, folder int32, files []sources.File) (*sourceLookup, error) {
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
		if l.files = append(l.files, f); len(file.Source) <= maxSource && len(names)-1 <= maxDepth {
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
	if err := l.findByContent(usable); err != nil {
		return nil, err
	}
	queries := make([]sources.Query, len(l.files))
	for i, f := range l.files {
		queries[i] = l.query(f)
	}
	for i, decision := range sources.Match(queries) {
		l.files[i].Decision = decision
	}
	return l, nil
}

// findBySource adds the candidates that the user has sent from the files' sources.
func (l *sourceLookup) findBySource(files []*sourceFile) error {
	var wanted [][3]any
	for i, f := range files {
		for _, folder := range f.dir.folders {
			wanted = append(wanted, [3]any{i, folder.id, nameKey(f.storedName())})
		}
	}
	return l.findRecords(wanted, `s.folder_id = `+jsonInt(1)+` AND s.name_key = j.value ->> 2`, func(i int, c sources.Candidate) {
		f, related := files[i], false
		f.similar = append(f.similar, c.File)
		if c.Relation, related = relationOfPaths(f.dir.path(f.name), strings.Split(c.Source, "/")); related {
			f.candidates = append(f.candidates, c)
		}
	})
}

// findByContent sets the lookalikes of the files whose client can tell whether it has moved them. Those from which it
// says so become candidates.
func (l *sourceLookup) findByContent(files []*sourceFile) error {
	var wanted [][3]any
	var lookalikes [][]sources.Candidate
	index := map[[2]any]int{}
	files = slices.DeleteFunc(slices.Clone(files), func(f *sourceFile) bool { return f.client.Path == "" || f.client.Fingerprint == "" || f.isSettled() })
	for _, f := range files {
		content := [2]any{f.client.Size, f.client.Fingerprint}
		if _, known := index[content]; !known {
			index[content] = len(wanted)
			wanted, lookalikes = append(wanted, [3]any{len(wanted), content[0], content[1]}), append(lookalikes, nil)
		}
	}
	err := l.findRecords(wanted, `s.file_size = CAST(j.value ->> 1 AS BIGINT) AND s.fingerprint = j.value ->> 2`, func(i int, c sources.Candidate) {
		c.Relation = sources.Moved
		lookalikes[i] = append(lookalikes[i], c)
	})
	for _, f := range files {
		f.lookalikes = lookalikes[index[[2]any{f.client.Size, f.client.Fingerprint}]]
		for _, c := range f.lookalikes {
			if c.Source == f.client.MovedFrom && f.client.MayBeMovedFrom(c) {
				f.candidates = append(f.candidates, c)
			}
		}
	}
	return err
}

// isSentByOther is the SQL for Candidate.SentByOther of the record s at the time $3. So a machine that has logged in again
// takes over its files when its old login has ended.
const isSentByOther = `NOT s.sent AND EXISTS (SELECT 1 FROM sources o WHERE o.file_id = s.file_id AND o.sent AND o.login <> s.login AND (
	EXISTS (SELECT 1 FROM sessions WHERE id = o.login AND revoked_at IS NULL AND expires_at > $3) OR
	EXISTS (SELECT 1 FROM app_passwords WHERE id = -o.login AND revoked_at IS NULL)))`

// findRecords calls found for each record s of the user that meets a condition together with a row j of wanted. It passes
// the number in the row's first column.
func (l *sourceLookup) findRecords(wanted [][3]any, condition string, found func(int, sources.Candidate)) error {
	if len(wanted) == 0 {
		return nil
	}
	_, err := list(l.tx, func(s scanner) (none struct{}, err error) {
		var (
			i    int
			file teleplay.File
			c    = sources.Candidate{HasSource: true}
		)
		if err := s.Scan(&i, &c.Source, &c.Folder, (*nullID)(&c.File), &c.Size, &c.Fingerprint, &c.Replaced, &c.Sent, &c.Login, &c.Path, &c.Modified, &c.Hash,
			(*nullID)(&file.User), (*nullID)(&file.Folder), &c.Missing, &c.Undecided, &c.SentByOther); err != nil {
			return none, err
		}
		c.Visible = file.User != 0 && l.view.seesFile(fileRef{id: c.File, owner: file.User, folder: file.Folder})
		c.OfOther = file.User != l.view.user
		found(i, c)
		return none, nil
	}, `SELECT `+jsonInt(0)+`, s.path, s.folder_id, s.file_id, s.file_size, s.fingerprint, s.replaced, s.sent, s.login, s.local_path, s.modified,
			coalesce(f.content_hash, s.content_hash), f.user_id, f.folder_id, f.missing_at IS NOT NULL, `+selectDoubt("f.id")+`, `+isSentByOther+`
		FROM `+l.db.dialect.jsonRows("$2")+` CROSS JOIN sources s LEFT JOIN files f ON f.id = s.file_id AND f.deleted_at IS NULL
		WHERE s.user_id = $1 AND `+condition+` ORDER BY s.replaced, f.created_at DESC, f.id, s.path`, l.view.user, jsonTable(wanted), dbTime(l.now))
	return err
}

// relationOfPaths compares two paths that have led to the same folder. Different names of folders come from
// a change in the library, and do not count. Names that only the library treats as equal may belong to two files.
func relationOfPaths(a, b []string) (_ sources.Relation, related bool) {
	relation := sources.SameSource
	for i := 1; i <= min(len(a), len(b)); i++ {
		switch x, y := a[len(a)-i], b[len(b)-i]; {
		case x == y:
		case i == 1 && norm.NFC.String(x) != norm.NFC.String(y):
			return relation, false
		case singleSpaces(nameKey(sanitizeName(x))) == singleSpaces(nameKey(sanitizeName(y))), i == 1:
			relation = sources.SimilarSource
		}
	}
	return relation, true
}

// namedFile is a file that was found by its folder and its name.
type namedFile struct {
	sources.Candidate
	name string
}

// findByName adds the candidates that have the files' folders and names in the library, or in the user's trash.
func (l *sourceLookup) findByName(files []*sourceFile) error {
	wanted, folders, sizes := [][3]any{}, []int32{}, [][1]int64{}
	for _, f := range files {
		if f.isSettled() {
			continue
		}
		for _, folder := range f.dir.folders {
			folders, sizes = append(folders, folder.id), append(sizes, [1]int64{f.client.Size})
		}
		if folder := f.dir.target; folder != nil {
			for _, name := range slices.Compact([]string{norm.NFC.String(f.storedName()), norm.NFD.String(f.storedName())}) {
				wanted = append(wanted, [3]any{folder.owner, folder.id, hex.EncodeToString(fileSortKey(name))})
			}
		}
	}
	if len(folders) == 0 {
		return nil
	}
	// Another user's fingerprint counts only if that user has sent the file. Otherwise it is only a claim.
	const columns = `SELECT f.id, coalesce(f.folder_id, 0), f.file_name, f.file_size, f.deleted_at IS NULL, f.created_at,
		coalesce((SELECT s.fingerprint FROM sources s WHERE s.file_id = f.id AND (s.sent OR s.user_id = $1) ORDER BY s.sent DESC, s.fingerprint DESC LIMIT 1), ''),
		coalesce((SELECT min(CASE WHEN s.user_id = $1 THEN 1 WHEN s.sent THEN 2 END) FROM sources s WHERE s.file_id = f.id), 0), f.user_id <> $1,
		f.missing_at IS NOT NULL, coalesce(f.content_hash, '') FROM `
	d := l.db.dialect
	found, err := list(l.tx, func(s scanner) (f namedFile, err error) {
		var sender int
		err = s.Scan(&f.File, &f.Folder, &f.name, &f.Size, &f.Visible, new(dbTime), &f.Fingerprint, &sender, &f.OfOther, &f.Missing, &f.Hash)
		f.HasSource, f.FromOther = sender == 1, sender == 2
		return f, err
	}, columns+d.jsonRows("$2")+` CROSS JOIN files f`+d.indexedBy("files_name")+`
			WHERE f.user_id = `+jsonInt(0)+` AND coalesce(f.folder_id, 0) = `+jsonInt(1)+` AND f.name_sort = `+d.unhex("j.value ->> 2")+` AND f.deleted_at IS NULL
		UNION `+columns+`files f`+d.indexedBy("files_trash")+`WHERE f.user_id = $1 AND f.deleted_at IS NOT NULL AND `+d.inList("coalesce(f.folder_id, 0)", "$3")+`
			AND f.file_size IN (SELECT CAST(j.value ->> 0 AS BIGINT) FROM `+d.jsonRows("$4")+`) ORDER BY 6 DESC, 1`,
		l.view.user, jsonTable(wanted), jsonList(folders...), jsonTable(sizes))
	byName := map[nameIn][]namedFile{}
	for _, f := range found {
		name := nameIn{f.Folder, nameKey(f.name)}
		byName[name] = append(byName[name], f)
	}
	for _, f := range files {
		name := f.storedName()
		for _, folder := range f.dir.folders {
			for _, other := range byName[nameIn{folder.id, nameKey(name)}] {
				if other.Relation = sources.SimilarName; norm.NFC.String(other.name) == norm.NFC.String(name) {
					other.Relation = sources.SameName
				}
				if !slices.Contains(f.similar, other.File) {
					f.candidates = append(f.candidates, other.Candidate)
				}
			}
		}
	}
	return err
}
