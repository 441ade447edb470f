package config

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/internal/posts"
)

// The setting may name each channel that the library has had. Any other channel is another library.
func TestSettingNamesAnyStorageChannel(t *testing.T) {
	const first, second, third, other = -1001000000001, -1001000000002, -1001000000003, -1001000000004
	dir := t.TempDir()
	check := func(setting, identity, current int64) *Settings {
		t.Helper()
		s, _, _ := Parse(map[string]string{"DATA_DIR": dir, channelSetting: fmt.Sprint(setting)}, nil, nil)
		if int64(s.Channel) != identity || s.ForFollowers[channelSetting] != fmt.Sprint(identity) || s.Storage().Current() != current {
			t.Errorf("with %d the channel is %d, for followers %s, and the storage %v; want %d, and %d as the current one",
				setting, s.Channel, s.ForFollowers[channelSetting], s.Storage(), identity, current)
		}
		return &s
	}
	if err := check(third, third, third).SaveStorage(posts.Storage{First: first, Later: []int64{second, third}}); err != nil {
		t.Fatal(err)
	}
	for _, setting := range []int64{first, second, third} {
		if given := check(setting, first, third).GivenChannel(); given != setting {
			t.Errorf("the given channel is %d, want %d", given, setting)
		}
	}
	if s, _ := check(other, other, other).Merge(fmt.Appendf(nil, `{%q:"%d"}`, channelSetting, third)); s.Channel != third || s.Storage().First != third {
		t.Errorf("the leader's library has begun in %d, but the follower takes %d for its first channel", third, s.Channel)
	}
	if err := os.WriteFile(filepath.Join(dir, StorageFile), []byte(`{"later":[-1001000000002]}`), 0o600); err != nil {
		t.Fatal(err)
	}
	check(second, second, second)
}
