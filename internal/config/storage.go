package config

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/teleplay/teleplay/internal/atomicfile"
	"github.com/teleplay/teleplay/internal/posts"
)

// StorageFile is the file in the data directory with the library's storage channels. It is only a copy of what the
// catalog knows, so a node that cannot read it learns them again.
const StorageFile = "storage.json"

const channelSetting = "TELEGRAM_STORAGE_CHANNEL_ID"

// Storage returns the library's storage channels, as far as the data directory knows them now.
func (s *Settings) Storage() posts.Storage {
	storage, _ := s.SavedStorage()
	return storage
}

// SavedStorage is Storage. saved is false if the channel is only known from the setting, and so may not be the first one.
func (s *Settings) SavedStorage() (storage posts.Storage, saved bool) {
	b, err := os.ReadFile(filepath.Join(string(s.DataDir), StorageFile))
	readable := err == nil && json.Unmarshal(b, &storage) == nil && storage.First < 0
	channel := int64(s.Channel)
	if !readable || !storage.Has(channel) || (s.local != nil && storage.First != channel) { // a leader always sends the first channel
		return posts.Storage{First: channel}, false
	}
	return storage, true
}

// SaveStorage remembers the library's storage channels in the data directory. It does not change s: see UseFirstChannel.
func (s *Settings) SaveStorage(storage posts.Storage) error {
	if before, saved := s.SavedStorage(); saved && before.First == storage.First && slices.Equal(before.Later, storage.Later) {
		return nil
	}
	b, _ := json.Marshal(storage) // numbers cannot fail
	if err := atomicfile.Write(filepath.Join(string(s.DataDir), StorageFile), b); err != nil {
		return fmt.Errorf("remember the storage channel in DATA_DIR: %w", err)
	}
	return nil
}

// UseFirstChannel replaces a later storage channel in s with the first one, which is the library's identity. So the
// operator may write either. Parse calls it. No other goroutine may be using s or a copy of it.
func (s *Settings) UseFirstChannel() {
	if first := s.Storage().First; first != int64(s.Channel) {
		given := s.GivenChannel()
		s.ReplaceChannel(first)
		s.givenChannel = given
	}
}

// GivenChannel returns the channel as the operator has written it. If a new library has begun there, StorageFile is
// outdated, and s has the first channel of the former library.
func (s *Settings) GivenChannel() int64 { return cmp.Or(s.givenChannel, int64(s.Channel)) }

// ReplaceChannel changes s as if the operator had written this channel. No other goroutine may be using s or a copy of it.
func (s *Settings) ReplaceChannel(channel int64) {
	text := strconv.FormatInt(channel, 10)
	s.Channel, s.givenChannel = channelID(channel), 0
	s.Vars[channelSetting], s.ForFollowers[channelSetting] = text, text
}
