package cluster_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/miekg/dns"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestTwoHouses follows docs/HOUSES.md. In "make soak" the link is cut for a minute.
func TestTwoHouses(t *testing.T) {
	if !proctest.Isolated(t) {
		return
	}
	h := newHouses(t)
	h.addSecondMachine()
	hut := h.addSecondHouse()
	b := *h.Fixture
	b.URL, b.Client.Node = houseB, houseB
	onlyAtB := h.playAndKeepWithOneBot(&b)

	hut.Stop()
	h.env["hut"] = append(h.env["hut"], "TELEGRAM_HELPER_BOT_TOKENS="+h.Telegram.Bots[1].Token)
	h.serve("hut", houseB)
	h.waitWhole()
	h.playWithoutTheLink(&b)
	h.moveFromTheOtherHouse(onlyAtB)
}

func (h *houses) addSecondMachine() {
	line, log := h.run("nas", 0, "cluster", "invite")
	proctest.WantText(h.T, log, "act as anybody, administrators included")
	h.run("pi", 0, "cluster", "join", line)
	h.serve("pi", secondAtA)
	h.WaitOwners(2)
}

func (h *houses) addSecondHouse() *proctest.Process {
	t := h.T
	_, log := h.run("nas", 2, "cluster", "invite", "Lake house")
	proctest.WantText(t, log, "pi (10.9.0.2), nas (10.9.0.1)", "nothing was changed")
	line, _ := h.run("nas", 0, "cluster", "invite", "Lake house", "--yes")
	h.WaitOwners(2)

	proctest.Shell(t, `ip netns exec hut iptables -A INPUT -s 10.9.0.1 -p tcp --dport 7947 -j DROP &&
		ip netns exec pi iptables -A INPUT -s 10.9.0.3 -p udp --dport 7946 -j DROP`)
	_, log = h.run("hut", 1, "cluster", "join", line)
	proctest.WantText(t, log, "teleplay: nas does not reach this machine at 10.9.0.3 on 7947/tcp. This machine does not reach pi at 10.9.0.2 on 7946/udp. Open")
	proctest.Shell(t, `ip netns exec hut iptables -F && ip netns exec pi iptables -F`)
	h.run("hut", 0, "cluster", "join", line)
	hut := h.serve("hut", houseB)
	h.waitWhole()

	var status struct {
		Nodes []struct{ Name, Site, URL, Address string }
	}
	h.Call(http.MethodGet, "/api/admin/status", nil, &status)
	proctest.WantText(t, fmt.Sprint(status),
		"{nas default "+houseA+" 10.9.0.1:7947}", "{pi default "+secondAtA+" 10.9.0.2:7947}", "{hut Lake house "+houseA+" 10.9.0.3:7947}")
	check.Equal(t, addressFoundByTelevision(t), "192.168.1.10")
	return hut
}

func addressFoundByTelevision(t *testing.T) (found string) {
	conn := check.Must(onTelevision(func() (*net.UDPConn, error) { return net.ListenUDP("udp4", nil) }))(t)
	defer conn.Close()
	question := check.Must(new(dns.Msg).SetQuestion("_teleplay._tcp.local.", dns.TypePTR).Pack())(t)
	wait.Until(t, "a node answers by mDNS", func() bool {
		check.Must(conn.WriteToUDPAddrPort(question, netip.MustParseAddrPort("224.0.0.251:5353")))(t)
		check.OK(t, conn.SetReadDeadline(time.Now().Add(time.Second)))
		packet, answer := make([]byte, 9000), new(dns.Msg)
		if n, err := conn.Read(packet); err != nil || answer.Unpack(packet[:n]) != nil {
			return false
		}
		for _, record := range answer.Answer {
			if a, ok := record.(*dns.A); ok {
				found = a.A.String()
			}
		}
		return found != ""
	})
	return found
}

// waitWhole waits until each node gets answers from all three, and knows the leader.
func (h *houses) waitWhole() {
	h.T.Helper()
	for _, url := range []string{houseA, secondAtA, houseB} {
		wait.Until(h.T, url+" reaches all nodes", func() bool {
			return len(slices.DeleteFunc(h.StatusNodes(url), func(n proctest.NodeInStatus) bool { return n.Started == nil })) == 3
		})
		h.WaitLibrary(url)
	}
}

