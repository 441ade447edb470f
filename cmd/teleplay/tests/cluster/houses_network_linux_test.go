package cluster_test

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// Two houses have the same home range. Each node has a network namespace, and a line to the "internet", which has only
// Telegram and the two ends of the link. It forwards nothing, so only WireGuard joins the houses.
//
//	house A: this test .2, nas .10 (VPN 10.9.0.1), pi .11 (10.9.0.2)
//	house B: tv .20 without a VPN, hut .10 (10.9.0.3)
const housesScript = `set -e
echo 0 >/proc/sys/net/ipv4/ip_forward
ip address add 203.0.113.1/32 dev lo
for host in nas pi hut tv; do ip netns add $host; ip -n $host link set lo up; done
ip link add home type bridge; ip address add 192.168.1.2/24 dev home; ip link set home up
for host in nas pi; do ip link add lan-$host type veth peer name lan netns $host; ip link set lan-$host master home up; done
ip -n hut link add lan type veth peer name lan netns tv
for pair in nas:10 pi:11 hut:10 tv:20; do
	ip -n ${pair%:*} address add 192.168.1.${pair#*:}/24 dev lan; ip -n ${pair%:*} link set lan up
done
ip -n tv route add 224.0.0.0/4 dev lan
n=0
for host in nas pi hut; do
	n=$((n + 1))
	ip link add wan-$host type veth peer name wan netns $host; ip link set wan-$host up; ip route add 198.51.100.$n dev wan-$host
	ip -n $host address add 198.51.100.$n peer 203.0.113.1 dev wan; ip -n $host link set wan up
	ip netns exec $host wireguard-go wg-$host >/dev/null 2>&1
	(umask 077; wg genkey >/run/$host.key)
	wg set wg-$host listen-port 51820 private-key /run/$host.key
	ip -n $host address add 10.9.0.$n/24 dev wg-$host; ip -n $host link set wg-$host up
done
peer() { wg set wg-$1 peer $(wg pubkey </run/$2.key) allowed-ips $3 endpoint $4; }
peer nas pi 10.9.0.2 192.168.1.11:51820; peer pi nas 10.9.0.1 192.168.1.10:51820
peer nas hut 10.9.0.3 203.0.113.1:5001; peer hut nas 10.9.0.1 203.0.113.1:5001
peer pi hut 10.9.0.3 203.0.113.1:5002; peer hut pi 10.9.0.2 203.0.113.1:5002`

// Each direction of the link has this delay and rate, and drops the packets that would wait for longer than linkQueue.
const linkDelay, linkBitsPerSecond, linkQueue = 30 * time.Millisecond, 10_000_000, 200 * time.Millisecond

// slowLink carries WireGuard's packets between the houses. Not each kernel can delay packets by itself.
type slowLink struct {
	cut   atomic.Bool
	bytes atomic.Int64

	mu     sync.Mutex
	freeAt [2]time.Time // for each direction
	queues [2]chan delayedPacket
}

type delayedPacket struct {
	due  time.Time
	send func()
}

func startLink(t *testing.T) *slowLink {
	l := new(slowLink)
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	for i := range l.queues {
		l.queues[i] = make(chan delayedPacket, 8192)
		running.Go(func() {
			for {
				select {
				case p := <-l.queues[i]:
					sleep.For(t.Context(), time.Until(p.due))
					p.send()
				case <-t.Context().Done():
					return
				}
			}
		})
	}
	for n := 1; n <= 2; n++ {
		conn := check.Must(net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(203, 0, 113, 1), Port: 5000 + n}))(t)
		t.Cleanup(func() { conn.Close() })
		running.Go(func() { l.relay(conn, netip.MustParseAddrPort(fmt.Sprintf("198.51.100.%d:51820", n))) })
	}
	return l
}

// relay connects one node of house A with house B.
func (l *slowLink) relay(conn *net.UDPConn, a netip.AddrPort) {
	b := netip.MustParseAddrPort("198.51.100.3:51820")
	for {
		packet := make([]byte, 1500)
		n, from, err := conn.ReadFromUDPAddrPort(packet)
		if err != nil {
			return
		}
		to, direction := a, 0
		if from == a {
			to, direction = b, 1
		}
		l.mu.Lock()
		if waits := max(time.Until(l.freeAt[direction]), 0); waits <= linkQueue && !l.cut.Load() {
			l.bytes.Add(int64(n))
			l.freeAt[direction] = time.Now().Add(waits + time.Duration(n)*8*time.Second/linkBitsPerSecond)
			select {
			case l.queues[direction] <- delayedPacket{l.freeAt[direction].Add(linkDelay), func() { _, _ = conn.WriteToUDPAddrPort(packet[:n], to) }}:
			default:
			}
		}
		l.mu.Unlock()
	}
}

