package apps_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"image/jpeg"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/fasthttp/websocket"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// jellyfinApp makes the calls of one of Jellyfin's apps. Each status that the test does not name is a failure.
type jellyfinApp struct {
	*proctest.Fixture
	base, name      string
	header          func(name, value string) string // writes a field of the header Authorization
	deviceID        string
	appToken, owner string // owner is the id of the user
}

func quotedHeader(name, value string) string  { return name + `="` + value + `"` }
func encodedHeader(name, value string) string { return quotedHeader(name, url.QueryEscape(value)) }
func bareHeader(name, value string) string    { return name + "=" + value }

func newJellyfinApp(f *proctest.Fixture, node, name string, header func(name, value string) string) *jellyfinApp {
	return &jellyfinApp{Fixture: f, base: node + "/jellyfin", name: name, header: header, deviceID: strings.ReplaceAll(name, " ", "_") + "_1"}
}

func (a *jellyfinApp) authorization() string {
	fields := []string{a.header("Client", a.name), a.header("Device", "Box of "+a.name), a.header("DeviceId", a.deviceID), a.header("Version", "1.0")}
	if a.appToken != "" {
		fields = append(fields, a.header("Token", a.appToken))
	}
	return "MediaBrowser " + strings.Join(fields, ", ")
}

// player returns the part of the app that loads pictures and films. It sends no header.
func (a *jellyfinApp) player() *jellyfinApp { return &jellyfinApp{Fixture: a.Fixture, base: a.base} }

// send makes a request such as "POST /Items"; the default method is GET. It asks again while a node is busy.
func (a *jellyfinApp) send(request, body string) (res *http.Response, content []byte) {
	a.T.Helper()
	method, path := splitRequest(request)
	wait.Until(a.T, request+" is answered", func() bool {
		ctx, cancel := context.WithTimeout(a.T.Context(), wait.Limit)
		defer cancel()
		req, err := http.NewRequestWithContext(ctx, method, a.base+path, strings.NewReader(body))
		if err != nil {
			a.T.Fatal(err)
		}
		if a.header != nil {
			req.Header.Set("Authorization", a.authorization())
		}
		if body != "" {
			req.Header.Set("Content-Type", "application/json")
		}
		if res, err = http.DefaultTransport.RoundTrip(req); err == nil {
			defer res.Body.Close()
			content, err = io.ReadAll(res.Body)
		}
		if err != nil || res.StatusCode > 501 || res.StatusCode == http.StatusTooManyRequests {
			a.T.Logf("%s: %v %.200s", request, err, content)
			return false
		}
		return true
	})
	return res, content
}

func splitRequest(request string) (method, path string) {
	if request[0] == '/' {
		return http.MethodGet, request
	}
	method, path, _ = strings.Cut(request, " ")
	return method, path
}

// ask makes a request that must succeed, and decodes the response into out unless it is nil.
func (a *jellyfinApp) ask(request, body string, out any) []byte {
	a.T.Helper()
	res, content := a.send(request, body)
	if res.StatusCode/100 != 2 {
		a.T.Fatalf("%s: status %d: %s", request, res.StatusCode, content)
	}
	if out != nil {
		if err := json.Unmarshal(content, out); err != nil {
			a.T.Fatalf("%s: %v: %s", request, err, content)
		}
	}
	return content
}

func (a *jellyfinApp) askAll(requests ...string) {
	a.T.Helper()
	for _, request := range requests {
		a.ask(request, "", nil)
	}
}

// wantMissing asks for something that the app expects to be missing on many servers.
func (a *jellyfinApp) wantMissing(request string) {
	a.T.Helper()
	if res, _ := a.send(request, ""); res.StatusCode != http.StatusNotFound {
		a.T.Errorf("%s: status %d, want 404", request, res.StatusCode)
	}
}

// jellyfinItem has the fields of an item that the apps need on their way to an episode.
type jellyfinItem struct {
	ID, Name, Type, MediaType, CollectionType, Overview string
	SeriesID, SeasonID, DisplayPreferencesID            string
	IndexNumber, IndexNumberEnd, ParentIndexNumber      int
	RunTimeTicks                                        int64
	ImageTags                                           map[string]string
	BackdropImageTags                                   []string
	UserData                                            *struct{ PlaybackPositionTicks int64 }
	MediaSources                                        []jellyfinSource
}

type jellyfinSource struct {
	ID, Container, Protocol, TranscodingURL                       string
	SupportsDirectPlay, SupportsDirectStream, SupportsTranscoding bool
	MediaStreams                                                  []jellyfinStream
}

type jellyfinStream struct {
	Index                                    int
	Type, Codec, DeliveryMethod, DeliveryURL string
	IsExternal, IsTextSubtitleStream         bool
}

type jellyfinPlayback struct {
	PlaySessionID string
	MediaSources  []jellyfinSource
}

func (a *jellyfinApp) item(request string) (it jellyfinItem) {
	a.T.Helper()
	a.ask(request, "", &it)
	return it
}

