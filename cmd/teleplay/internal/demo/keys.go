package demo

import (
	"context"
	"encoding/base64"
	"fmt"
	"net/http"
	"os"
	"path/filepath"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/telegram"
)

// StoreAuthKeys gets auth keys for all bots from the fake Telegram, and writes them into the node's
// key store. So the node starts faster, because it need not create these keys itself. Keys from an
// earlier run of the demo are kept if they can be decrypted.
func StoreAuthKeys(ctx context.Context, control ControlAPI, tg FakeReady, dir, secret string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	var info struct {
		HomeDC int `json:"home_dc"`
		DCs    []struct {
			ID        int  `json:"id"`
			MediaOnly bool `json:"media_only"`
		} `json:"dcs"`
	}
	if err := control.Do(ctx, http.MethodGet, "/info", nil, &info); err != nil {
		return err
	}
	file := filepath.Join(dir, "telegram.keys")
	open := func() (*telegram.KeyStore, error) {
		return telegram.OpenKeys(file, [][]byte{config.SealingKey(secret)}, config.KeyStoreName)
	}
	keys, err := open()
	if err != nil { // the stored auth keys cannot be decrypted, for example because an earlier version of the demo did not keep its secret
		if err := os.Remove(file); err != nil {
			return err
		}
		if keys, err = open(); err != nil {
			return err
		}
	}
	for _, bot := range tg.Bots {
		for _, dc := range info.DCs {
			if _, have := keys.Key(bot.ID, dc.ID); have || dc.MediaOnly {
				continue
			}
			k, err := createAuthKey(ctx, control, bot.ID, dc.ID)
			if err != nil {
				return err
			}
			k.Home = dc.ID == info.HomeDC
			if err := keys.Put(bot.ID, dc.ID, k); err != nil {
				return err
			}
		}
	}
	return nil
}

func createAuthKey(ctx context.Context, control ControlAPI, bot int64, dc int) (telegram.Key, error) {
	var out struct {
		AuthKey string `json:"auth_key"`
		Salt    int64  `json:"salt,string"`
	}
	in := map[string]any{"account": bot, "dc": dc}
	if err := control.Do(ctx, http.MethodPost, "/keys", in, &out); err != nil {
		return telegram.Key{}, err
	}
	k := telegram.Key{Salt: out.Salt}
	raw, err := base64.StdEncoding.DecodeString(out.AuthKey)
	if err != nil || copy(k.Value[:], raw) != len(k.Value) {
		return k, fmt.Errorf("the fake Telegram returned an invalid auth key of %d bytes for POST /keys", len(raw))
	}
	return k, nil
}
