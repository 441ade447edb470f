// Package join makes this machine a node of an existing library, with an invitation. The set-up and teleplay cluster join use it.
package join

import (
	"cmp"
	"context"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"sync"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/cluster/invitation"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/cluster/network"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/ring"
)

// Run tests the ports, accepts the invitation and saves the settings. It returns a sentence about the result. If it fails
// before the last step, the invitation still works; so it does after a HouseChange. A former leader keeps its chunks and
// its database, but no longer uses that. The caller has locked the data directory.
func Run(ctx context.Context, s *config.Settings, text string) (string, error) {
	return run(ctx, s, text, false)
}

// RunAgreed is Run after a person has agreed to a HouseChange.
func RunAgreed(ctx context.Context, s *config.Settings, text string) (string, error) {
	return run(ctx, s, text, true)
}

func run(ctx context.Context, s *config.Settings, text string, mayChangeHouse bool) (string, error) {
	line, err := invitation.Parse(text)
	if err != nil {
		return "", err
	}
	if err := CheckMachine(s); err != nil && s.OwnLibrary() == 0 {
		return "", err
	}
	request := invitation.Request{Protocol: teleplay.Protocol, Token: line.Token}
	if request.Address, err = ownAddress(s, line); err != nil {
		return "", err
	}
	tested, err := testPorts(ctx, s, line, request)
	if err != nil {
		return "", err
	}
	follower := *s
	follower.BotToken = "" // its WEB_BASE_URL may lead to the new leader by now
	values := follower.AddressSettings(request.Address.Addr())
	if machines.SecretHash(string(s.ClusterSecret)) == tested.SecretHash {
		values["CLUSTER_SECRET"] = string(s.ClusterSecret)
	}
	values["SITE"], values["CLUSTER_SEEDS"] = tested.Site, line.Leader.String()
	if name := freeName(s.Name(), tested.Nodes); name != s.Name() {
		values["NODE_NAME"] = name
	}
	if err := cmp.Or(checkSaving(s, values), checkAnswer(s, tested, mayChangeHouse)); err != nil {
		return "", err
	}
	if request.Node, err = ownID(s, tested); err != nil {
		return "", err
	}
	request.Accept = true
	accepted, err := ask(context.WithoutCancel(ctx), line, request) // nothing may come between using the invitation and saving
	if err != nil {
		return "", err
	}
	for _, name := range []string{"CLUSTER_SECRET", "CLUSTER_SECRET_NEXT", "RING_PLACEMENT"} {
		values[name] = accepted.Settings[name]
	}
	if err := save(s, values); err != nil {
		return "", setup.Refusef("The settings cannot be saved: %v. Correct that, and ask for a new invitation.", err)
	}
	return fmt.Sprintf("This machine has joined the library of %s. The settings are saved in %s.", cli.Printable(tested.Nodes[0].Name), s.SavedPath()), nil
}

// ownAddress returns the address from which this machine reaches the leader, unless the operator has chosen one.
func ownAddress(s *config.Settings, line invitation.Line) (_ netip.AddrPort, err error) {
	own := s.Addresses()
	if !own.Fixed {
		if own.Used, err = network.SourceFor(line.Leader); err != nil {
			return netip.AddrPort{}, unreachable(line, err)
		}
	}
	return netip.AddrPortFrom(own.Used, netip.AddrPort(s.ClusterBind).Port()), nil
}

// testPorts fails with all ports that are blocked between this machine and any node, in either direction.
func testPorts(ctx context.Context, s *config.Settings, line invitation.Line, r invitation.Request) (invitation.Answer, error) {
	closePorts, err := network.OpenPorts(netip.AddrPort(s.ClusterBind))
	if err != nil {
		return invitation.Answer{}, err
	}
	defer closePorts()
	if r.Address == line.Leader {
		return invitation.Answer{}, setup.Refusef("This machine has the same address as the leader, %v. "+
			"Between houses, start the VPN on all nodes, and make an invitation for another house.", r.Address.Addr())
	}
	a, err := ask(ctx, line, r)
	if err != nil {
		return a, err
	}
	if refusal := invitation.CheckProtocols(r.Protocol, a.Protocol); refusal != "" {
		return a, setup.Refusal(refusal)
	}
	problems := make([]string, len(a.Nodes))
	var tests sync.WaitGroup
	for i, n := range a.Nodes {
		tests.Go(func() {
			problems[i] = blockedText(n.Name, "this machine", r.Address, n.Blocked) +
				blockedText("This machine", n.Name, n.Address, network.Blocked(ctx, n.Address))
		})
	}
	tests.Wait()
	if text := strings.Join(problems, ""); text != "" {
		return a, setup.Refusal(cli.Printable(text) + "Open these ports in the firewall; a container must publish them, or use the host's network. " +
			"If an address is wrong, set CLUSTER_ADVERTISE on that machine, between houses to its address in the VPN. The invitation still works.")
	}
	return a, nil
}

func blockedText(from, to string, at netip.AddrPort, ports []string) string {
	if len(ports) == 0 {
		return ""
	}
	return fmt.Sprintf("%s does not reach %s at %v on %s. ", from, to, at.Addr(), strings.Join(ports, ", "))
}

// freeName adds a number to a name that another node has, as the small computers of one maker do.
func freeName(name string, nodes []invitation.Node) string {
	free := name
	for i := 2; slices.ContainsFunc(nodes, func(n invitation.Node) bool { return n.Name == free }); i++ {
		free = fmt.Sprint(name, "-", i)
	}
	return free
}

// checkSaving fails if saving would fail or have no effect.
func checkSaving(s *config.Settings, values map[string]string) error {
	for _, name := range []string{"CLUSTER_SECRET", "CLUSTER_SEEDS", "SITE"} {
		if s.IsFixed(name) && s.Vars[name] != values[name] {
			return setup.Refusef(
				"The environment or the file .env sets %s, and has priority over an invitation. Remove it there. The invitation still works.", name)
		}
	}
	if err := cmp.Or(checkValues(values), config.Save(s.SavedPath(), nil)); err != nil {
		return setup.Refusef("The settings cannot be saved: %v. The invitation still works.", err)
	}
	return nil
}

func checkValues(values map[string]string) error {
	for name, value := range values {
		if !config.CanSave(value) {
			return fmt.Errorf("%s has a quotation mark or a line break", name)
		}
	}
	return nil
}

// ownID returns the id with which this machine joins. It takes a new one if it was removed while it was off, or if its data
// directory is a copy of a running node's.
func ownID(s *config.Settings, a invitation.Answer) (string, error) {
	identity, err := ring.OpenIdentity(string(s.DataDir))
	if err != nil {
		return "", err
	}
	id := string(identity.ID())
	if !slices.Contains(a.Removed, id) && !slices.ContainsFunc(a.Nodes, func(n invitation.Node) bool { return n.ID == id }) {
		return id, nil
	}
	if err := s.ForgetIdentity(); err != nil {
		return "", err
	}
	return ownID(s, invitation.Answer{})
}

// save sets a library aside first, so that no crash leaves it in use within the other leader's cluster.
func save(s *config.Settings, values map[string]string) error {
	err := checkValues(values)
	if err == nil && CheckMachine(s) != nil {
		err = s.SetLibraryAside()
	}
	if err == nil {
		err = config.Save(s.SavedPath(), values)
	}
	if err != nil {
		return err
	}
	return s.ForgetCluster(values["CLUSTER_SECRET"])
}
