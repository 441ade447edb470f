package jellyfin

import (
	"cmp"
	"context"
	"encoding/json"
	"regexp"
	"strings"
	"unicode/utf8"
)

// displayPreferences are the settings of one app, for the whole app or for one item. Only the app reads them.
type displayPreferences struct {
	ID                                                           string `json:"Id,omitempty"`
	Client                                                       string
	ViewType, IndexBy                                            string `json:",omitempty"`
	SortBy, SortOrder, ScrollDirection                           string
	RememberIndexing, RememberSorting, ShowBackdrop, ShowSidebar bool
	PrimaryImageHeight, PrimaryImageWidth                        int32
	CustomPrefs                                                  map[string]any
}

func defaultPreferences() displayPreferences {
	return displayPreferences{
		SortBy: "SortName", SortOrder: "Ascending", ScrollDirection: "Horizontal", ShowBackdrop: true, PrimaryImageHeight: 250, PrimaryImageWidth: 250,
	}
}

// preferencesKey returns where the preferences of a request are stored. It is the same for all devices.
func (q *request) preferencesKey() (kind, name string) {
	var client string
	if clients := q.values["client"]; len(clients) > 0 {
		client = clients[len(clients)-1] // that of the query, which comes after that of the body
	}
	if it, ok := q.reader.keys.ParseItemID(q.Param("name")); ok {
		return settingsOfItem, publicID(client, uint8(it.Kind), it.Object, it.Part)
	}
	return settingsOfApp, publicID(client, strings.ToLower(q.Param("name")))
}

func getPreferences(ctx context.Context, q *request) (any, error) {
	p := defaultPreferences()
	kind, name := q.preferencesKey()
	err := q.Library().ReadAppSetting(ctx, q.Viewer, kind, name, &p)
	p.ID, p.Client, p.CustomPrefs = q.Param("name"), q.text("client"), q.reader.preferencesFor(q.Viewer.Device, p.CustomPrefs)
	return p, err
}

// savePreferences replaces the preferences. It refuses values that another device's app could not decode.
func savePreferences(ctx context.Context, q *request) (any, error) {
	p := defaultPreferences()
	switch err := q.decodeBody(&p); {
	case err != nil:
		return nil, err
	case p.SortOrder != "Ascending" && p.SortOrder != "Descending":
		return nil, badRequest("SortOrder must be Ascending or Descending.")
	case p.ScrollDirection != "Horizontal" && p.ScrollDirection != "Vertical":
		return nil, badRequest("ScrollDirection must be Horizontal or Vertical.")
	}
	p.ID, p.Client, p.CustomPrefs = "", "", q.reader.preferencesFor(0, p.CustomPrefs)
	kind, name := q.preferencesKey()
	return nil, q.Library().SaveAppSetting(ctx, q.Viewer, kind, name, p)
}

var idInText = regexp.MustCompile(`[0-9a-f]{32}`)

// preferencesFor returns custom preferences as texts, with a device's ids for the items that they name. They are
// stored with the ids of device 0, which open nothing.
func (r reader) preferencesFor(device int32, custom map[string]any) map[string]any {
	translate := func(id string) string {
		if it, ok := r.keys.ParseItemID(id); ok {
			return r.keys.ItemID(device, it)
		}
		return id
	}
	out := map[string]any{}
	for name, value := range custom {
		if value == nil {
			continue
		}
		text, isText := value.(string)
		if !isText {
			encoded, _ := json.Marshal(value) // it was decoded from JSON
			text = string(encoded)
		}
		out[idInText.ReplaceAllStringFunc(name, translate)] = idInText.ReplaceAllStringFunc(text, translate)
	}
	return out
}

// maxCustomName is the length of a device's name, in characters.
const maxCustomName = 200

// namedDevice returns the device in the query, or else the one that asks. The field Id of a body is something else.
func (q *request) namedDevice() string {
	return cmp.Or(string(q.QueryArgs().Peek("id")), string(q.QueryArgs().Peek("Id")), authorizationOf(q.Call).deviceID)
}

func getDeviceOptions(ctx context.Context, q *request) (any, error) {
	var name *string
	err := q.Library().ReadAppSetting(ctx, q.Viewer, settingsOfDevice, publicID(q.namedDevice()), &name)
	return object{"Id": 0, "DeviceId": q.namedDevice(), "CustomName": name}, err
}

// saveDeviceOptions stores a name only for the profile's apps. The list of logins keeps the name that the person has
// approved, so that an app cannot pass for another device later.
func saveDeviceOptions(ctx context.Context, q *request) (any, error) {
	name := q.text("customname")
	if utf8.RuneCountInString(name) > maxCustomName {
		return nil, badRequest("CustomName may have at most %d characters.", maxCustomName)
	}
	return nil, q.Library().SaveAppSetting(ctx, q.Viewer, settingsOfDevice, publicID(q.namedDevice()), name)
}