func (h *houses) playAndKeepWithOneBot(b *proctest.Fixture) (kept proctest.SyntheticFilm) {
	t := h.T
	played, kept := h.SendVideo("Played.mkv", 4<<20), h.SendVideo("Kept.mkv", 5<<20)
	before := h.link.bytes.Load()
	b.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(kept.ID), "site": "Lake house"}, nil)
	b.PlayAt(houseB, played)
	b.WaitStored(kept.Size)
	b.WaitAtHome(kept)
	t.Logf("with one bot, %d bytes have crossed the link for films of %d", h.link.bytes.Load()-before, played.Size+kept.Size)

	var atA struct {
		Kept   bool
		AtHome bool `json:"at_home"`
		Nodes  []struct {
			Name string
			Use  struct{ Kept int64 } `json:"disk_use"`
		}
	}
	h.Call(http.MethodGet, "/api/files/"+kept.ID, nil, &atA)
	h.Call(http.MethodGet, "/api/admin/status", nil, &atA)
	proctest.WantText(t, fmt.Sprint(atA), "{false false", "{nas {0}}", "{pi {0}}")
	for f, want := range map[*proctest.Fixture]int{h.Fixture: 2, b: 1} {
		var ticket struct{ URLs []string }
		f.Call(http.MethodPost, "/api/files/"+kept.ID+"/ticket", nil, &ticket)
		check.Equal(t, len(ticket.URLs), want)
	}
	return kept
}

// playInBothHouses takes another film if a busy machine has made Telegram late, because the houses then help each other.
func (h *houses) playInBothHouses() (film proctest.SyntheticFilm) {
	var crossed int64
	var chunks int
	wait.Until(h.T, "Telegram is in time for a whole film", func() bool {
		film = h.SendVideo("Both.mkv", 6<<20)
		ticket, slowest := h.TicketPath(film.ID), time.Duration(0)
		chunks, crossed = h.StatusNodes(houseB)[0].Served.Nodes, h.link.bytes.Load()
		for _, node := range []string{secondAtA, houseB} {
			for at := int64(0); at < film.Size; at += 1 << 20 {
				slowest = max(slowest, h.readPart(node+ticket, film, at, 1<<20))
			}
		}
		crossed, chunks = h.link.bytes.Load()-crossed, h.StatusNodes(houseB)[0].Served.Nodes-chunks
		return slowest < time.Second
	})
	h.T.Logf("with a bot in each house, %d chunks and %d bytes have crossed the link for a film of %d", chunks, crossed, film.Size)
	if chunks > 0 || crossed >= teleplay.ChunkSize/4 {
		h.T.Error("the link has carried more than gossip")
	}
	return film
}

func (h *houses) playWithoutTheLink(b *proctest.Fixture) {
	t := h.T
	both, long := h.playInBothHouses(), h.SendVideo("Long.mkv", 128<<20)
	atB := houseB + b.TicketPath(both.ID)
	guest := *b
	check.OK(t, guest.Login(t.Context()))
	ofGuest := houseB + guest.TicketPath(both.ID)
	playing := []string{houseA + h.TicketPath(long.ID), houseB + b.TicketPath(long.ID)}
	for _, url := range playing {
		h.readPart(url, long, 0, 1<<20)
	}
	b.PlayAt(houseB, both) // with a grant
	h.link.cut.Store(true)
	cutAt := time.Now()
	h.readPart(atB, both, 5<<20, 1000)
	t.Logf("a cached seek has taken %v right after the cut", time.Since(cutAt))
	b.PlayAt(houseB, both)
	guest.Client.Node = houseA
	guest.Call(http.MethodPost, "/api/auth/logout", nil, nil)

	isGone := func(n proctest.NodeInStatus) bool { return n.State == "gone" }
	var slowest time.Duration
	for at := int64(0); !slices.ContainsFunc(h.StatusNodes(houseB), isGone) || (needs.LongVariant() && time.Since(cutAt) < 65*time.Second); at += 1 << 20 {
		for _, url := range playing {
			slowest = max(slowest, h.readPart(url, long, at%long.Size, 1<<20))
		}
		sleep.For(t.Context(), time.Until(cutAt.Add(time.Duration(at>>20)*time.Second))) // the pace of a player
	}
	t.Logf("during a cut of %v, the slowest MiB has taken %v", time.Since(cutAt), slowest)
	if status, _, _ := b.Get(both.ID, "bytes=0-0", io.Discard); needs.LongVariant() && status != http.StatusServiceUnavailable {
		t.Errorf("a grant has outlasted its minute: status %d", status)
	}

	h.link.cut.Store(false)
	healedAt := time.Now()
	h.waitWhole()
	t.Logf("the cluster is whole after %v", time.Since(healedAt))
	wait.Until(t, "house B refuses the ticket of the ended login", func() bool {
		res, _ := b.GetWith(ofGuest, "Range", "bytes=0-0")
		return res.StatusCode == http.StatusUnauthorized
	})
	t.Logf("house B refuses the ended login after %v", time.Since(healedAt))
	if needs.LongVariant() && time.Since(healedAt) > time.Minute {
		t.Error("that must take at most a minute")
	}
}

