package posts

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"testing"
)

func TestKeysInJSON(t *testing.T) {
	keys := map[Key]Key{{57, 0}: {57, 0}, {-57, 9}: {-57, 9}}
	if b, _ := json.Marshal(keys); string(b) != `{"-57_9":"-57_9","57":57}` {
		t.Errorf("the format has changed to %s", b)
	}
	for random := rand.New(rand.NewPCG(1, 2)); len(keys) < 1000; {
		keys[Key{int32(random.Uint32()), uint16(random.Uint32())}] = Key{Number: random.Int32()}
	}
	var read map[Key]Key
	b, _ := json.Marshal(keys)
	if err := json.Unmarshal(b, &read); err != nil || !maps.Equal(read, keys) {
		t.Errorf("keys change in JSON; error %v", err)
	}
	for _, text := range []string{"", "_", "-1_", "-1_65536", "-1_-1", "-1_1_1", "2147483648", "1.0"} {
		if new(Key).UnmarshalText([]byte(text)) == nil {
			t.Errorf("%q was read as a key", text)
		}
	}
}

func FuzzKeyText(f *testing.F) {
	f.Add([]byte("-57_9"))
	f.Fuzz(func(t *testing.T, text []byte) {
		var key, again Key
		if key.UnmarshalText(text) == nil && (again.UnmarshalText(key.Append(nil)) != nil || again != key) {
			t.Errorf("the key %v becomes %v", key, again)
		}
	})
}
