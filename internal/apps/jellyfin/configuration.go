package jellyfin

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The kinds of stored settings. Each has its own limit, so the settings of many folders do not displace the others.
const (
	settingsOfUser   = "jellyfin/user"
	settingsOfApp    = "jellyfin/app"
	settingsOfItem   = "jellyfin/item"
	settingsOfDevice = "jellyfin/device"
)

// configuration is Jellyfin's UserConfiguration. The languages, the subtitle mode and autoplay are the profile's own
// settings, which TelePlay's apps use too. The rest comes from a storedConfiguration.
type configuration struct {
	AudioLanguagePreference, SubtitleLanguagePreference, SubtitleMode  string
	EnableNextEpisodeAutoPlay, PlayDefaultAudioTrack                   bool
	OrderedViews, MyMediaExcludes, LatestItemsExcludes, GroupedFolders []string
	appOptions

	chosenDefaultTrack *bool // the stored DefaultTrack
}

// appOptions are stored as an app sends them.
type appOptions struct {
	RememberAudioSelections, RememberSubtitleSelections, HidePlayedInLatest bool
	DisplayMissingEpisodes, DisplayCollectionsView, EnableLocalPassword     bool
	CastReceiverID                                                          string `json:"CastReceiverId,omitempty"`
}

// storedConfiguration is stored as JSON, so the names of its fields must stay.
type storedConfiguration struct {
	appOptions
	// Views are stored by their numbers, because each device has other ids for them.
	Ordered, Hidden, NotInLatest, Grouped []int32
	// DefaultTrack is PlayDefaultAudioTrack; nil = on only without a language, because Roku then ignores the language.
	DefaultTrack *bool
	// NoSubtitles says that the app has chosen modeNone.
	NoSubtitles bool
}

// modeNone counts as OnlyForced, because TelePlay shows forced subtitles in each mode.
const modeNone = "None"

var subtitleModes = map[playback.SubtitleMode]string{
	playback.AsMarked: "Default", playback.OnlyForced: "OnlyForced", playback.ForeignSound: "Smart", playback.Always: "Always",
}

func parseSubtitleMode(name string) (playback.SubtitleMode, error) {
	if name == modeNone {
		return playback.OnlyForced, nil
	}
	for mode, known := range subtitleModes {
		if name == known {
			return mode, nil
		}
	}
	return "", badRequest("SubtitleMode must be Default, Smart, OnlyForced, Always or None.")
}

func (r reader) storedConfiguration(ctx context.Context) (storedConfiguration, error) {
	stored := storedConfiguration{appOptions: appOptions{RememberAudioSelections: true, RememberSubtitleSelections: true}}
	err := r.library.ReadAppSetting(ctx, r.viewer, settingsOfUser, "", &stored)
	return stored, err
}

// configuration also returns the profile's whole lists of languages.
func (r reader) configuration(ctx context.Context) (configuration, playback.Languages, error) {
	stored, errStored := r.storedConfiguration(ctx)
	settings, errSettings := r.library.PlaybackSettings(ctx, r.viewer)
	languages, errLanguages := r.library.Languages(ctx, r.viewer)
	c := configuration{
		AudioLanguagePreference:    firstLanguage(languages.Audio),
		SubtitleLanguagePreference: firstLanguage(languages.Subtitles),
		SubtitleMode:               subtitleModes[languages.Mode],
		EnableNextEpisodeAutoPlay:  settings.Autoplay,
		PlayDefaultAudioTrack:      *cmp.Or(stored.DefaultTrack, new(len(languages.Audio) == 0)),
		OrderedViews:               r.viewIDs(stored.Ordered),
		MyMediaExcludes:            r.viewIDs(stored.Hidden),
		LatestItemsExcludes:        r.viewIDs(stored.NotInLatest),
		GroupedFolders:             r.viewIDs(stored.Grouped),
		appOptions:                 stored.appOptions,
		chosenDefaultTrack:         stored.DefaultTrack,
	}
	if stored.NoSubtitles && languages.Mode == playback.OnlyForced {
		c.SubtitleMode = modeNone
	}
	return c, languages, cmp.Or(errStored, errSettings, errLanguages)
}

