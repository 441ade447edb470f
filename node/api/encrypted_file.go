package api

import (
	"encoding/json"
	"fmt"
	"os"

	"github.com/teleplay/teleplay/atomicfile"
)

// writeFile stores v in a file as JSON, encrypted and authenticated with the current keys. aad names
// the kind of file, so that no file can be passed off as one of another kind.
func (r keyring) writeFile(path, aad string, v any) error {
	b, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return atomicfile.Write(path, r[0].ended.Seal(nil, nil, b, []byte(aad)))
}

// readFile reads into v what writeFile has stored with the current or the previous keys.
func (r keyring) readFile(path, aad string, v any) error {
	b, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	for _, k := range r {
		if plain, err := k.ended.Open(nil, nil, b, []byte(aad)); err == nil {
			return json.Unmarshal(plain, v)
		}
	}
	return fmt.Errorf("the file %s is damaged or was encrypted with another JWT_SECRET", path)
}
