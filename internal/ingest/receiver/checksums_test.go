package receiver_test

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestDamagedPartNeverReachesTelegram(t *testing.T) {
	withReceiver(t, 2, func(f *fixture) {
		u := f.begin(3*part + 5)
		piece, damaged := u.piece(part, 3*part+5), slices.Clone(u.data[part:])
		for p := range slices.Chunk(u.data[part:], part) {
			piece.Checksums = append(piece.Checksums, fingerprint.SumOf(p).Checksum())
		}
		damaged[part+7] ^= 1
		piece.Body = bytes.NewReader(damaged)
		_, err := u.Put(u.Context(), u.user, u.id, piece)
		if want := []teleplay.Range{{Length: part}, {Start: 2 * part, Length: part}}; !errors.Is(err, receiver.ErrDamaged) ||
			!slices.Equal(u.status().Missing, want) || f.tg.sent != 2 {
			t.Fatalf("got %v; Telegram has got %d parts, and lacks %v", err, f.tg.sent, u.status().Missing)
		}
		piece.Offset, piece.Length = 0, part
		if _, err := u.Put(u.Context(), u.user, u.id, piece); !errors.Is(err, receiver.ErrDamaged) {
			t.Errorf("a piece with too many checksums gives %v", err)
		}
		u.complete()
	})
}

func TestUploadThatBeginsAgainTellsWhatItHas(t *testing.T) {
	withReceiver(t, 2, func(f *fixture) {
		wanted := teleplay.ResumableUpload{User: f.user, Name: "Alien.mkv", Size: 4*part + 5, SegmentSize: 2 * part, Fingerprint: "x"}
		begin := func() receiver.Status {
			stored, err := f.db.AddUpload(f.Context(), wanted)
			f.must(err)
			return f.Status(stored)
		}
		u := upload{f, begin().ID, randomBytes()[:wanted.Size]}
		u.succeeds(u.put(0, 3*part))
		u.succeeds(u.put(4*part, wanted.Size))
		u.succeeds(u.Finish(u.Context(), u.user, u.id))
		f.crash()
		if got, want := begin().ReceivedHash, hashOf(slices.Concat(u.data[:3*part], u.data[4*part:])); got != want {
			t.Errorf("got the hash %q, want %q", got, want)
		}
		if s := u.succeeds(u.put(3*part, 4*part)); s.Original.Hash != hashOf(u.data) {
			t.Errorf("the last piece returns the hash %q", s.Original.Hash)
		}
	})
}
