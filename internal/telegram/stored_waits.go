package telegram

import (
	"bytes"
	"hash/crc32"
	"maps"
	"time"
)

// A long flood wait is a record of the key store with a number below floodDC, so older versions still open the file.
// Its Value is the method, its Flood the end, and its Salt the start in Unix seconds.

const (
	// minStoredWait keeps the frequent short waits off the disk.
	minStoredWait = time.Minute
	// All requests in flight get the same wait. Their ends differ by less than sameWait.
	sameWait = 5 * time.Second
)

// storeWait lets the next run of this node obey a long flood wait too.
func (b *botClient) storeWait(method string, wait time.Duration) {
	if wait <= minStoredWait {
		return
	}
	now := b.connector.Now()
	id := keyID{b.bot, -1 - int32(crc32.ChecksumIEEE([]byte(method))>>2)}
	record := Key{Salt: now.Unix(), Flood: now.Add(wait + time.Second)} // the file rounds times down
	copy(record.Value[:], method)
	err := b.connector.Keys.change(func(keys map[keyID]Key) bool {
		maps.DeleteFunc(keys, func(id keyID, k Key) bool { return id.dc < floodDC && !k.waitsAt(now) })
		before := keys[id]
		keys[id] = record
		return record.Flood.Sub(before.Flood) > sameWait
	})
	if err != nil {
		b.connector.Log.Warn("storing a flood wait failed, so a restart forgets it", "bot", b.bot, "err", err)
	}
}

// waitsAt is false for a wait that begins in the future, because the clock has been set back since.
func (k Key) waitsAt(now time.Time) bool { return k.Salt <= now.Unix() && now.Before(k.Flood) }

// resumeWaits takes the stored waits, before the bot is used.
func (b *botClient) resumeWaits() {
	s, now := b.connector.Keys, b.connector.Now()
	s.mu.Lock()
	keys := s.keys // a change replaces the map
	s.mu.Unlock()
	for id, k := range keys {
		if id.bot != b.bot || id.dc >= floodDC || !k.waitsAt(now) {
			continue
		}
		switch m := (botMethod{b.bot, string(bytes.TrimRight(k.Value[:], "\x00"))}); {
		case m.method == methodGetFile:
			b.pausedUntil[methodGetFile] = k.Flood
		case s.waits.end(m).IsZero():
			s.waits.extend(m, k.Flood)
		}
	}
}
