package api

import (
	"cmp"
	"context"
	"io"
	"strings"
	"sync"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/texts/languages"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
	"github.com/teleplay/teleplay/node/api/internal/headers"
	"github.com/teleplay/teleplay/node/api/internal/httpbody"
)

// maxArchive is how many files a client may ask for in one archive. Their IDs fit into a URL that proxies accept.
const maxArchive = 500

// downloadArchive handles GET /api/archive: it sends files and their subtitles as one ZIP file.
func (rt *streamRoutes) downloadArchive(ctx context.Context, q *request) error {
	var ids []int32
	for text := range strings.SplitSeq(string(q.QueryArgs().Peek("file_ids")), ",") {
		id, ok := access.ParseID(text)
		if ids = append(ids, id); !ok || id == 0 || len(ids) > maxArchive {
			return invalidField("file_ids", "file_ids must have 1 to 500 IDs, separated by commas")
		}
	}
	files, err := q.view().WithSubtitles(ctx, ids)
	if err != nil {
		return err
	}
	paths, err := q.view().ArchivePaths(ctx, files)
	if err != nil {
		return err
	}
	chosen, err := q.view().TextLanguage(ctx)
	if err != nil {
		return err
	}
	language := languages.Accepted(cmp.Or(chosen, string(q.Request.Header.Peek("Accept-Language"))))
	transfer, err := rt.begin(q, files[0])
	if err != nil {
		return err
	}
	reading, cancel := context.WithCancel(rt.whileRunning)
	stopWatching := rt.disconnects.watch(q, cancel)
	b := archiveBody{transfer.Archive(reading, files, paths, language), sync.OnceFunc(func() { stopWatching(); cancel(); transfer.End() })}
	if c := clientconn.Find(q.Conn()); c != nil {
		c.SetStallTimeout(clientconn.StreamStall)
	}
	name := "TelePlay"
	if given := q.queryParam("name"); given != nil && strings.TrimSpace(*given) != "" {
		name = cleanText(*given, 200)
	}
	h := &q.Response.Header
	h.SetContentType("application/zip")
	h.Set("Content-Disposition", headers.ContentDisposition(library.SafeFileName(name)+".zip", false))
	h.Set("Cache-Control", "no-store")
	h.Set("X-Accel-Buffering", "no")
	httpbody.SetEndless(q.RequestCtx, b)
	return nil
}

type archiveBody struct {
	io.Reader
	close func()
}

func (b archiveBody) Close() error {
	b.close()
	return nil
}
