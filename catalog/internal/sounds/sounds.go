// Package sounds stores the fingerprints of episodes, and the intros and credits that were found with them. It checks no
// rights: the leader's finder works for all users, and the library passes only files that the viewer may open.
package sounds

import (
	"bytes"
	"context"
	"encoding/gob"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxSounds is how many fingerprints stay. Each has up to 270 kB for a track. The skips of the others stay too.
const maxSounds = 200

// Sounds is the part of the catalog for skips.
type Sounds struct{ DB *store.DB }

func bytesKey(f teleplay.File) string { return seekable.KeyOf(f).String() }

// Skips returns the skips that were found in the present bytes of a file.
func (s Sounds) Skips(ctx context.Context, f teleplay.File) ([]skips.Skip, error) {
	var r skips.Result
	err := s.DB.Read(ctx, "read the skips of an episode", func(t *store.Tx) error {
		return t.Row(`SELECT (SELECT result FROM episode_skips WHERE file_id = $1 AND bytes_key = $2)`, f.ID, bytesKey(f)).Scan(sqldb.AsJSON(&r))
	})
	return r.Skips, err
}

// SetResult stores the result for a file, unless the file is gone.
func (s Sounds) SetResult(ctx context.Context, f teleplay.File, r skips.Result) error {
	return s.writeFor(ctx, f, "store the skips of an episode", func(t *store.Tx) error {
		_, err := t.Exec(`INSERT INTO episode_skips (file_id, bytes_key, result) VALUES ($1, $2, $3)
			ON CONFLICT (file_id) DO UPDATE SET bytes_key = excluded.bytes_key, result = excluded.result`, f.ID, bytesKey(f), sqldb.AsJSON(&r))
		return err
	})
}

// Sound returns the sound of a file's present bytes, or nil if none is stored or it cannot be decoded.
func (s Sounds) Sound(ctx context.Context, f teleplay.File) (*skips.Sound, error) {
	b, err := store.ReadValue[[]byte](ctx, s.DB, "read the fingerprint of an episode",
		`SELECT (SELECT sound FROM episode_sounds WHERE file_id = $1 AND bytes_key = $2)`, f.ID, bytesKey(f))
	sound := new(skips.Sound)
	if err != nil || gob.NewDecoder(bytes.NewReader(b)).Decode(sound) != nil {
		return nil, err
	}
	return sound, nil
}

// SetSound stores the sound of a file, unless the file is gone, and deletes the oldest sounds.
func (s Sounds) SetSound(ctx context.Context, f teleplay.File, sound *skips.Sound) error {
	var b bytes.Buffer
	if err := gob.NewEncoder(&b).Encode(sound); err != nil {
		return err
	}
	return s.writeFor(ctx, f, "store the fingerprint of an episode", func(t *store.Tx) error {
		if _, err := t.Exec(`DELETE FROM episode_sounds WHERE file_id NOT IN (
			SELECT file_id FROM episode_sounds WHERE file_id <> $1 ORDER BY stored_at DESC, file_id DESC LIMIT $2)`, f.ID, maxSounds-1); err != nil {
			return err
		}
		_, err := t.Exec(`INSERT INTO episode_sounds (file_id, bytes_key, known, complete, stored_at, sound) VALUES ($1, $2, $3, $4, $5, $6)`,
			f.ID, bytesKey(f), sound.Known(), sound.Complete(), sqldb.Time(t.Now), b.Bytes())
		return err
	})
}

func (s Sounds) writeFor(ctx context.Context, f teleplay.File, what string, write func(*store.Tx) error) error {
	return s.DB.Write(ctx, what, func(t *store.Tx) error {
		if exists, err := t.Exists(`SELECT 1 FROM files WHERE id = $1`, f.ID); err != nil || !exists {
			return err
		}
		return write(t)
	})
}
