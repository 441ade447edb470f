package demo

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/telegram/fake"
)

type FakeCommand struct {
	Listen       string        `default:"127.0.0.1:24430" help:"Address of the first data centre; the others use the next ports, the media-only one the last. Port 0 = any free ports."`
	AllowPublic  bool          `help:"Allow --listen on an address that other machines can reach."`
	Advertise    string        `help:"Host name or address that clients get for the data centres." placeholder:"HOST"`
	Control      string        `default:"127.0.0.1:24429" help:"Address of the control API and the chat page; only a loopback address."`
	Data         string        `help:"Store the state in this directory; default: only in memory." placeholder:"DIR"`
	Seed         uint64        `default:"1" help:"The same seed gives the same ids, tokens and RSA key."`
	DCs          string        `name:"dcs" default:"2,4" help:"Ids of the data centres, the home data centre first."`
	Bots         int           `default:"4" help:"Number of bots; the first is the main bot, and all are administrators of the channel."`
	Users        int           `default:"1" help:"Number of users."`
	Flood        float64       `placeholder:"PROBABILITY" help:"Probability that a getFile call returns FLOOD_WAIT for 1 to 3 seconds, like 0.02; default: 0."`
	ReferenceTTL time.Duration `name:"reference-ttl" placeholder:"DURATION" help:"Lifetime of a file reference; default: 1h, or the value stored in --data."`
	Realistic    bool          `name:"realistic-addresses" help:"List each address twice and also as IPv6, and end an auth key that is used from two IP addresses at once, like Telegram."`
	networkFlags `embed:"" group:"Network:"`
	PublicKeyOut string `name:"public-key-out" help:"Write the RSA public key (PEM) to this file." placeholder:"FILE"`
	JSON         bool   `name:"json" help:"Print one line of JSON when ready."`
	UntilEOF     bool   `name:"until-eof" hidden:"" help:"End when standard input ends."`
}

// FakeReady is the line of JSON that teleplay fake-telegram --json prints when it is ready.
type FakeReady struct {
	PID           int        `json:"pid"`
	ControlURL    string     `json:"control_url"`
	DCAddrs       []string   `json:"dc_addrs"`
	PublicKeyFile string     `json:"public_key_file"`
	ChannelID     int64      `json:"channel_id"`
	APIID         int        `json:"api_id"`
	APIHash       string     `json:"api_hash"`
	Bots          []fakeBot  `json:"bots"`
	Users         []fakeUser `json:"users"`
}

type fakeBot struct {
	ID       int64  `json:"id"`
	Username string `json:"username"`
	Token    string `json:"token"`
}

type fakeUser struct {
	ID int64 `json:"id"`
}

func (c *FakeCommand) Run(ctx context.Context, p *cli.Program) error {
	if c.UntilEOF {
		ctx = cli.UntilEOF(ctx, p.Stdin)
	}
	dcs, err := c.dcs()
	if err != nil {
		return err
	}
	if c.Bots < 1 || c.Users < 1 {
		return cli.Exit(2, "teleplay: --bots and --users must be at least 1.")
	}
	if !c.AllowPublic && !config.Loopback(c.Listen) {
		return cli.Exit(2, "teleplay: --listen is not a loopback address, so other machines could use this fake Telegram. Add --allow-public to allow that.")
	}
	if !config.Loopback(c.Control) {
		return cli.Exit(2, "teleplay: --control must be a loopback address, because the control API has no login.")
	}
	if c.Flood < 0 || c.Flood > 1 {
		return cli.Exit(2, "teleplay: --flood must be from 0 to 1.")
	}
	if c.ReferenceTTL < 0 {
		return cli.Exit(2, "teleplay: --reference-ttl must be a duration like 90s.")
	}
	network, err := c.shape()
	if err != nil {
		return err
	}
	s, err := fake.New(fake.Options{
		Listen: c.Listen, Advertise: c.Advertise, Control: c.Control, Data: c.Data, Seed: c.Seed,
		DCs: dcs, Bots: c.Bots, Users: c.Users, Network: network, RealisticAddresses: c.Realistic,
		Limits: fake.Limits{GetFile: fake.GetFileLimits{Probability: c.Flood}}, ReferenceTTL: c.ReferenceTTL, Log: config.NewLog(p.Stderr, 0, "text"),
	})
	if err != nil {
		return err
	}
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return s.Run(ctx) })
	g.Go(func() error {
		select {
		case <-ctx.Done():
			return nil
		case <-s.Ready():
			return c.printReady(ctx, p, s)
		}
	})
	return g.Wait()
}