func (a *jellyfinApp) list(request string) []jellyfinItem {
	a.T.Helper()
	var page struct{ Items []jellyfinItem }
	if body := a.ask(request, "", &page); page.Items == nil {
		a.T.Fatalf("%s has no Items: %s", request, body)
	}
	return page.Items
}

// want checks a list by the types, names and numbers of its items, such as "Series Coast", "Season 1" or "S1E2".
func (a *jellyfinApp) want(request string, want ...string) []jellyfinItem {
	a.T.Helper()
	items := a.list(request)
	var got []string
	for _, it := range items {
		got = append(got, it.label())
	}
	if !slices.Equal(got, want) {
		a.T.Fatalf("%s lists %q, want %q", request, got, want)
	}
	return items
}

func (it jellyfinItem) label() string {
	switch it.Type {
	case "Season":
		return fmt.Sprint("Season ", it.IndexNumber)
	case "Episode":
		return fmt.Sprintf("S%dE%d", it.ParentIndexNumber, it.IndexNumber)
	}
	return it.Type + " " + it.Name
}

// view returns the view with a CollectionType.
func (a *jellyfinApp) view(views []jellyfinItem, kind string) jellyfinItem {
	a.T.Helper()
	i := slices.IndexFunc(views, func(it jellyfinItem) bool { return it.CollectionType == kind })
	if i < 0 {
		a.T.Fatalf("no view is for %s: %+v", kind, views)
	}
	return views[i]
}

// checkServer checks what the apps ask before they offer a login.
func (a *jellyfinApp) checkServer(request string) {
	a.T.Helper()
	var info struct {
		ID, ServerName, ProductName, Version string
		StartupWizardCompleted               bool
	}
	if body := a.ask(request, "", &info); info.ID == "" || info.ServerName == "" ||
		info.ProductName != "Jellyfin Server" || info.Version < "10.11" || !info.StartupWizardCompleted {
		a.T.Fatalf("the apps refuse this server: %s", body)
	}
}

// quickConnect logs in, and returns the three responses. Android TV and Roku then change their DeviceId.
func (a *jellyfinApp) quickConnect() (begun, approved, login []byte) {
	a.T.Helper()
	var state struct {
		Secret, Code  string
		Authenticated bool
	}
	begun = a.ask("POST /QuickConnect/Initiate", "", &state)
	poll := "/QuickConnect/Connect?secret=" + state.Secret
	if a.ask(poll, "", &state); state.Authenticated {
		a.T.Fatal("the code is approved before the user has seen it")
	}
	confirmCode(a.Fixture, state.Code, a.name)
	wait.Until(a.T, "the code is approved", func() bool {
		state.Secret = "" // Swiftfin logs in with the secret of this response
		approved = a.ask(poll, "", &state)
		return state.Authenticated
	})
	var result struct {
		AccessToken string
		User        struct {
			ID, Name string
			Policy   struct{ EnableMediaPlayback bool }
		}
	}
	login = a.ask("POST /Users/AuthenticateWithQuickConnect", fmt.Sprintf(`{"secret": %q}`, state.Secret), &result)
	if result.User.Name == "" || !result.User.Policy.EnableMediaPlayback {
		a.T.Fatalf("the apps cannot play after this login: %s", login)
	}
	a.appToken, a.owner, a.deviceID = result.AccessToken, result.User.ID, a.deviceID+result.User.ID
	return begun, approved, login
}

// keepAlive opens the socket, and returns the server's first message and its reply to KeepAlive.
func (a *jellyfinApp) keepAlive() (first, reply []byte) {
	a.T.Helper()
	socket, _, err := new(websocket.Dialer).DialContext(a.T.Context(),
		"ws"+strings.TrimPrefix(a.base, "http")+"/socket", http.Header{"Authorization": {a.authorization()}})
	if err != nil {
		a.T.Fatalf("/socket: %v", err)
	}
	defer socket.Close()
	ctx, cancel := context.WithTimeout(a.T.Context(), wait.Limit)
	defer cancel()
	context.AfterFunc(ctx, func() { socket.Close() })
	read := func(kind string) []byte {
		var message struct{ MessageType string }
		_, b, err := socket.ReadMessage()
		if err != nil || json.Unmarshal(b, &message) != nil || message.MessageType != kind {
			a.T.Fatalf("/socket sends %q, want %s; error %v", b, kind, err)
		}
		return b
	}
	first = read("ForceKeepAlive")
	if err := socket.WriteJSON(map[string]string{"MessageType": "KeepAlive"}); err != nil {
		a.T.Fatal(err)
	}
	return first, read("KeepAlive")
}

// showPicture loads a picture without a token.
func (a *jellyfinApp) showPicture(request string) {
	a.T.Helper()
	if _, err := jpeg.DecodeConfig(bytes.NewReader(a.player().ask(request, "", nil))); err != nil {
		a.T.Errorf("%s is no picture: %v", request, err)
	}
}

