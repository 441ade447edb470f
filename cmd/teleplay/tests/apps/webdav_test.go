package apps_test

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"html"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

const awkwardName = "Amélie #1 50% a+b & c;d?"

// addWatchPassword returns a new app password with the scope watch.
func addWatchPassword(f *proctest.Fixture) string {
	f.T.Helper()
	var out struct{ Password string }
	if err := f.API(f.T.Context(), http.MethodPost, "/api/auth/app-passwords",
		map[string]any{"name": "WebDAV", "scope": "watch", "short": true}, &out); err != nil {
		f.T.Fatal(err)
	}
	return out.Password
}

// addNamedFolder adds a folder to the library, and returns its id. parent 0 is the root folder.
func addNamedFolder(f *proctest.Fixture, name string, parent int32) int32 {
	f.T.Helper()
	in, out := map[string]any{"name": name}, struct{ ID int32 }{}
	if parent != 0 {
		in["parent_id"] = parent
	}
	if err := f.API(f.T.Context(), http.MethodPost, "/api/folders", in, &out); err != nil {
		f.T.Fatal(err)
	}
	return out.ID
}

// addNamedFile sends a file to the bot, gives it a name and a folder, and returns its id. source is that of the fake Telegram.
func addNamedFile(f *proctest.Fixture, name string, folder int32, source map[string]any) string {
	f.T.Helper()
	id, err := f.SendFile(f.T.Context(), map[string]any{
		"media": map[string]any{"kind": "document", "file_name": "new" + filepath.Ext(name), "mime_type": "application/octet-stream", "source": source},
	})
	if err == nil {
		err = f.API(f.T.Context(), http.MethodPatch, "/api/files/"+id, map[string]any{"file_name": name, "folder_id": folder}, nil)
	}
	if err != nil {
		f.T.Fatal(err)
	}
	return id
}

// rcloneConfig makes the remote "teleplay" as docs/DEVICES.md says, and returns the argument that names its file.
func rcloneConfig(t *testing.T, server, password string) string {
	config := "--config=" + filepath.Join(t.TempDir(), "rclone.conf")
	runProgram(t, "rclone", config, "config", "create", "teleplay", "webdav", "url="+server+"/dav/", "user=me", "pass="+password, "--obscure")
	return config
}

// startInBackground runs a program until the test ends.
func startInBackground(t *testing.T, cmd *exec.Cmd) {
	t.Helper()
	var output bytes.Buffer
	cmd.Stdout, cmd.Stderr, cmd.WaitDelay = &output, &output, time.Second
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		if _ = cmd.Wait(); t.Failed() {
			t.Logf("output of %s:\n%s", cmd.Path, &output)
		}
	})
}

