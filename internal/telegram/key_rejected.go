package telegram

import (
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// deleteDeadKey deletes an auth key that the bot can no longer use. If that is because the key was
// used from two places at once, deleteDeadKey logs an error, but only once for each key.
func (b *botClient) deleteDeadKey(dc int, key [256]byte, err error) error {
	duplicated := errpolicy.KindOf(err) == errpolicy.KindKeyDuplicated
	dead, storeErr := b.connector.Keys.deleteDead(b.bot, dc, key, duplicated, b.connector.LoginBackoff)
	if dead && duplicated {
		b.connector.Log.Error("Telegram rejected an auth key that was used from two places at once", "bot", b.bot, "dc", dc, "err", err.Error(),
			"hint", "stop all other processes that use this DATA_DIR or a copy of it")
	}
	return storeErr
}

// deleteDead deletes a dead auth key like Delete and counts it. For the duration wait, no new key
// may replace it. dead is false if the key was deleted before or cannot be deleted. duplicated
// means that the key was used from two places.
func (s *KeyStore) deleteDead(bot int64, dc int, value [256]byte, duplicated bool, wait time.Duration) (dead bool, err error) {
	id := keyID{bot, int32(dc)}
	err = s.change(func(keys map[keyID]Key) bool {
		if k, ok := keys[id]; !ok || k.Value != value {
			return false
		}
		delete(keys, id)
		if until := time.Now().Add(wait); until.After(s.noNewKeyBefore[id]) {
			s.noNewKeyBefore[id] = until
		}
		dead = true
		return true
	})
	if !dead || err != nil {
		return false, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stats.Dead++
	if duplicated {
		s.stats.Duplicated++
		s.duplicated[bot] = true
	}
	return true, nil
}

// hadDuplicatedKey reports whether Telegram has refused an auth key of the bot since the key store was
// opened, because the key was used from two places at once.
func (s *KeyStore) hadDuplicatedKey(bot int64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.duplicated[bot]
}
