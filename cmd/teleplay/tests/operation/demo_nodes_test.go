package operation_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestDemoWithThreeNodes checks that the three nodes of a demo share a library and notice when one
// is killed. The demo must run as long as one node is left, and stop all its processes at the end.
func TestDemoWithThreeNodes(t *testing.T) {
	port := freeport.For(t)
	p := proctest.StartProcess(t, nil, "demo", "--json", "--library="+samplePath(t, "Pictures"), "--nodes=3",
		fmt.Sprintf("--listen=127.0.0.1:%d", port), fmt.Sprintf("--control=127.0.0.1:%d", freeport.For(t)))
	var r demo.Ready
	p.ReadLine(&r)
	if len(r.Nodes) != 3 || r.Nodes[2].URL != fmt.Sprintf("http://127.0.0.1:%d", port+2) {
		t.Fatalf("the demo must have three nodes on consecutive ports, but has %+v", r.Nodes)
	}
	text := r.String()
	for _, n := range r.Nodes {
		if !strings.Contains(text, fmt.Sprintf("%s  kill it: kill -9 %d", n.URL, n.PID)) {
			t.Errorf("the output does not say how to reach and how to kill %s:\n%s", n.Name, text)
		}
		node := r
		node.URL = n.URL
		if files := demoFiles(t, node); len(files) != 4 {
			t.Errorf("%s shows %d files, want the 4 sample photos", n.Name, len(files))
		}
	}
	_, at, _ := strings.Cut(text, " status ")
	at, _, _ = strings.Cut(at, "\n")
	statusHas := func(words string) func() bool {
		return func() bool {
			_, out, _ := proctest.RunCommand(t, nil, "status", at)
			return strings.Contains(out, words)
		}
	}
	wait.Until(t, "all nodes agree", statusHas("node-3: All 3 nodes agree about the cluster. node-1 leads."))
	for i, words := range []string{"2 of 3 nodes are connected. No node leads.", "1 of 3 nodes are connected."} {
		if err := syscall.Kill(r.Nodes[i].PID, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
		wait.Until(t, words, statusHas(words))
	}
	if err := httpcall.JSON(t.Context(), http.MethodGet, r.Nodes[2].URL+"/health", "", nil, nil); err != nil {
		t.Error(err)
	}
	if err := p.Cmd.Process.Signal(syscall.SIGINT); err != nil {
		t.Fatal(err)
	}
	if status := p.WaitExit(); status != 0 {
		t.Errorf("after ctrl-c the demo ended with exit code %d\n%s", status, p.Log())
	}
	for _, pid := range []int{r.Telegram.PID, r.Nodes[2].PID} {
		if syscall.Kill(pid, 0) == nil {
			t.Errorf("after the end of the demo its child process %d is still running", pid)
		}
	}
}

// TestDemoWithTwoNodesStartsAgain checks that a demo with two nodes starts again with the data of
// its first run.
func TestDemoWithTwoNodesStartsAgain(t *testing.T) {
	t.Parallel()
	data := t.TempDir()
	for range 2 {
		p := proctest.StartProcess(t, nil, "demo", "--json", "--library="+samplePath(t, "Pictures"), "--nodes=2", "--data="+data,
			fmt.Sprintf("--listen=127.0.0.1:%d", freeport.For(t)), fmt.Sprintf("--control=127.0.0.1:%d", freeport.For(t)))
		var r demo.Ready
		p.ReadLine(&r)
		r.URL = r.Nodes[1].URL
		if files := demoFiles(t, r); len(files) != 4 {
			t.Errorf("the second node shows %d files, want the 4 sample photos", len(files))
		}
		if err := p.Cmd.Process.Signal(syscall.SIGTERM); err != nil {
			t.Fatal(err)
		}
		if status := p.WaitExit(); status != 0 {
			t.Errorf("after SIGTERM the demo ended with exit code %d", status)
		}
		// the demo must replace auth keys that it cannot decrypt: an earlier version did not keep its secret
		if err := os.WriteFile(filepath.Join(data, "node-2", "telegram.keys"), []byte("encrypted with a lost secret"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// TestStreamContinuesAtAnotherNode kills a node in the middle of a film. The film's ticket has the
// URLs of all nodes. The other nodes must continue the film where it stopped, with the same ETag
// and the right bytes.
func TestStreamContinuesAtAnotherNode(t *testing.T) {
	t.Parallel()
	p := proctest.StartProcess(t, nil, "demo", "--json", "--library="+samplePath(t, "Films/Colony (2020)"), "--nodes=3",
		fmt.Sprintf("--listen=127.0.0.1:%d", freeport.For(t)), fmt.Sprintf("--control=127.0.0.1:%d", freeport.For(t)))
	var r demo.Ready
	p.ReadLine(&r)
	entry := r.Nodes[1]
	l := demo.Client{Control: demo.ControlAPI{Base: r.ControlURL}, Node: entry.URL, User: r.User, Bot: r.Bot}
	if err := l.Login(t.Context()); err != nil {
		t.Fatal(err)
	}
	var films struct{ Files []struct{ ID int } }
	if err := l.API(t.Context(), http.MethodGet, "/api/files?search=Colony&file_type=video", nil, &films); err != nil || len(films.Files) != 1 {
		t.Fatalf("the search for the sample film returned %+v and the error %v", films, err)
	}
	var ticket struct{ URLs []string }
	wait.Until(t, "the ticket has the URLs of all nodes", func() bool {
		err := l.API(t.Context(), http.MethodPost, fmt.Sprintf("/api/files/%d/ticket", films.Files[0].ID), nil, &ticket)
		return err == nil && len(ticket.URLs) == 3
	})
	if !strings.HasPrefix(ticket.URLs[0], entry.URL+"/") {
		t.Errorf("the first URL of %v is not at the node that was asked, %s", ticket.URLs, entry.URL)
	}
	from := func(url string, start int, etag string) *http.Response {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Range", fmt.Sprintf("bytes=%d-", start))
		if etag != "" {
			req.Header.Set("If-Range", etag)
		}
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = res.Body.Close() })
		if res.StatusCode != http.StatusPartialContent {
			t.Fatalf("the film at %s from byte %d on returned HTTP status %d", url, start, res.StatusCode)
		}
		return res
	}
	first := from(ticket.URLs[0], 0, "")
	film := make([]byte, 10_000)
	if _, err := io.ReadFull(first.Body, film); err != nil {
		t.Fatal(err)
	}
	if err := syscall.Kill(entry.PID, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	for _, url := range ticket.URLs[1:] {
		rest, err := io.ReadAll(from(url, len(film), first.Header.Get("ETag")).Body)
		if err != nil {
			t.Fatal(err)
		}
		whole, err := demo.SampleFiles.ReadFile("sample/Films/Colony (2020)/Colony (2020).mp4")
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(append(film[:len(film):len(film)], rest...), whole) {
			t.Errorf("%s continues with wrong bytes", url)
		}
	}
}
