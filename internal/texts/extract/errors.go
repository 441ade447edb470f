package extract

import (
	"slices"
	"strings"
)

// errorFunctions make an error from an English detail. A constant detail is a text, too.
var errorFunctions = map[string]signature{"Fail": {text: 3}, "MapNoRows": {text: 2}}

// englishErrors has the beginnings of the paths whose errors only operators and other programs get.
var englishErrors = []string{
	"internal/backup/", "cmd/", "node/fill", "ring/",
	"internal/telegram/fake/", "internal/telegram/app_check.go", "internal/telegram/key_store.go",
	"catalog/internal/backups/", "catalog/internal/oldimport/", "catalog/internal/moves/", "catalog/internal/nodes/",
	"catalog/switch_channel.go", "catalog/internal/chat/binding.go", "catalog/internal/sqldb/database_url.go", "catalog/internal/sqldb/schema.go",
	"internal/apps/", "internal/config/", "internal/keep/inventory/", "internal/keep/worker.go",
	"internal/move/homecopy/", "internal/cluster/", "internal/health/", "internal/leader/", "internal/server/", "internal/settings/",
	"internal/testkit/",
}

// HasViewerErrors reports whether the details of the errors in a Go file are translated.
func HasViewerErrors(path string) bool {
	return !slices.ContainsFunc(englishErrors, func(prefix string) bool { return strings.HasPrefix(path, prefix) })
}
