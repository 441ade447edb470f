package settings

import (
	"cmp"
	"context"
	"net/netip"
	"net/url"
	"strings"

	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings/setting"
)

// The Server page changes these three settings together.
const httpsName, httpsToken, httpsAddress = "HTTPS_NAME", "DUCKDNS_TOKEN", "HTTPS_ADDRESS"

func (pg *Page) showHTTPS(into *setting.Setting) {
	into.Value = string(pg.own.HTTPSName)
	into.HTTPS = &setting.HTTPSState{Address: pg.own.Vars[httpsAddress], Steps: []setting.Step{}}
	if own := pg.cluster.HTTPS.Own; own != nil {
		into.HTTPS.Origin, into.HTTPS.Steps = own.Origin(), own.Steps()
	} else if pg.own.TLSCert != "" {
		into.Fixed = "This machine already has HTTPS, with the certificate in TLS_CERT_FILE."
	}
}

// httpsValues returns the new settings for a change of automatic HTTPS. It first tests the token with DuckDNS, so that a
// wrong token causes no restart, which would interrupt films.
func (pg *Page) httpsValues(ctx context.Context, c setting.Change) (map[string]string, error) {
	if c.Off {
		if pg.own.WhyFixed(httpsToken) != "" {
			return map[string]string{httpsName: ""}, nil
		}
		return map[string]string{httpsName: "", httpsToken: ""}, nil
	}
	values := map[string]string{
		httpsName: c.Value, httpsToken: cmp.Or(strings.TrimSpace(c.Token), pg.own.Vars[httpsToken]), httpsAddress: strings.TrimSpace(c.Address),
	}
	next, problems := pg.own.With(values)
	if len(problems) > 0 {
		return nil, refuse("%s.", strings.NewReplacer(httpsName, "The name", httpsToken, "The token", httpsAddress, "The address").Replace(problems[0]))
	}
	values[httpsName] = string(next.HTTPSName)
	for _, name := range []string{httpsToken, httpsAddress} {
		if why := pg.own.WhyFixed(name); why != "" && values[name] != pg.own.Vars[name] {
			return nil, conflict(why)
		}
	}
	if err := checkReachable(&next, pg.inContainer); err != nil {
		return nil, err
	}
	if err := cluster.DuckDNS(&next).Point(ctx, cluster.HomeAddress(&next)); err != nil {
		return nil, refuse("%v", err)
	}
	// Tell the running certificate service to retry its failed steps sooner. This matters if the administrator has submitted unchanged values,
	// because the node then does not restart.
	if own := pg.cluster.HTTPS.Own; own != nil {
		own.TryAgain()
	}
	return values, nil
}

// checkReachable returns an error if, with the settings s, other devices could not connect to this node over HTTPS. The HTTPS set-up itself would
// succeed with such settings, and so would not reveal the problem.
func checkReachable(s *config.Settings, inContainer bool) error {
	typed := netip.Addr(s.HTTPSAddress)
	host, _ := netip.ParseAddr(string(s.Host))
	switch {
	case (host.IsLoopback() || s.Host == "localhost") && !typed.IsLoopback():
		return refuse("Other devices cannot reach this machine, because SERVER_HOST is %s. Remove that setting, or give your proxy HTTPS.", s.Host)
	case inContainer && !config.IsSet(s.Vars, "HTTPS_PORT"):
		return refuse("The container must first publish the port for HTTPS. " +
			"Add deploy/compose.https.yml to COMPOSE_FILE, or publish a port and set HTTPS_PORT.")
	case inContainer && !typed.IsValid():
		return refuse("A container does not know the address of its host. Enter it, like 192.168.1.20.")
	}
	return nil
}

// checkHTTPSInCluster checks a change of a node's HTTPS host name. It fails if another node already uses the new name. It also fails if the old
// name is still needed, because the bot's links or the page that the administrator has open use it.
func (pg *Page) checkHTTPSInCluster(ctx context.Context, c setting.Change) error {
	var typed config.Settings
	if !c.Off && typed.HTTPSName.UnmarshalText([]byte(c.Value)) != nil {
		return nil // the node whose setting is being changed will reject the invalid name
	}
	for _, row := range pg.List(ctx) {
		isChanged, keepsName := row.Node == cmp.Or(c.Node, pg.cluster.Self), row.Value == string(typed.HTTPSName)
		switch {
		case row.Name != httpsName || row.Value == "":
		case !isChanged && keepsName:
			return refuse("The machine %s uses this name. Each machine needs its own, so add another one at duckdns.org.", row.NodeName)
		case !isChanged || keepsName:
		case isHTTPSAt(string(pg.own.WebBase), row.Value):
			return refuse("The bot's links lead to %s. Change the setting Address first.", pg.own.WebBase)
		case isHTTPSAt(c.Origin, row.Value):
			return refuse("This page would stop working. Open it at the server's address with http://, and make the change there.")
		}
	}
	return nil
}

func isHTTPSAt(origin, name string) bool {
	u, err := url.Parse(origin)
	return err == nil && u.Scheme == "https" && strings.EqualFold(u.Hostname(), name)
}