// printReady prints the addresses and the bots' tokens of the fake Telegram, which clients need to
// connect.
func (c *FakeCommand) printReady(ctx context.Context, p *cli.Program, s *fake.Server) error {
	r := FakeReady{PID: os.Getpid(), ControlURL: "http://" + s.ControlAddr() + "/v1", PublicKeyFile: c.PublicKeyOut, APIID: 1, APIHash: "fake"}
	if c.PublicKeyOut != "" {
		if err := os.WriteFile(c.PublicKeyOut, s.PublicKeyPEM(), 0o644); err != nil {
			return fmt.Errorf("cannot write the fake Telegram's public key to a file: %w", err)
		}
	}
	var info struct {
		FakeReady
		HomeDC   int `json:"home_dc"`
		Channels []struct {
			PeerID int64 `json:"peer_id"`
		} `json:"channels"`
	}
	if err := (ControlAPI{r.ControlURL}).Do(ctx, http.MethodGet, "/info", nil, &info); err != nil {
		return err
	}
	r.DCAddrs = []string{fmt.Sprintf("%d=%s", info.HomeDC, s.Addr(info.HomeDC))}
	r.ChannelID, r.Bots, r.Users = info.Channels[0].PeerID, info.Bots, info.Users
	if c.JSON {
		return json.NewEncoder(p.Stdout).Encode(r)
	}
	fmt.Fprintf(p.Stdout, "fake Telegram  %s\nchat page      %s/\n", r.DCAddrs[0], strings.TrimSuffix(r.ControlURL, "/v1"))
	for _, b := range r.Bots {
		fmt.Fprintf(p.Stdout, "bot token      %s  @%s\n", b.Token, b.Username)
	}
	return nil
}

func (c *FakeCommand) dcs() ([]int, error) {
	var list []int
	for part := range strings.SplitSeq(c.DCs, ",") {
		n, err := strconv.Atoi(strings.TrimSpace(part))
		if err != nil || n < 1 || n > 999 {
			return nil, cli.Exit(2, "teleplay: --dcs must be numbers from 1 to 999, separated by commas, like 2,4.")
		}
		list = append(list, n)
	}
	return list, nil
}

// networkFlags are command-line flags that slow down the network between the fake Telegram and its
// clients.
type networkFlags struct {
	Profile     string         `default:"none" enum:"none,bench" help:"Preset for the flags below: none, or bench = 50 ms RTT, 5,000,000 bytes/s for each connection, and slow start."`
	RTT         *time.Duration `name:"rtt" help:"Round trip time, like 80ms." placeholder:"DURATION"`
	Jitter      *time.Duration `help:"Random extra delay in each direction, up to this value." placeholder:"DURATION"`
	Rate        *int64         `help:"Limit of one connection in bytes/s; 0 = no limit." placeholder:"N"`
	AccountRate *int64         `help:"Limit of all connections of one bot in bytes/s; 0 = no limit." placeholder:"N"`
	Uplink      *int64         `help:"Limit of all connections together towards Telegram in bytes/s; 0 = no limit." placeholder:"N"`
	Downlink    *int64         `help:"Limit of all connections together from Telegram in bytes/s; 0 = no limit." placeholder:"N"`
	SlowStart   *bool          `help:"Simulate the slow start of TCP." negatable:""`
}

func (f networkFlags) shape() (fake.Shape, error) {
	s, ok := fake.Profile(f.Profile)
	if !ok {
		return s, cli.Exit(2, fmt.Sprintf("teleplay: --profile must be none or bench, not %s.", f.Profile))
	}
	override(&s.RTT, f.RTT)
	override(&s.Jitter, f.Jitter)
	override(&s.Rate, f.Rate)
	override(&s.AccountRate, f.AccountRate)
	override(&s.Uplink, f.Uplink)
	override(&s.Downlink, f.Downlink)
	override(&s.SlowStart, f.SlowStart)
	if err := s.Check(); err != nil {
		return s, cli.Exit(2, "teleplay: "+err.Error())
	}
	return s, nil
}

// args returns the flags as a command line. The demo passes it to the process of the fake Telegram.
func (f networkFlags) args() []string {
	list := []string{"--profile=" + f.Profile}
	list = appendFlag(list, "rtt", f.RTT)
	list = appendFlag(list, "jitter", f.Jitter)
	list = appendFlag(list, "rate", f.Rate)
	list = appendFlag(list, "account-rate", f.AccountRate)
	list = appendFlag(list, "uplink", f.Uplink)
	list = appendFlag(list, "downlink", f.Downlink)
	return appendFlag(list, "slow-start", f.SlowStart)
}

func appendFlag[T any](list []string, name string, flag *T) []string {
	if flag == nil {
		return list
	}
	return append(list, fmt.Sprintf("--%s=%v", name, *flag))
}

// override replaces the value *to by the value of a flag, if this flag was given on the command
// line.
func override[T any](to *T, flag *T) {
	if flag != nil {
		*to = *flag
	}
}
