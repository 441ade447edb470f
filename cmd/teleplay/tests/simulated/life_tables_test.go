package simulated_test

import (
	"cmp"
	"database/sql"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/config"
)

// observe reads the library's tables, also while the node is stopped, compares them with what people expect, and updates the model.
func (h *household) observe() {
	h.observed, h.acted = time.Now(), false
	folders := h.folders
	h.readFolders()
	h.readChannels()
	h.compareFolders(folders)
	before := map[*lifeFile]lifeRow{}
	for _, f := range where(h.files, func(f *lifeFile) bool { return f.exists }) {
		before[f] = f.lifeRow
	}
	h.readFiles()
	h.compareFiles(before)
	h.followPlaces(before)
	for _, l := range h.lists {
		h.followVersions(l)
	}
	h.followCorrections()
	h.concludeAges()
	h.followKeeps()
	h.followNews()
}

func (h *household) readFolders() {
	h.folders = map[int32]lifeFolder{}
	h.eachRow(`SELECT id, user_id, coalesce(parent_id, 0), name, coalesce(deleted_at, -1), id IN (SELECT folder_id FROM shares) FROM folders`,
		func(rows *sql.Rows) {
			var f lifeFolder
			h.must(rows.Scan(&f.id, &f.user, &f.parent, &f.name, &f.deletedAt, &f.shared))
			f.trashed = f.deletedAt != notDeleted
			h.folders[f.id] = f
		})
}

func (h *household) readFiles() {
	byPosts, byID := map[string]*lifeFile{}, map[int32]*lifeFile{}
	for _, f := range h.files {
		if f.exists {
			byID[f.id] = f
		}
		if f.exists || byPosts[f.posts] == nil {
			byPosts[f.posts] = f
		}
		f.exists = false
	}
	h.fresh = nil
	messageOf := func(table string) string {
		return fmt.Sprintf(`coalesce((SELECT message * (channel = %[1]d) FROM post_addresses a WHERE a.number = %[2]s.channel_message_id),
			%[2]s.channel_message_id * (SELECT channel = %[1]d FROM bound_to))`, h.channels[0].peer, table)
	}
	addressOf := func(table string) string {
		return fmt.Sprintf(`coalesce((SELECT concat_ws(' ', channel, message, document) FROM post_addresses a WHERE a.number = %[1]s.channel_message_id),
			(SELECT concat_ws(' ', channel, %[1]s.channel_message_id, %[1]s.document_id) FROM bound_to))`, table)
	}
	h.eachRow(
		`SELECT id, user_id, coalesce(folder_id, 0), coalesce(work_id, 0), file_name, file_size, coalesce(document_id, 0), coalesce(deleted_at, -1), missing_at IS NOT NULL,
		CASE WHEN role = 'version' OR role = 'episode' AND episode_number > 0
			THEN 'work ' || work_id || ' ' || season || ' ' || episode_number ELSE 'file ' || id END,
		attached, coalesce((SELECT group_concat(s.channel_message_id ORDER BY number) FROM segments s WHERE file_id = f.id), channel_message_id),
		coalesce((SELECT group_concat(`+messageOf("s")+` ORDER BY number) FROM segments s WHERE file_id = f.id), `+messageOf("f")+`),
		coalesce((SELECT channel FROM post_addresses WHERE number = f.channel_message_id), (SELECT channel FROM bound_to)),
		coalesce((SELECT group_concat(`+addressOf("s")+` ORDER BY number) FROM segments s WHERE file_id = f.id), `+addressOf("f")+`) FROM files f`,
		func(rows *sql.Rows) {
			var r lifeRow
			h.must(rows.Scan(&r.id, &r.user, &r.folder, &r.work, &r.name, &r.size, &r.document, &r.deletedAt,
				&r.missing, &r.item, &r.attached, &r.posts, &r.messages, &r.channel, &r.address))
			r.trashed = r.deletedAt != notDeleted
			f := cmp.Or(h.byAddress[r.address], byPosts[r.posts])
			if f == nil {
				f = h.newFile(r, byID[r.id])
				h.fresh = append(h.fresh, f)
			} else if f.exists {
				h.t.Fatalf("the library has two files for %v", f)
			}
			if h.byAddress[r.address] == nil { // noFileIsLost checks the new posts
				h.byAddress[r.address], f.postLost, f.failed = f, h.isLostAddress(r.address), false
			}
			if r.attached {
				f.post = f.postedIn
				f.post.hadFile = f.post.hadFile || f.post.content == f.content
			} else {
				f.post = nil // a move gives an attached file a post of its own
			}
			if r.document != 0 && h.byDocument[r.document] == nil {
				h.byDocument[r.document] = f.content
			}
			f.rated = f.rated && f.work == r.work
			f.lifeRow, f.exists = r, true
			f.owners = append(f.owners, h.ownerOf(f).person)
		})
	slices.SortFunc(h.fresh, func(a, b *lifeFile) int { return a.serial - b.serial }) // ids depend on which upload ends first
	h.files = append(h.files, h.fresh...)
}