// playbackInfo asks how to play an item, and checks what all apps assume about the response.
func (a *jellyfinApp) playbackInfo(request, body string, it jellyfinItem, direct bool) (jellyfinSource, string) {
	a.T.Helper()
	var info jellyfinPlayback
	response := a.ask(request, body, &info)
	if len(info.MediaSources) != 1 || info.PlaySessionID == "" {
		a.T.Fatalf("%s: %s", request, response)
	}
	s := info.MediaSources[0]
	offersWantedWay := s.SupportsDirectPlay == direct && s.SupportsDirectStream == direct && (s.TranscodingURL == "") == direct &&
		(direct || s.SupportsTranscoding)
	if s.ID != it.ID || s.Protocol != "File" || !offersWantedWay {
		a.T.Fatalf("%s should play directly: %t, but the response is %s", it.label(), direct, response)
	}
	return s, info.PlaySessionID
}

// wantTracks checks the types of the tracks, and that the apps can find a track by its position.
func (a *jellyfinApp) wantTracks(s jellyfinSource, want string) {
	a.T.Helper()
	var got []string
	for i, track := range s.MediaStreams {
		if track.Index != i || track.Codec == "" || (track.Type == "Subtitle" && !track.IsTextSubtitleStream) {
			a.T.Errorf("track %d is %+v", i, track)
		}
		got = append(got, strings.TrimSpace(track.Type+" "+track.DeliveryMethod))
	}
	if strings.Join(got, ", ") != want {
		a.T.Fatalf("the tracks are %q, want %s", got, want)
	}
}

func (a *jellyfinApp) wantSubtitles(request string, texts ...string) {
	a.T.Helper()
	proctest.WantText(a.T, string(a.player().ask(request, "", nil)), texts...)
}

// playDirectly loads a film, which must have the codecs.
func (a *jellyfinApp) playDirectly(request, codecs string) {
	a.T.Helper()
	a.wantCodecs(a.ask(request, "", nil), codecs)
}

// playConverted loads a playlist and the two fragments from a minute on, and returns the fragments.
func (a *jellyfinApp) playConverted(request string) (fragments []byte) {
	a.T.Helper()
	playlist := string(a.ask(request, "", nil))
	resolve := func(uri string) string {
		base, _ := url.Parse(a.base + request)
		to, err := base.Parse(uri)
		if err != nil || !strings.HasPrefix(to.String(), a.base+"/") {
			a.T.Fatalf("%q is not at the address that the app has: %v\n%s", uri, err, playlist)
		}
		return strings.TrimPrefix(to.String(), a.base)
	}
	uris := slices.DeleteFunc(strings.Split(playlist, "\n"), func(line string) bool { return line == "" || line[0] == '#' })
	if strings.Contains(playlist, "#EXT-X-STREAM-INF") {
		return a.playConverted(resolve(uris[0]))
	}
	if !strings.Contains(playlist, "#EXT-X-ENDLIST") || len(uris) < 20 {
		a.T.Fatalf("the playlist is not that of the whole film:\n%s", playlist)
	}
	uris = uris[len(uris)/10:][:2]
	if _, rest, ok := strings.Cut(playlist, `#EXT-X-MAP:URI="`); ok {
		init, _, _ := strings.Cut(rest, `"`)
		uris = slices.Insert(uris, 0, init)
	}
	for _, uri := range uris {
		fragments = append(fragments, a.ask(resolve(uri), "", nil)...)
	}
	return fragments
}

// wantCodecs decodes the beginning of a film, and compares its container and the codecs that give frames.
func (a *jellyfinApp) wantCodecs(film []byte, want string) {
	a.T.Helper()
	var probe struct {
		Format struct {
			Name string `json:"format_name"`
		}
		Streams []struct {
			Codec  string `json:"codec_name"`
			Frames string `json:"nb_read_frames"`
		}
	}
	out := runClient(a.T, "", string(film), "ffprobe",
		strings.Fields("-v error -read_intervals %+#200 -count_frames -show_entries format=format_name:stream=codec_name,nb_read_frames -of json -")...)
	if err := json.Unmarshal(out, &probe); err != nil {
		a.T.Fatal(err)
	}
	got, _, _ := strings.Cut(probe.Format.Name, ",")
	for _, s := range probe.Streams {
		if s.Frames != "" && s.Frames != "0" && s.Codec != "subrip" {
			got += " " + s.Codec
		}
	}
	if got != want {
		a.T.Errorf("the film is %q, want %q: %s", got, want, out)
	}
}

// watch reports that the app plays an item and stops at a second. The item must then be offered for resuming.
func (a *jellyfinApp) watch(it jellyfinItem, fields string, second int64, resumeList string) {
	a.T.Helper()
	for _, report := range []struct {
		path   string
		second int64
	}{{"", 0}, {"/Progress", second - 5}, {"/Stopped", second}} {
		a.ask("POST /Sessions/Playing"+report.path, fmt.Sprintf(`{%s, "PositionTicks": %d}`, fields, report.second*ticksPerSecond), nil)
	}
	list := a.list(resumeList)
	if !slices.ContainsFunc(list, func(other jellyfinItem) bool {
		return other.ID == it.ID && other.UserData.PlaybackPositionTicks == second*ticksPerSecond
	}) {
		a.T.Errorf("%s does not offer %s at second %d: %+v", resumeList, it.label(), second, list)
	}
}
