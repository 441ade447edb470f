package playback

// Settings say what players do by themselves for a person or a profile.
type Settings struct {
	Autoplay   bool // the next episode starts after a countdown; songs and books always continue
	SkipIntros bool
}

// DefaultSettings returns the settings of an adult who has changed none.
func DefaultSettings() Settings { return Settings{Autoplay: true} }

// SettingsChange has new values for Settings. A field that is nil does not change.
type SettingsChange struct{ Autoplay, SkipIntros *bool }