func (h *houses) readPart(url string, film proctest.SyntheticFilm, from, length int64) time.Duration {
	h.T.Helper()
	began := time.Now()
	res, got := h.GetWith(url, "Range", fmt.Sprintf("bytes=%d-%d", from, from+length-1))
	took := time.Since(began)
	if want, _ := io.ReadAll(&proctest.SyntheticReader{Seed: film.Seed, At: from, End: from + length}); !bytes.Equal(got, want) {
		h.T.Fatalf("%.40s from byte %d: status %d, and wrong bytes %.150q", url, from, res.StatusCode, got)
	}
	return took
}

func (h *houses) moveFromTheOtherHouse(film proctest.SyntheticFilm) {
	t := h.T
	h.WaitStored(film.Size)
	h.AsChannelOwner(http.MethodDelete, "/channels/1700000001", nil)
	before := h.link.bytes.Load()
	h.readPart(secondAtA+h.TicketPath(film.ID), film, 1<<20, 1<<20) // the move must fetch the rest
	if h.link.bytes.Load()-before < 1<<20 {
		t.Error("the film has not come from house B")
	}

	next := proctest.MakeNextChannel(func(method, path string, in, out any) { check.OK(t, h.Control.Do(t.Context(), method, path, in, out)) }, h.Bot)
	h.AsChannelOwner(http.MethodPut, fmt.Sprintf("/channels/%d/members/%d", next.ID, h.Telegram.Bots[1].ID), map[string]any{"role": "admin"})
	h.Call(http.MethodPost, "/api/admin/channel", map[string]any{"channel_id": next.Peer}, nil)
	wait.Until(t, "the new channel has the film", func() bool {
		var posts json.RawMessage
		h.Telegram.GetJSON(t, fmt.Sprintf("/channels/%d/messages", next.ID), &posts)
		return bytes.Contains(posts, []byte("Kept.mkv"))
	})
	h.PlayAt(houseA, film)
}

// TestUnreachableNodesAreNamed has two nodes with settings by hand. hut announces its home address, and pi accepts no connection, as behind NAT.
func TestUnreachableNodesAreNamed(t *testing.T) {
	if !proctest.Isolated(t) {
		return
	}
	secret := "CLUSTER_SECRET=" + proctest.ClusterSecret
	h := newHouses(t, secret, "CLUSTER_ADVERTISE=10.9.0.1")
	proctest.Shell(t, `ip netns exec pi iptables -A INPUT -i wg-pi -p tcp --syn -j DROP && ip netns exec pi iptables -A INPUT -i wg-pi -p udp -j DROP`)
	h.env["hut"] = append(h.env["hut"], secret, "CLUSTER_SEEDS=10.9.0.1", "SITE=lake")
	h.env["pi"] = append(h.env["pi"], secret, "CLUSTER_SEEDS=10.9.0.1", "SITE=town", "CLUSTER_ADVERTISE=10.9.0.2")
	printed, _ := h.run("hut", 0, "doctor")
	proctest.WantText(t, printed, "announces the address 192.168.1.10", "set CLUSTER_ADVERTISE=10.9.0.3")
	began := time.Now()
	h.start("hut", "serve")
	h.start("pi", "serve")
	wait.Until(t, "the leader hears of both", func() bool { return len(h.StatusNodes(houseA)) == 3 })

	h.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(h.SendVideo("Film.mkv", 1<<20).ID), "site": "town"}, nil)
	h.WaitProblem("pi cannot be reached")
	want := []string{"hut is running, but cannot be reached at 192.168.1.10", "pi is running, but cannot be reached at 10.9.0.2", "Set CLUSTER_ADVERTISE"}
	wait.Until(t, "the Server page names both", func() bool {
		var status json.RawMessage
		h.Call(http.MethodGet, "/api/admin/status", nil, &status)
		return strings.Contains(string(status), want[0]) && strings.Contains(string(status), want[1])
	})
	proctest.WantText(t, h.Node.Log(), want...)
	t.Logf("both are named after %v", time.Since(began))
	printed, _ = h.run("nas", 1, "doctor")
	proctest.WantText(t, printed, want...)
}
