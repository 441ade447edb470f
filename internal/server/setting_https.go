package server

import (
	"cmp"
	"context"
	"net/netip"
	"net/url"
	"strings"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/server/setting"
)

// The Server page changes these three settings together.
const httpsName, httpsToken, httpsAddress = "HTTPS_NAME", "DUCKDNS_TOKEN", "HTTPS_ADDRESS"

func (sc *settingCalls) showHTTPS(into *setting.Setting) {
	into.Value = string(sc.own.HTTPSName)
	into.HTTPS = &setting.HTTPSState{Address: sc.own.Vars[httpsAddress], Steps: []setting.Step{}}
	if own := sc.cluster.https.own; own != nil {
		into.HTTPS.Origin, into.HTTPS.Steps = own.Origin(), own.Steps()
	} else if sc.own.TLSCert != "" {
		into.Fixed = "This machine already has HTTPS, with the certificate in TLS_CERT_FILE."
	}
}

// httpsValues returns the settings for a change of HTTPS. It lets DuckDNS check the token, so that no film pauses for a wrong one.
func (sc *settingCalls) httpsValues(ctx context.Context, c setting.Change) (map[string]string, error) {
	if c.Off {
		if sc.own.WhyFixed(httpsToken) != "" {
			return map[string]string{httpsName: ""}, nil
		}
		return map[string]string{httpsName: "", httpsToken: ""}, nil
	}
	values := map[string]string{
		httpsName: c.Value, httpsToken: cmp.Or(strings.TrimSpace(c.Token), sc.own.Vars[httpsToken]), httpsAddress: strings.TrimSpace(c.Address),
	}
	next, problems := sc.own.With(values)
	if len(problems) > 0 {
		return nil, refuse("%s.", strings.NewReplacer(httpsName, "The name", httpsToken, "The token", httpsAddress, "The address").Replace(problems[0]))
	}
	values[httpsName] = string(next.HTTPSName)
	for _, name := range []string{httpsToken, httpsAddress} {
		if why := sc.own.WhyFixed(name); why != "" && values[name] != sc.own.Vars[name] {
			return nil, conflict(why)
		}
	}
	if home := HomeAddress(&next); home.IsLoopback() && !netip.Addr(next.HTTPSAddress).IsValid() {
		return nil, refuse("Other devices cannot reach this machine, because SERVER_HOST is %v. Remove that setting, or give your proxy HTTPS.", home)
	}
	if err := duckDNS(&next).Point(ctx, HomeAddress(&next)); err != nil {
		return nil, refuse("%v", err)
	}
	return values, nil
}

// checkHTTPSInCluster refuses the name of another node, and a change that would end an address which is in use.
func (sc *settingCalls) checkHTTPSInCluster(ctx context.Context, c setting.Change) error {
	var typed config.Settings
	if !c.Off && typed.HTTPSName.UnmarshalText([]byte(c.Value)) != nil {
		return nil // the node says why
	}
	for _, row := range sc.List(ctx) {
		isChanged, keepsName := row.Node == cmp.Or(c.Node, sc.cluster.self), row.Value == string(typed.HTTPSName)
		switch {
		case row.Name != httpsName || row.Value == "":
		case !isChanged && keepsName:
			return refuse("The machine %s uses this name. Each machine needs its own, so add another one at duckdns.org.", row.NodeName)
		case !isChanged || keepsName:
		case isHTTPSAt(string(sc.own.WebBase), row.Value):
			return refuse("The bot's links lead to %s. Change the setting Address first.", sc.own.WebBase)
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