// newFile returns the file for a row with new posts. old is the file that had its id, or nil.
func (h *household) newFile(r lifeRow, old *lifeFile) *lifeFile {
	c := h.byDocument[r.document]
	if c == nil && old != nil && old.size == r.size {
		c = old.content
	} else if c == nil || int64(len(c.bytes)) != r.size { // a joined film has the document of its first piece
		c = h.bySize[r.size]
	}
	if c == nil || (r.attached && c.postedIn == nil) {
		h.t.Fatalf("the library has the file %+v, which nobody has added", r)
	}
	f := &lifeFile{}
	f.first = f
	if old != nil && (old.content == c || (r.attached && old.post == c.postedIn)) { // it was sent again, or replaced in its post
		*f = *old
		f.postLost, f.owners, f.spot.history = false, slices.Clone(old.owners), nil
		old.spot.set(nowhere)
		if old.atHome && old.content != c {
			h.t.Errorf("the last copy %v has been replaced by the new document of its post", old)
		}
		f.atHome, old.atHome = false, false
		for _, l := range where(h.links, func(l *lifeLink) bool { return l.file == old && old.content == c }) {
			l.file = f
		}
		for i, k := range h.keeps {
			if k.file == old && old.content == c {
				h.keeps[i].file = f
			}
		}
		for _, o := range slices.Concat(h.adults[0].originals, h.adults[1].originals) {
			if i := slices.Index(o.earlier, old); i >= 0 {
				o.earlier = slices.Insert(o.earlier, i+1, f)
			}
		}
	}
	f.content = c
	return f
}

func (h *household) eachRow(query string, scan func(*sql.Rows)) {
	var err error
	if h.db == nil {
		h.db, err = sql.Open("sqlite", "file:"+filepath.Join(h.data, config.DefaultDatabase)+"?mode=ro&_pragma=busy_timeout(5000)")
		h.must(err)
		h.statements = map[string]*sql.Stmt{}
	}
	if h.statements[query] == nil {
		h.statements[query], err = h.db.Prepare(query)
		h.must(err)
	}
	rows, err := h.statements[query].Query()
	h.must(err)
	defer rows.Close()
	for rows.Next() {
		scan(rows)
	}
	h.must(rows.Err())
}

func (h *household) closeDatabase() {
	if h.db != nil {
		h.must(h.db.Close())
		h.db = nil
	}
}

// channel returns the posts of the storage channel by their ids.
func (h *household) channel() map[int32]sentMessage {
	posts := map[int32]sentMessage{}
	for post := range h.textsOf(h.channels[0]) {
		posts[post.ID] = post
	}
	return posts
}

// textsOf returns the texts of a channel's posts.
func (h *household) textsOf(c *lifeChannel) map[sentMessage]string {
	var out struct {
		Messages []struct {
			sentMessage
			Text string
		}
	}
	h.control("GET", c.messages()+"?limit=1000", nil, &out)
	texts := map[sentMessage]string{}
	for _, m := range out.Messages {
		texts[m.sentMessage] = m.Text
	}
	return texts
}
