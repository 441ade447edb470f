package api

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/texts"
)

// The methods in this file read the parameters in the URL of a request. Those without an error result
// store the first error in q.invalid, so a handler reads all its parameters and then checks that field once.

// pathID returns the ID in the path of the request's URL. It must be from 1 to 2147483647.
func (q *request) pathID() (int32, error) {
	s, _ := q.UserValue("id").(string)
	id, ok := access.ParseID(s)
	if !ok || id == 0 {
		return 0, invalidField("id", "an ID must be an integer from 1 to 2147483647")
	}
	return id, nil
}

// withID returns a handler that passes the ID in the path to h.
func withID(h func(ctx context.Context, q *request, id int32) error) handler {
	return func(ctx context.Context, q *request) error {
		id, err := q.pathID()
		if err != nil {
			return err
		}
		return h(ctx, q, id)
	}
}

func invalidFolder(field string) error {
	return invalidField(field, "a folder ID must be an integer from 0 to 2147483647; 0 is the root folder")
}

// queryParam returns the value of a parameter in the request's URL, or nil if the URL does not have
// the parameter.
func (q *request) queryParam(name string) *string {
	args := q.QueryArgs()
	if !args.Has(name) {
		return nil
	}
	s := string(args.Peek(name))
	return &s
}

// refuse stores err in q.invalid, unless an earlier parameter was invalid.
func (q *request) refuse(err error) { q.invalid = cmp.Or(q.invalid, err) }

// queryText returns the value of a parameter, or "" if it is missing.
func (q *request) queryText(name string) string { return string(q.QueryArgs().Peek(name)) }

// pathFolder returns the folder ID in the path.
func (q *request) pathFolder() int32 {
	s, _ := q.UserValue("id").(string)
	return q.folderID("id", s)
}

// queryFolder returns the folder ID in a parameter, or nil if the parameter is missing.
func (q *request) queryFolder(name string) *int32 {
	if s := q.queryParam(name); s != nil {
		return new(q.folderID(name, *s))
	}
	return nil
}

// folderID reads the ID of a folder; 0 is the root folder.
func (q *request) folderID(name, text string) int32 {
	id, ok := access.ParseID(text)
	if !ok {
		q.refuse(invalidFolder(name))
	}
	return id
}

// queryPage returns the parameters page and per_page.
func (q *request) queryPage() (page, perPage int) {
	return q.queryInt("page", 1, 1, 1<<31-1), q.queryInt("per_page", 20, 1, 100)
}

const (
	maxPartSize   = 100
	maxPartOffset = 10_000_000
)

// queryPart returns the parameters offset and limit of a list that older apps read whole. paged is false if both are missing.
func (q *request) queryPart() (offset, limit int, paged bool) {
	paged = q.QueryArgs().Has("offset") || q.QueryArgs().Has("limit")
	return q.queryInt("offset", 0, 0, maxPartOffset), q.queryInt("limit", maxPartSize, 1, maxPartSize), paged
}

// queryIDs returns the IDs in a parameter, or nil if the parameter is missing.
func (q *request) queryIDs(name string, most int) (ids []int32) {
	if !q.QueryArgs().Has(name) {
		return nil
	}
	for text := range strings.SplitSeq(q.queryText(name), ",") {
		id, ok := access.ParseID(text)
		if ids = append(ids, id); !ok || id == 0 || len(ids) > most {
			q.refuse(invalidField(name, fmt.Sprintf("%s must have 1 to %d IDs, separated by commas", name, most)))
			return nil
		}
	}
	return ids
}

// queryInt returns the integer from lo to hi in a parameter, or def if the parameter is missing.
func (q *request) queryInt(name string, def, lo, hi int) int {
	s := q.queryParam(name)
	if s == nil {
		return def
	}
	n, ok := access.ParseID(*s)
	if !ok || int(n) < lo || int(n) > hi {
		q.refuse(invalidField(name, name+" must be an integer from "+strconv.Itoa(lo)+" to "+strconv.Itoa(hi)))
	}
	return int(n)
}

// querySearch returns the search text of at most 256 bytes in a parameter, or "" if the parameter is missing.
func (q *request) querySearch(name string) string {
	s := q.queryText(name)
	if len(s) > 256 {
		q.refuse(invalidInput(name, texts.New("the search text must have at most 256 bytes")))
	}
	return s
}

// queryFlag returns whether a parameter is 1 or true. It returns false if the parameter is missing.
func (q *request) queryFlag(name string) bool {
	flag := q.queryOptionalFlag(name)
	return flag != nil && *flag
}

// queryOptionalFlag does what queryFlag does, but returns nil if the parameter is missing.
func (q *request) queryOptionalFlag(name string) *bool {
	s := q.queryParam(name)
	if s == nil {
		return nil
	}
	flag := *s == "1" || *s == "true"
	if !flag && *s != "0" && *s != "false" {
		q.refuse(invalidField(name, name+" must be 0, 1, false or true"))
	}
	return &flag
}

// querySize returns the number of bytes in a parameter, or nil if the parameter is missing.
func (q *request) querySize(name string) *int64 {
	s := q.queryParam(name)
	if s == nil {
		return nil
	}
	size, err := strconv.ParseUint(*s, 10, 63)
	if err != nil {
		q.refuse(invalidField(name, name+" must be a whole number of bytes, 0 or more"))
	}
	return new(int64(size))
}

// queryEnum returns the value of a parameter, which must be one of the allowed words, or "" if the
// parameter is missing or empty.
func (q *request) queryEnum(name string, allowed ...string) string {
	s := q.queryText(name)
	if s != "" && !slices.Contains(allowed, s) {
		q.refuse(invalidField(name, name+" must be one of "+strings.Join(allowed, ", ")))
	}
	return s
}
