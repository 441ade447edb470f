package fake

import "time"

// settings are the rules of the fake Telegram that a test can read and change by GET and PATCH
// /settings.
type settings struct {
	ReferenceTTL jsonDuration `json:"reference_ttl"`
	// RandomIDDuplicate says what happens if a bot sends a random_id again: the call fails (error), or succeeds
	// and returns the message that was sent first (repeat).
	RandomIDDuplicate string       `json:"random_id_duplicate"`
	AckAfter          jsonDuration `json:"ack_after"`
	DifferenceSlice   int          `json:"difference_slice"`
	DifferenceTooLong bool         `json:"difference_too_long"`
	ChannelReach      int          `json:"channel_reach,omitempty"`       // how many events getChannelDifference reaches back; 0 = channelReach
	SkipOldPosts      bool         `json:"skip_old_posts"`                // a bot that deletes channel posts older than 48 hours gets no error, but these posts stay
	WithholdUpdates   bool         `json:"withhold_updates"`              // the server pushes no updates to bots, which can still ask for missed messages by getDifference
	APIHash           string       `json:"api_hash,omitempty"`            // the only API hash that the server accepts; "" = it accepts each one
	AnnounceDeletes   bool         `json:"announce_deletes,omitempty"`    // bots get an update for each deletion in the channel; false = only for some
	ConvertGIFs       bool         `json:"convert_gifs,omitempty"`        // an uploaded GIF becomes an MP4 also with the flag force_file
	SendTime          jsonDuration `json:"send_time,omitempty"`           // how long a call that sends a file runs before its message exists
	TmpSessions       int          `json:"tmp_sessions,omitempty"`        // how many main sessions an auth key may have; 0 = clients are not told, which means 1
	RefuseLinks       bool         `json:"refuse_links,omitempty"`        // each button with an address gets BUTTON_URL_INVALID
	RepeatMessages    bool         `json:"repeat_messages,omitempty"`     // small messages come a second time, with the same msg_id, in the next container
	LimitMainSessions bool         `json:"limit_main_sessions,omitempty"` // an auth key with more main sessions ends with AUTH_KEY_DUPLICATED
}

func defaultSettings() settings {
	return settings{
		ReferenceTTL:      jsonDuration(time.Hour),
		RandomIDDuplicate: "repeat",
		AckAfter:          jsonDuration(300 * time.Millisecond),
		DifferenceSlice:   100,
	}
}

func (s settings) check() error {
	switch {
	case s.ReferenceTTL <= 0 || s.AckAfter <= 0:
		return invalid("the settings reference_ttl and ack_after must be positive durations")
	case s.RandomIDDuplicate != "error" && s.RandomIDDuplicate != "repeat":
		return invalid("the setting random_id_duplicate must be error or repeat, not %q", s.RandomIDDuplicate)
	case s.SendTime < 0 || s.TmpSessions < 0:
		return invalid("the settings send_time and tmp_sessions must not be negative")
	case s.ChannelReach < 0:
		return invalid("the setting channel_reach must not be negative")
	case s.DifferenceSlice < 1:
		return invalid("the setting difference_slice must be at least 1")
	}
	return nil
}

func (w *world) settings() settings { return w.db.settings.rows[""] }

func (w *world) currentSettings() settings {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.settings()
}

// changeSettings changes the settings by a JSON object, in which null stands for the value from the
// server's start.
func (w *world) changeSettings(patch []byte) (settings, error) {
	var s settings
	err := w.change(func() (err error) {
		if s, err = merge(w.settings(), w.initialSettings, patch); err != nil {
			return err
		}
		if err := s.check(); err != nil {
			return err
		}
		w.db.settings.put("", s)
		return nil
	})
	return s, err
}