// TestRcloneChecksWebDAV compares the library with a tree on the disk: at the leader, and at a follower behind each proxy.
// Then it copies the library as the manual says.
func TestRcloneChecksWebDAV(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	f := proctest.NewFixtureUnder(t, ":", proctest.ClusterSettings(seed), "--bots=1")
	follower, tree, files := f.JoinWithSecret(":", seed), t.TempDir(), uint32(0)
	// add adds a file to the library, and to the tree under the path that WebDAV must show. ID stands for its id.
	add := func(name string, folder int32, size int64, shown string) (id string) {
		files++
		id = addNamedFile(f, name, folder, map[string]any{"seed": files, "size": size})
		content, _ := io.ReadAll(&proctest.SyntheticReader{Seed: files, End: size})
		for _, p := range strings.Split(shown, "|") {
			p = filepath.Join(tree, strings.Replace(p, "ID", id, 1))
			_ = os.MkdirAll(filepath.Dir(p), 0o700)
			if err := os.WriteFile(p, content, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		return id
	}
	films := addNamedFolder(f, awkwardName, 0)
	dots := addNamedFolder(f, "..", films)
	add(awkwardName+".mp4", films, 2<<20+5, awkwardName+"/"+awkwardName+".mp4")
	add("e\u0301te\u0301 %41 %2F 映画 🎬 <a> \"b\" 'c' [d] {e}=f,g@h$~.txt",
		films, 10, awkwardName+"/e\u0301te\u0301 %41 %2F 映画 🎬 <a> \"b\" 'c' [d] {e}=f,g@h$~.txt")
	add(`AC/DC\live.pdf`, dots, 11, fmt.Sprintf("%s/__ [dir%d]/AC_DC_live [idID].pdf", awkwardName, dots))
	add(awkwardName, 0, 12, awkwardName+" [idID]")
	first, second := add("Été.mkv", 0, 13, "Été [idID].mkv"), add("e\u0301TE\u0301.mkv", 0, 14, "e\u0301TE\u0301 [idID].mkv")
	add("Été.en.srt", 0, 15, "Été.en.srt|Été [id"+first+"].en.srt|e\u0301TE\u0301 [id"+second+"].en.srt")

	password := addWatchPassword(f)
	servers := map[string]string{"the leader": f.URL, "a follower": follower, "a follower behind nginx": "http://" + ourProxies()[0].start(t, follower)}
	for name, server := range servers {
		log := filepath.Join(t.TempDir(), "log")
		report := runProgram(t, "rclone", rcloneConfig(t, server, password), "check", "--download",
			"--no-unicode-normalization", "--combined=-", "--log-file="+log, "teleplay:", tree)
		if equal := bytes.Count(append([]byte("\n"), report...), []byte("\n= ")); equal != 9 {
			t.Errorf("at %s, rclone found %d equal files, want 9:\n%s", name, equal, report)
		}
	}
	checkLeaving(f, tree, password)
}

// TestDLNARecipe runs the recipe of docs/DEVICES.md. It finds, lists and reads the library as a television does.
func TestDLNARecipe(t *testing.T) {
	needs.Program(t, "rclone")
	if !proctest.Isolated(t) {
		return
	}
	proctest.Shell(t,
		`ip link add lan type veth peer name far && ip link set far up && ip link set lan up && ip address add 10.77.0.1/24 dev lan && ip route add 239.0.0.0/8 dev lan`)
	f := proctest.NewFixture(t, "--bots=1")
	addNamedFile(f, awkwardName+".mp4", addNamedFolder(f, "Films", 0), map[string]any{"seed": 1, "size": 2 << 20})
	startInBackground(t, exec.Command("rclone", rcloneConfig(t, f.URL, addWatchPassword(f)), "serve", "dlna", "teleplay:", "--name", "TelePlay", "--read-only"))

	tv, err := net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(10, 77, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer tv.Close()
	var location [][]byte
	wait.Until(t, "the television finds the server", func() bool {
		_, _ = tv.WriteTo([]byte(
			"M-SEARCH * HTTP/1.1\r\nHOST: 239.255.255.250:1900\r\nMAN: \"ssdp:discover\"\r\nMX: 1\r\nST: urn:schemas-upnp-org:device:MediaServer:1\r\n\r\n"),
			&net.UDPAddr{IP: net.IPv4(239, 255, 255, 250), Port: 1900})
		_ = tv.SetReadDeadline(time.Now().Add(300 * time.Millisecond))
		answer := make([]byte, 2000)
		n, _ := tv.Read(answer)
		location = regexp.MustCompile(`(?i)location: (http://10\.77\.0\.1:\S+)`).FindSubmatch(answer[:n])
		return location != nil
	})
	server, err := url.Parse(string(location[1]))
	if err != nil {
		t.Fatal(err)
	}
	b := newProxyClient(t, server.Host)
	description := b.text(b.send("GET", server.Path, "", 200))
	if !strings.Contains(description, "<friendlyName>TelePlay<") {
		t.Errorf("the server describes itself as %s", description)
	}
	const service = "urn:schemas-upnp-org:service:ContentDirectory:1"
	browse := func(id string) (list dlnaList) {
		var answer struct {
			Result string `xml:"Body>BrowseResponse>Result"`
		}
		request := `<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body><u:Browse xmlns:u="` +
			service + `"><ObjectID>` + html.EscapeString(id) +
			`</ObjectID><BrowseFlag>BrowseDirectChildren</BrowseFlag></u:Browse></s:Body></s:Envelope>`
		text := b.text(b.send("POST", proctest.FindAll(t, `<controlURL>([^<]+)`, description, 1)[0], request, 200, "SOAPAction", `"`+service+`#Browse"`))
		if xml.Unmarshal([]byte(text), &answer) != nil || xml.Unmarshal([]byte(answer.Result), &list) != nil || len(list.Entries) != 1 {
			t.Fatalf("the folder %s must have one entry: %s", id, text)
		}
		return list
	}
	film := browse(browse("0").Entries[0].ID).Entries[0]
	address, err := url.Parse(film.URL)
	if err != nil || film.Title != awkwardName+".mp4" {
		t.Fatalf("the film is %+v: %v", film, err)
	}
	want, _ := io.ReadAll(&proctest.SyntheticReader{Seed: 1, At: 1_500_000, End: 1_600_000})
	if b.text(b.send("GET", address.RequestURI(), "", 206, "Range", "bytes=1500000-1599999")) != string(want) {
		t.Error("a range of the film has wrong bytes")
	}
}

type dlnaList struct {
	Entries []struct {
		ID    string `xml:"id,attr"`
		Title string `xml:"title"`
		URL   string `xml:"res"`
	} `xml:",any"`
}