// connectVPN opens the tunnels of one host after the other. If both ends begin a handshake at the same time, both handshakes fail,
// and the tunnel can stay closed for 20 s. The link must be running.
func connectVPN(t *testing.T) {
	for _, device := range []string{"wg-nas", "wg-pi", "wg-hut"} {
		proctest.Shell(t, fmt.Sprintf(`for key in $(wg show %[1]s peers); do wg set %[1]s peer $key persistent-keepalive 25; done`, device))
		wait.Until(t, device+" has had a handshake with each peer", func() bool {
			times := check.Must(exec.Command("wg", "show", device, "latest-handshakes").Output())(t)
			return !slices.Contains(strings.Fields(string(times)), "0")
		})
	}
}

// onTelevision opens a socket in the namespace tv. The thread ends with its goroutine.
func onTelevision[Socket any](open func() (Socket, error)) (s Socket, err error) {
	namespace, err := os.Open("/run/netns/tv")
	if err != nil {
		return s, err
	}
	defer namespace.Close()
	var opening sync.WaitGroup
	opening.Go(func() {
		runtime.LockOSThread()
		if err = unix.Setns(int(namespace.Fd()), unix.CLONE_NEWNET); err == nil {
			s, err = open()
		}
	})
	opening.Wait()
	return s, err
}

// Requests for houseB come from the television, and go to the same address as those for houseA.
const houseA, secondAtA, houseB = "http://192.168.1.10:8000", "http://192.168.1.11:8000", "http://house-b"

// houses has the leader nas, which is alone at first and has one bot.
type houses struct {
	*proctest.HomeSite
	link *slowLink
	env  map[string][]string // by host
}

func newHouses(t *testing.T, leaderSettings ...string) *houses {
	proctest.Shell(t, housesScript)
	http.DefaultClient.Transport = &http.Transport{DialContext: func(ctx context.Context, _, address string) (net.Conn, error) {
		if "http://"+address != houseB+":80" {
			return new(net.Dialer).DialContext(ctx, "tcp", address)
		}
		return onTelevision(func() (net.Conn, error) { return new(net.Dialer).DialContext(ctx, "tcp", "192.168.1.10:8000") })
	}}
	tg := proctest.StartTelegram(t, "--bots=2", "--allow-public", "--listen=203.0.113.1:0")
	f := &proctest.Fixture{T: t, Telegram: tg, URL: houseA, Data: t.TempDir()}
	f.Client = demo.Client{Control: tg.Control, Node: houseA, User: tg.Users[0].ID, Bot: tg.Bots[0].ID}
	h := &houses{&proctest.HomeSite{Fixture: f}, startLink(t), map[string][]string{}}
	connectVPN(t)
	for host, dir := range map[string]string{"nas": f.Data, "pi": t.TempDir(), "hut": t.TempDir()} {
		h.env[host] = []string{"NODE_NAME=" + host, "DATA_DIR=" + dir, "CACHE_MEMORY=64MiB", "CACHE_DISK_SIZE=256MiB"}
	}
	h.env["nas"] = slices.Concat(tg.NodeSettings(f.Data, 8000), h.env["nas"], leaderSettings,
		[]string{"SERVER_HOST=", "PRIVATE_BIND=", "TELEGRAM_HELPER_BOT_TOKENS=", "WEB_BASE_URL=" + houseA, "AUTH_USERS=777000001"})
	tg.StoreKeys(t, f.Data)
	proctest.SkipMigrations(t, f.Data)
	f.Node = h.serve("nas", houseA)
	check.OK(t, f.Login(t.Context()))
	return h
}

func (h *houses) start(host string, args ...string) *proctest.Process {
	return proctest.StartProcessUnder(h.T, `exec ip netns exec `+host+` "$0" "$@"`, h.env[host], args...)
}

func (h *houses) serve(host, url string) *proctest.Process {
	h.T.Helper()
	p := h.start(host, "serve", "--no-limits")
	proctest.WaitServing(h.T, p, url)
	return p
}

// run returns what a command prints, and its log.
func (h *houses) run(host string, wantCode int, args ...string) (printed, log string) {
	h.T.Helper()
	p := h.start(host, args...)
	p.Stdin.Close()
	code := p.WaitExit()
	for len(p.Lines) > 0 {
		printed += string(<-p.Lines) + "\n"
	}
	if code != wantCode {
		h.T.Fatalf("%q on %s ends with %d, want %d:\n%s%s", args, host, code, wantCode, printed, p.Log())
	}
	return printed, p.Log()
}
