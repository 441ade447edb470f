package catalog

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay"
)

// maxDuplicates is how many files Duplicates returns for one document at most. If the user has
// more, they appear when the user has deleted some of the first ones.
const maxDuplicates = 20

// Duplicates returns one page of groups of the user's duplicates outside the trash. The files in a
// group belong to the same Telegram documents, so they have the same content. A group begins with
// the oldest file and has at most maxDuplicates files.
func (d *DB) Duplicates(ctx context.Context, user int32, page, perPage int) (groups [][]teleplay.File, err error) {
	type copy struct {
		document int64
		id       int32
	}
	err = d.read(ctx, "list files with the same content", func(t *tx) error {
		copies, err := list(t, func(s scanner) (c copy, err error) {
			err = s.Scan(&c.document, &c.id)
			return c, err
		}, `SELECT document_id, id FROM (
				SELECT document_id, id, row_number() OVER (PARTITION BY document_id ORDER BY created_at, id) AS n FROM files
				WHERE user_id = $1 AND deleted_at IS NULL AND document_id IN (
					SELECT document_id FROM doubles d WHERE user_id = $1
						AND EXISTS (SELECT 1 FROM files f WHERE f.user_id = $1 AND f.document_id = d.document_id AND f.deleted_at IS NULL LIMIT 1 OFFSET 1)
					ORDER BY document_id LIMIT $2 OFFSET $3)) copies
			WHERE n <= $4 ORDER BY document_id, n`, user, perPage, int64(page-1)*int64(perPage), maxDuplicates)
		if err != nil {
			return err
		}
		ids := make([]int32, len(copies))
		for i, c := range copies {
			ids[i] = c.id
		}
		files, err := t.filesByID(user, ids)
		for i, c := range copies {
			if i == 0 || c.document != copies[i-1].document {
				groups = append(groups, nil)
			}
			last := &groups[len(groups)-1]
			*last = append(*last, files[c.id])
		}
		return err
	})
	return groups, err
}

// noteDuplicate records a Telegram document in the table doubles if the user has more than one file
// of it. Files in the trash count, too. If document is 0, the id of the document is unknown, and
// noteDuplicate does nothing.
func (t *tx) noteDuplicate(user int32, document int64) error {
	if document == 0 {
		return nil
	}
	twice, err := t.exists(`SELECT 1 FROM files WHERE user_id = $1 AND document_id = $2 LIMIT 1 OFFSET 1`, user, document)
	if err == nil && twice {
		_, err = t.exec(`INSERT INTO doubles (user_id, document_id) VALUES ($1, $2) ON CONFLICT DO NOTHING`, user, document)
	}
	return err
}

// pruneDuplicates removes Telegram documents from the table doubles if the user has only one file
// of them left, or none.
func (t *tx) pruneDuplicates(user int32) error {
	_, err := t.exec(`DELETE FROM doubles WHERE user_id = $1
		AND NOT EXISTS (SELECT 1 FROM files f WHERE f.user_id = $1 AND f.document_id = doubles.document_id LIMIT 1 OFFSET 1)`, user)
	return err
}

// Duplicate returns the user's oldest file that has this Telegram document, perhaps as a segment. It returns a file in the
// trash only if there is none outside the trash, and never a file that was deleted for good. For a file with segments,
// Missing is set only if the post with this document is missing. If the user has no such file, and sends files to
// another person's folder (see BotFolders), the files which that person shares with the user count too.
func (d *DB) Duplicate(ctx context.Context, user int32, document int64) (f teleplay.File, err error) {
	err = d.read(ctx, "find file with the same content", func(t *tx) error {
		f, err = scanFile(t.row(selectFile+`WHERE f.id IN (SELECT file_id FROM (`+documentsWhere(`f.user_id = $1`)+`) documents)
			AND (f.deleted_at IS NULL OR f.deleted_at > $3)
			ORDER BY f.deleted_at IS NOT NULL, f.created_at, f.id LIMIT 1`, user, document, dbTime(purgeAtOnce)))
		if errors.Is(err, sql.ErrNoRows) {
			f, err = sharedDuplicate(t, user, document)
		}
		if err != nil || f.Segments == nil || f.Missing.IsZero() {
			return mapNoRows(err, noFile)
		}
		missing, err := t.exists(`SELECT 1 FROM segments WHERE file_id = $1 AND document_id = $2 AND missing`, f.ID, document)
		if !missing {
			f.Missing = time.Time{}
		}
		return err
	})
	return f, err
}

// DuplicateUpload is for a message whose file the bot did not store, because the user already had a
// file with the same content (Answer.Twin). It returns what AddFile needs to store the message's
// file as a second one. The caller must still forward the message and set what belongs to the new
// copy in the storage channel. DuplicateUpload fails with ErrNotFound if there is no such message,
// if the second file was stored already, or if the older file was deleted for good. If Answer.Twin is the post of a
// segment, the second file has only that segment.
func (d *DB) DuplicateUpload(ctx context.Context, user int32, chat int64, message int32) (u teleplay.Upload, err error) {
	err = d.read(ctx, "read older file with the same content", func(t *tx) error {
		var post nullID
		const query = `SELECT channel_message_id FROM bot_inbox
			WHERE source_chat = $1 AND source_message = $2 AND random_id IS NULL`
		if err := t.row(query, chat, message).Scan(&post); err != nil {
			return mapNoRows(err, noFile)
		}
		f, err := scanFile(t.row(selectFileAsOwner+`WHERE f.id IN (SELECT file_id`+fromPost+`)`, post))
		if err == nil && f.User != user {
			err = sql.ErrNoRows
		}
		if err != nil {
			return mapNoRows(err, noFile)
		}
		u = teleplay.Upload{File: f, Thumb: f.ThumbETag != "", Chat: chat, Source: message, Again: true}
		if i := slices.IndexFunc(f.Segments, func(s teleplay.Segment) bool { return s.Message == int32(post) }); i >= 0 {
			piece := teleplay.File{User: user, Folder: f.Folder, Name: fmt.Sprintf("%s.%03d", f.Name, i+1), Kind: teleplay.Document}
			u.File, u.Document, u.Thumb = piece.WithSegments(f.Segments[i:i+1]), f.Segments[i].Document, false
			return nil
		}
		return t.row(`SELECT document_id, dc FROM files WHERE id = $1`, f.ID).Scan(&u.Document, &u.DC)
	})
	return u, err
}

// addSecondReply is for a file that the user already had and now stores a second time (see
// DuplicateUpload). It stores the bot's reply about the new file. It returns false if the user has
// already stored the file of the same message a second time.
func (t *tx) addSecondReply(u teleplay.Upload, o storedReply) (bool, error) {
	n, err := t.exec(`UPDATE bot_inbox SET random_id = $3, channel_message_id = $4, owed = $5, received_at = $6
		WHERE source_chat = $1 AND source_message = $2 AND random_id IS NULL`,
		u.Chat, u.Source, u.Random, u.File.Message, asJSON[storedReply]{&o}, dbTime(t.now))
	if err != nil {
		return false, fmt.Errorf("store the bot's reply about a file that is now stored twice: %w", err)
	}
	return n > 0, nil
}
