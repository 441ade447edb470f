package api

import (
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const maxDeviceName = access.MaxName

var cleanText = access.CleanText

// device describes the client's device. client is the name of its app.
func (q *request) device(client string) access.Device {
	agent := string(q.UserAgent())
	return access.Device{
		Address:   q.address,
		UserAgent: agent,
		Name:      cleanText(teleplay.DeviceName(agent), maxDeviceName),
		Client:    cleanText(client, maxDeviceName),
	}
}
