package fake

import (
	"maps"

	"github.com/teleplay/teleplay/internal/config/system"
)

// This file has the JSON types of GET /stats and fills them from the counters.

// statsView is the whole response of GET /stats. Account 0 stands for clients that are not logged
// in.
type statsView struct {
	Since    jsonTime              `json:"since"`
	Totals   countView             `json:"totals"`
	Accounts map[int64]accountView `json:"accounts"`
	Process  processView           `json:"process"`
}

type countView struct {
	Connections       int64 `json:"connections"`
	ConnectionsMax    int64 `json:"connections_max"`
	Exchanges         int64 `json:"exchanges"`
	Logins            int64 `json:"logins"`
	Floods            int64 `json:"floods"`
	CallsWhileFlooded int64 `json:"calls_while_flooded"`
	WaitsIgnored      int64 `json:"waits_ignored"`
	Migrations        int64 `json:"migrations"`
	ReferenceErrors   int64 `json:"reference_errors"`
	KeysDuplicated    int64 `json:"keys_duplicated"`
	BytesSent         int64 `json:"bytes_sent"`
	BytesReceived     int64 `json:"bytes_received"`
	BytesUploaded     int64 `json:"bytes_uploaded"`
}

type accountView struct {
	countView
	Methods map[string]methodView `json:"methods"`
}

type methodView struct {
	Calls  int64            `json:"calls"`
	OK     int64            `json:"ok"`
	Bytes  int64            `json:"bytes"`
	Errors map[string]int64 `json:"errors"`
}

func (c *counter) view() countView {
	return countView{
		Connections:       c.connections.Load(),
		ConnectionsMax:    c.connectionsMax.Load(),
		Exchanges:         c.exchanges.Load(),
		Logins:            c.logins.Load(),
		Floods:            c.floods.Load(),
		CallsWhileFlooded: c.callsWhileFlooded.Load(),
		Migrations:        c.migrations.Load(),
		ReferenceErrors:   c.referenceErrors.Load(),
		KeysDuplicated:    c.keysDuplicated.Load(),
		BytesSent:         c.bytesSent.Load(),
		BytesReceived:     c.bytesReceived.Load(),
		BytesUploaded:     c.bytesUploaded.Load(),
		WaitsIgnored:      c.waitsIgnored.Load(),
	}
}

// view returns the response of GET /stats.
func (st *stats) view() statsView {
	st.mu.Lock()
	defer st.mu.Unlock()
	v := statsView{Since: jsonTime{st.since}, Totals: st.counter.view(), Accounts: map[int64]accountView{}}
	for id, a := range st.accounts {
		av := accountView{countView: a.counter.view(), Methods: map[string]methodView{}}
		for name, m := range a.methods {
			av.Methods[name] = methodView{Calls: m.calls, OK: m.ok, Bytes: m.bytes, Errors: maps.Clone(m.errors)}
		}
		v.Accounts[id] = av
	}
	v.Process.CPUSeconds = system.CPUTime().Seconds()
	return v
}

type processView struct {
	CPUSeconds float64 `json:"cpu_seconds"`
}
