package catalog_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestRunSweeps checks that DB.Run deletes expired login codes without any request, and that it
// returns when its context ends.
func TestRunSweeps(t *testing.T) {
	database := catalogtest.SQLite(t, true)
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		d, err := catalog.Open(ctx, catalog.Options{URL: database.URL})
		if err != nil {
			t.Fatal(err)
		}
		defer d.Close()
		hash := []byte("the hash of a code's secret, 32b")
		if _, err := d.AddCode(ctx,
			teleplay.LoginCode{Kind: teleplay.DeviceCode, DeviceHash: hash, Address: "a", Match: 10, Expires: time.Now().Add(10 * time.Minute)}); err != nil {
			t.Fatal(err)
		}
		done := make(chan error)
		go func() { done <- d.Run(ctx) }()
		time.Sleep(24*time.Hour + time.Second)
		synctest.Wait()
		if c, err := d.Code(ctx, teleplay.CodeClaim{DeviceHash: hash}); err == nil {
			t.Errorf("after a day the login code still exists, with the state %s", c.State)
		}
		cancel()
		if err := <-done; err != nil {
			t.Errorf("Run returned the error %v", err)
		}
	})
}
