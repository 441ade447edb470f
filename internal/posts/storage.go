package posts

import "slices"

// Storage says which channels have been a library's storage channel. All ids begin with −100.
type Storage struct {
	// First stays the library's identity: it is in the recovery key, in ETags and in the name of the cache's folder.
	First int64   `json:"first"`
	Later []int64 `json:"later,omitempty"` // the channels to which the library has moved, in this order
}

// Current returns the channel in which the bot posts.
func (s Storage) Current() int64 {
	if len(s.Later) == 0 {
		return s.First
	}
	return s.Later[len(s.Later)-1]
}

// Has reports whether a channel is or was the storage channel.
func (s Storage) Has(channel int64) bool {
	return channel == s.First || slices.Contains(s.Later, channel)
}

// Locate returns where the post with this number and address is. The result is never zero.
func (s Storage) Locate(number int32, a Address) Address {
	if a.IsZero() {
		return Address{Channel: s.First, Message: number}
	}
	return a
}

// NotInStorage is the problem of a bot that Telegram refuses in the storage channel.
const NotInStorage = "is not in the storage channel"