// saveConfiguration keeps the fields that the request lacks. It ignores a child's autoplay, which only an adult may
// switch: apps send all settings at once, and hang after a refusal.
func saveConfiguration(ctx context.Context, q *request) (any, error) {
	r := q.reader
	c, old, err := r.configuration(ctx)
	served := c
	if err = cmp.Or(err, q.decodeBody(&c)); err != nil {
		return nil, err
	}
	audio, errAudio := withFirstLanguage(old.Audio, c.AudioLanguagePreference)
	subtitles, errSubtitles := withFirstLanguage(old.Subtitles, c.SubtitleLanguagePreference)
	mode, errMode := parseSubtitleMode(c.SubtitleMode)
	if err := cmp.Or(errAudio, errSubtitles, errMode); err != nil {
		return nil, err
	}
	stored := storedConfiguration{
		appOptions:  c.appOptions,
		Ordered:     r.viewNumbers(c.OrderedViews),
		Hidden:      r.viewNumbers(c.MyMediaExcludes),
		NotInLatest: r.viewNumbers(c.LatestItemsExcludes),
		Grouped:     r.viewNumbers(c.GroupedFolders),
		NoSubtitles: c.SubtitleMode == modeNone,
	}
	// An app also sends the value that it was served, which is no choice and must not override a new language.
	stored.DefaultTrack = served.chosenDefaultTrack
	if c.PlayDefaultAudioTrack != served.PlayDefaultAudioTrack {
		stored.DefaultTrack = &c.PlayDefaultAudioTrack
	}
	err = r.library.SaveAppSetting(ctx, r.viewer, settingsOfUser, "", stored)
	if err == nil && (!slices.Equal(audio, old.Audio) || !slices.Equal(subtitles, old.Subtitles) || mode != old.Mode) {
		old.Audio, old.Subtitles, old.Mode = audio, subtitles, mode
		err = r.view.SetLanguages(ctx, old)
	}
	if err == nil && library.CanChangeAutoplay(r.viewer) {
		_, err = r.library.ChangePlaybackSettings(ctx, r.viewer, playback.SettingsChange{Autoplay: &c.EnableNextEpisodeAutoPlay})
	}
	return nil, err
}

// decodeBody sets the fields of a struct that the request's JSON has. Unlike parameters, it tells an empty text from a missing one.
func (q *request) decodeBody(fields any) error {
	body := bytes.TrimSpace(q.PostBody())
	if len(body) == 0 {
		return nil
	}
	err := json.Unmarshal(body, fields)
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok && wrong.Field != "" {
		return badRequest("The field %.60s has the wrong type.", wrong.Field)
	} else if err != nil {
		return badRequest("The request body must be a JSON object.")
	}
	return nil
}

func (r reader) viewIDs(numbers []int32) []string {
	return slicesx.Map(numbers, func(n int32) string { return r.id(access.Item{Kind: kindCollection, Object: n}) })
}

// viewNumbers leaves out the ids that name no view.
func (r reader) viewNumbers(ids []string) (numbers []int32) {
	for _, id := range ids {
		if it, err := r.parse(id); err == nil && it.Kind == kindCollection && !slices.Contains(numbers, it.Object) {
			numbers = append(numbers, it.Object)
		}
	}
	return numbers
}

// listChosenViews lists the views in the saved order, and then those that the order lacks.
func listChosenViews(ctx context.Context, q *request) (any, error) {
	withHidden := q.flag("includehidden", false)
	stored, errStored := q.reader.storedConfiguration(ctx)
	all, err := listCollections(ctx, q)
	if err = cmp.Or(err, errStored); err != nil {
		return nil, err
	}
	views, order, hidden := all.(page), q.reader.viewIDs(stored.Ordered), q.reader.viewIDs(stored.Hidden)
	shown := slices.DeleteFunc(views.Items, func(it item) bool { return !withHidden && slices.Contains(hidden, it.ID) })
	for _, it := range shown {
		order = append(order, it.ID)
	}
	slices.SortFunc(shown, func(a, b item) int { return slices.Index(order, a.ID) - slices.Index(order, b.ID) })
	views.Items, views.TotalRecordCount = shown, views.TotalRecordCount-len(views.Items)+len(shown)
	return views, nil
}

// listChosenLatest is listLatest with the setting HidePlayedInLatest, which does not apply to music.
func listChosenLatest(ctx context.Context, q *request) (any, error) {
	stored, err := q.reader.storedConfiguration(ctx)
	if err != nil {
		return nil, err
	}
	parent, _ := q.reader.keys.ParseItemID(q.text("parentid"))
	if stored.HidePlayedInLatest && !q.has("isplayed") && parent != collectionItem(teleplay.WorkAlbum) {
		q.add("isplayed", "false")
	}
	return listLatest(ctx, q)
}
