package telegram_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func sampleKey(seed byte) telegram.Key {
	k := telegram.Key{Salt: int64(seed) << 40, Home: seed%2 == 0, Flood: time.Unix(1_800_000_000+int64(seed), 0)}
	for i := range k.Value {
		k.Value[i] = seed + byte(i)
	}
	return k
}

func TestKeyStoreReopens(t *testing.T) {
	path := filepath.Join(t.TempDir(), "telegram.keys")
	keys := openKeys(t, path)
	want := map[int]telegram.Key{2: sampleKey(2), 4: sampleKey(5)}
	for dc, k := range want {
		if err := keys.Put(7, dc, k); err != nil {
			t.Fatal(err)
		}
	}
	if err := keys.Put(8, 2, sampleKey(9)); err != nil {
		t.Fatal(err)
	}
	if err := keys.Delete(8, 2, sampleKey(9).Value); err != nil {
		t.Fatal(err)
	}
	again := openKeys(t, path)
	for dc, k := range want {
		got, ok := again.Key(7, dc)
		if !ok || !cmp.Equal(got, k) {
			t.Errorf("the auth key for DC %d is missing or changed after the key store was opened again", dc)
		}
	}
	if _, ok := again.Key(8, 2); ok {
		t.Error("the key store has a deleted auth key again after it was reopened, want that the key stays deleted")
	}
	if home := again.Home(7); home != 2 {
		t.Errorf("the key store has data centre %d as the bot's home, want 2", home)
	}
	info, err := os.Stat(path)
	if err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the key store's file has mode %v, want 0600; error %v", info.Mode(), err)
	}
	if entries, err := os.ReadDir(filepath.Dir(path)); err != nil || len(entries) != 1 {
		t.Errorf("the key store left %d other files in its directory, want none; error %v", len(entries)-1, err)
	}
}

