package ring

import (
	"log/slog"

	"github.com/hashicorp/memberlist"

	"github.com/teleplay/teleplay/internal/cluster/network"
)

// answeringTransport is memberlist's transport for UDP and TCP. It also answers the packets with which a machine tests the
// ports before it has the cluster's secret.
type answeringTransport struct {
	*memberlist.NetTransport
	packets     chan *memberlist.Packet
	stop, ended chan struct{}
}

// createList is memberlist.Create. It leaves a simulated network, and the choice of a free port, to that function.
func createList(c *memberlist.Config, log *slog.Logger) (*memberlist.Memberlist, error) {
	if c.Transport != nil || c.BindPort == 0 {
		return memberlist.Create(c)
	}
	inner, err := memberlist.NewNetTransport(&memberlist.NetTransportConfig{
		BindAddrs: []string{c.BindAddr}, BindPort: c.BindPort, Logger: slog.NewLogLogger(log.Handler(), slog.LevelDebug),
	})
	if err != nil {
		return nil, err
	}
	t := &answeringTransport{inner, make(chan *memberlist.Packet), make(chan struct{}), make(chan struct{})}
	go t.pass()
	c.Transport = t
	return memberlist.Create(c)
}

func (t *answeringTransport) pass() {
	defer close(t.ended)
	for {
		select {
		case p := <-t.NetTransport.PacketCh():
			if answer := network.AnswerTest(p.Buf); answer != nil {
				_, _ = t.WriteTo(answer, p.From.String()) // the sender repeats its packet
				continue
			}
			select {
			case t.packets <- p:
			case <-t.stop:
			}
		case <-t.stop:
			return
		}
	}
}

func (t *answeringTransport) PacketCh() <-chan *memberlist.Packet { return t.packets }

// Shutdown ends pass last, because the inner transport waits until its last packet is taken.
func (t *answeringTransport) Shutdown() error {
	err := t.NetTransport.Shutdown()
	close(t.stop)
	<-t.ended
	return err
}
