package config

import (
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// People returns what the settings say about who may use the library. The catalog knows the rest.
func (s *Settings) People() teleplay.People {
	return teleplay.People{Users: s.AuthUsers, Admins: s.AdminUsers}
}

// allowedIDs is like userIDs, but may also be "*" alone.
type allowedIDs []int64

func (v *allowedIDs) UnmarshalText(b []byte) error {
	if strings.TrimSpace(string(b)) == "*" {
		*v = allowedIDs{teleplay.Everybody}
		return nil
	}
	return (*userIDs)(v).UnmarshalText(b)
}
