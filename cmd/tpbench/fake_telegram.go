package main

import (
	"bytes"
	"context"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/teleplay/teleplay/internal/telegram"
)

// fakeTelegram is a fake Telegram that runs as a separate process. The fields with JSON names come
// from GET /info of its control API.
type fakeTelegram struct {
	controlURL  string
	tempDir     string
	keys        *telegram.KeyStore
	stop        func()
	usedBots    int   // how many bots from the beginning of the list Bots are in use; the main bot is the first
	lastCallSeq int64 // sequence number of the latest RPC call that newDownloads has seen

	HomeDC int `json:"home_dc"`
	DCs    []struct {
		ID        int    `json:"id"`
		Addr      string `json:"addr"`
		MediaOnly bool   `json:"media_only"`
	} `json:"dcs"`
	PEM      string `json:"public_key_pem"`
	Bots     []bot  `json:"bots"`
	Channels []struct {
		ID   int64 `json:"id"`
		Peer int64 `json:"peer_id"`
	} `json:"channels"`
	Users []struct {
		ID int64 `json:"id"`
	} `json:"users"`

	dcAddress string // host and port of the bots' home data centre
	publicKey *rsa.PublicKey
}

type bot struct {
	ID    int64  `json:"id"`
	Token string `json:"token"`
}

type jsonObject = map[string]any

// startFakeTelegram starts a fake Telegram that simulates the given network. The fake Telegram has
// a main bot and the given number of helper bots. close ends its process and deletes the temporary
// files of the benchmark. flags are those of telegramCommand.
func startFakeTelegram(ctx context.Context, stderr io.Writer, network networkProfile, bots int, flags ...string) (*fakeTelegram, error) {
	dir, err := os.MkdirTemp("", "tpbench-")
	if err != nil {
		return nil, err
	}
	t := &fakeTelegram{usedBots: 1, tempDir: dir}
	if err := t.start(ctx, stderr, network, bots, flags...); err != nil {
		t.close()
		return nil, err
	}
	return t, nil
}

func (t *fakeTelegram) start(ctx context.Context, stderr io.Writer, network networkProfile, bots int, flags ...string) error {
	control, stop, err := startTelegramProcess(stderr, bots+1, flags...)
	if err != nil {
		return err
	}
	t.controlURL, t.stop = "http://"+control+"/v1", stop
	if err := t.call(ctx, http.MethodGet, "/info", nil, t); err != nil {
		return err
	}
	for _, a := range t.DCs {
		if a.ID == t.HomeDC && !a.MediaOnly {
			t.dcAddress = a.Addr
		}
	}
	block, _ := pem.Decode([]byte(t.PEM))
	if block == nil || t.dcAddress == "" || len(t.Channels) == 0 || len(t.Users) == 0 || len(t.Bots) != bots+1 {
		return errors.New("GET /info of the fake Telegram lacks the public key, the home data centre, a bot, a user or the storage channel")
	}
	if t.publicKey, err = x509.ParsePKCS1PublicKey(block.Bytes); err != nil {
		return err
	}
	// Any secret can encrypt the file with the bots' auth keys, because the keys are only used in
	// this run.
	secret := bytes.Repeat([]byte{1}, 32)
	if t.keys, err = telegram.OpenKeys(filepath.Join(t.tempDir, "telegram.keys"), [][]byte{secret}, "tpbench"); err != nil {
		return err
	}
	if network == profileBench {
		err = t.setNetwork(ctx, network)
	}
	return err
}

// setNetwork makes the fake Telegram simulate another network (delay, rate and slow start) for all
// connections.
func (t *fakeTelegram) setNetwork(ctx context.Context, network networkProfile) error {
	return t.call(ctx, http.MethodPatch, "/network", network.patch(), nil)
}

func (t *fakeTelegram) close() {
	if t.stop != nil {
		t.stop()
	}
	os.RemoveAll(t.tempDir)
}

// call sends a request to the fake Telegram's control API, with the parameter in as JSON body, and
// decodes the response into out. Both parameters may be nil.
func (t *fakeTelegram) call(ctx context.Context, method, path string, in, out any) error {
	return callJSON(ctx, method, t.controlURL+path, "", in, out)
}

// unusedBots returns n bots that no other client uses. The bots need no login: the fake Telegram's
// control API creates their auth keys.
func (t *fakeTelegram) unusedBots(ctx context.Context, n int) ([]bot, error) {
	list := t.Bots[t.usedBots : t.usedBots+n]
	t.usedBots += n
	for _, b := range list {
		if err := t.addKey(ctx, b); err != nil {
			return nil, err
		}
	}
	return list, nil
}

// addKey creates an auth key with which the bot is already logged in, and stores it in t.keys for
// the benchmark's clients.
func (t *fakeTelegram) addKey(ctx context.Context, b bot) error {
	var out struct {
		Key  []byte `json:"auth_key"`
		Salt string `json:"salt"`
	}
	if err := t.call(ctx, http.MethodPost, "/keys", jsonObject{"account": b.ID, "dc": t.HomeDC}, &out); err != nil {
		return err
	}
	k := telegram.Key{Home: true}
	if copy(k.Value[:], out.Key) != len(k.Value) {
		return fmt.Errorf("POST /keys of the fake Telegram returned an invalid auth key of %d bytes", len(out.Key))
	}
	var err error
	if k.Salt, err = strconv.ParseInt(out.Salt, 10, 64); err != nil {
		return err
	}
	return t.keys.Put(b.ID, t.HomeDC, k)
}

// postFile posts a synthetic file to the storage channel and returns the id of its message. The
// fake Telegram stores the file in the bots' home data centre.
func (t *fakeTelegram) postFile(ctx context.Context, seed uint32, size int64) (message int32, err error) {
	item := jsonObject{"media": jsonObject{"kind": "document", "source": jsonObject{"seed": seed, "size": size}, "dc": t.HomeDC}}
	ids, err := t.post(ctx, t.Channels[0].ID, item)
	if err != nil {
		return 0, err
	}
	return ids[0], nil
}

// post posts messages in a channel, and returns their ids.
func (t *fakeTelegram) post(ctx context.Context, channel int64, posts ...jsonObject) (ids []int32, err error) {
	for items := range slices.Chunk(posts, 1000) {
		var out struct{ Messages []struct{ ID int32 } }
		if err := t.call(ctx, http.MethodPost, fmt.Sprintf("/channels/%d/messages", channel), jsonObject{"items": items}, &out); err != nil {
			return nil, err
		}
		for _, m := range out.Messages {
			ids = append(ids, m.ID)
		}
	}
	if len(ids) != len(posts) {
		return nil, fmt.Errorf("posting in a channel made %d messages instead of %d", len(ids), len(posts))
	}
	return ids, nil
}