func TestDamagedKeyStore(t *testing.T) {
	path := filepath.Join(t.TempDir(), "telegram.keys")
	keys := openKeys(t, path)
	for _, bot := range []int64{7, 8} {
		if err := keys.Put(bot, 2, sampleKey(3)); err != nil {
			t.Fatal(err)
		}
	}
	good, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	record := (len(good) - 8 - 28) / 2
	bad := map[string][]byte{
		"empty":           {},
		"garbage":         []byte("this is not a key store at all, is it?"),
		"cut by a byte":   good[:len(good)-1],
		"cut by a record": good[:len(good)-record],
		"only the magic":  good[:8],
		"swapped records": bytes.Join([][]byte{good[:8], good[8+record : 8+2*record], good[8 : 8+record], good[8+2*record:]}, nil),
		"too long":        append(bytes.Clone(good), 0),
	}
	for i := 0; i < len(good); i += 61 {
		flipped := bytes.Clone(good)
		flipped[i] ^= 1
		bad[fmt.Sprintf("bit at %d", i)] = flipped
	}
	secret := bytes.Repeat([]byte{7}, 32)
	for name, b := range bad {
		if err := os.WriteFile(path, b, 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := telegram.OpenKeys(path, [][]byte{secret}, "node-1")
		if err == nil || !strings.Contains(err.Error(), path) || !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("damaged key store %q: OpenKeys returned error %v, want ErrInvalid with the file's name", name, err)
		}
		if after, _ := os.ReadFile(path); !bytes.Equal(after, b) {
			t.Errorf("damaged key store %q: OpenKeys changed the file", name)
		}
	}
	if err := os.WriteFile(path, good, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := telegram.OpenKeys(path, [][]byte{bytes.Repeat([]byte{8}, 32)}, "node-1"); err == nil {
		t.Error("OpenKeys opened the key store's file with a wrong secret, want an error")
	}
	if _, err := telegram.OpenKeys(path, [][]byte{secret}, "node-2"); err == nil {
		t.Error("OpenKeys opened the key store's file for another node than the one that wrote it, want an error")
	}
	openKeys(t, path)
}

// TestKeyStoreSecretChange: after a change of the secret, OpenKeys can still read the key store's
// file if it also gets the former secret. Reseal encrypts the file with the new secret.
func TestKeyStoreSecretChange(t *testing.T) {
	path := filepath.Join(t.TempDir(), "telegram.keys")
	if err := openKeys(t, path).Put(1, 2, sampleKey(1)); err != nil {
		t.Fatal(err)
	}
	before, _ := os.ReadFile(path)
	former, present := bytes.Repeat([]byte{7}, 32), bytes.Repeat([]byte{8}, 32)
	keys, err := telegram.OpenKeys(path, [][]byte{present, former}, "node-1")
	if err != nil {
		t.Fatal(err)
	}
	if b, _ := os.ReadFile(path); !bytes.Equal(b, before) {
		t.Error("OpenKeys changed the key store's file, want no change")
	}
	if err := keys.Reseal(); err != nil {
		t.Fatal(err)
	}
	renewed, _ := os.ReadFile(path)
	if keys, err = telegram.OpenKeys(path, [][]byte{present}, "node-1"); err != nil {
		t.Fatal(err)
	}
	if k, ok := keys.Key(1, 2); !ok || k != sampleKey(1) {
		t.Error("the key store lost its auth key or changed it when its secret changed, want the same key")
	}
	if err := keys.Reseal(); err != nil {
		t.Error(err)
	}
	if b, _ := os.ReadFile(path); !bytes.Equal(b, renewed) {
		t.Error("Reseal changed the key store's file although it was already encrypted with the present secret, want no change")
	}
}

func TestKeyStoreConcurrency(t *testing.T) {
	needs.RaceDetector(t)
	path := filepath.Join(t.TempDir(), "telegram.keys")
	keys := openKeys(t, path)
	var all sync.WaitGroup
	for bot := range int64(8) {
		all.Go(func() {
			if err := keys.Put(bot+1, 2, sampleKey(byte(bot))); err != nil {
				t.Error(err)
			}
			keys.Home(bot + 1)
		})
	}
	all.Wait()
	again := openKeys(t, path)
	for bot := range int64(8) {
		if _, ok := again.Key(bot+1, 2); !ok {
			t.Errorf("the auth key of bot %d was lost when several bots stored keys at the same time", bot+1)
		}
	}
}

func TestKeysAreHiddenInLogs(t *testing.T) {
	k := sampleKey(1)
	for _, s := range []string{fmt.Sprint(k), fmt.Sprintf("%v %+v %#v", k, k, k), k.LogValue().String()} {
		if strings.Trim(s, "* ") != "" {
			t.Errorf("an auth key was printed as %q, want only stars", s)
		}
	}
}

// TestOldKeyValueChangesNothing: KeyStore.Delete and KeyStore.Edit do nothing if they get the value
// of an auth key that was already replaced. When a bot's key is deleted, the time before which the
// bot must not log in stays stored.
func TestOldKeyValueChangesNothing(t *testing.T) {
	path := filepath.Join(t.TempDir(), "telegram.keys")
	keys := openKeys(t, path)
	dead, alive := sampleKey(3), sampleKey(5)
	put := func(k telegram.Key) {
		t.Helper()
		if err := keys.Put(7, 2, k); err != nil {
			t.Fatal(err)
		}
	}
	put(dead)
	put(alive)
	fatal := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	fatal(keys.Delete(7, 2, dead.Value))
	fatal(keys.Edit(7, 2, dead.Value, func(k *telegram.Key) { k.Home = true }))
	if k, ok := keys.Key(7, 2); !ok || k != alive {
		t.Error("Delete or Edit with the value of a replaced auth key changed the new key, want no change")
	}
	flood := time.Unix(1_900_000_000, 0)
	fatal(keys.SetFlood(7, flood))
	fatal(keys.Delete(7, 2, alive.Value))
	fatal(keys.Edit(7, 2, alive.Value, func(k *telegram.Key) { k.Home = true }))
	again := openKeys(t, path)
	if _, ok := again.Key(7, 2); ok || again.Home(7) != 0 {
		t.Error("the key store has a deleted auth key again after it was reopened, want that the key stays deleted")
	}
	if got := again.Flood(7); !got.Equal(flood) {
		t.Errorf("the bot must not log in before %v, want %v", got, flood)
	}
	fatal(again.SetFlood(7, time.Time{}))
	if got := again.Flood(7); !got.IsZero() {
		t.Errorf("the bot must not log in before %v, although this limit was removed", got)
	}
}

// The last release has written the file testdata/released.keys.
func TestReleasedKeyStoreOpens(t *testing.T) {
	if got, _ := openKeys(t, "testdata/released.keys").Key(7, 2); !cmp.Equal(got, sampleKey(2)) {
		t.Error("the auth key in the file of the last release is missing or changed")
	}
}
