package sqldb

import (
	"encoding/json"
	"strconv"
	"strings"
	"unicode/utf8"
)

// ValidTexts replaces invalid UTF-8 and NUL bytes by U+FFFD in the texts among the arguments of a
// query, because PostgreSQL refuses them. Clients can send such bytes, for example in a User-Agent
// or a search. The same bytes always give the same text, so a later query with them finds the row.
func ValidTexts(args []any) []any {
	for i, a := range args {
		if s, ok := a.(string); ok && (strings.IndexByte(s, 0) >= 0 || !utf8.ValidString(s)) {
			args[i] = strings.ReplaceAll(strings.ToValidUTF8(s, "\uFFFD"), "\x00", "\uFFFD")
		}
	}
	return args
}

// Placeholders returns n placeholders of an SQL query, separated by commas. The first one has the
// number from: placeholders(2, 3) returns "$2,$3,$4".
func Placeholders(from, n int) string {
	var b strings.Builder
	for i := range n {
		if i > 0 {
			b.WriteByte(',')
		}
		b.WriteByte('$')
		b.WriteString(strconv.Itoa(from + i))
	}
	return b.String()
}

// JSONList returns ids as a JSON list, which Dialect.InList expects.
func JSONList(ids ...int32) string {
	b, _ := json.Marshal(append([]int32{}, ids...))
	return string(b)
}

// JSONTable returns rows as a JSON list of lists, which Dialect.JSONRows expects.
func JSONTable[Row any](rows []Row) string {
	text, _ := json.Marshal(append([]Row{}, rows...))
	return string(text)
}

// JSONInt returns the SQL for a column of a JSONTable that has numbers. The plus removes the affinity of the
// cast, with which SQLite would not use an index on an expression such as coalesce(folder_id, 0).
func JSONInt(column rune) string { return `+CAST(j.value ->> ` + string('0'+column) + ` AS INTEGER)` }
