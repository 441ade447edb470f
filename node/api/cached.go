package api

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Connection describes the way from the nodes of one site to Telegram.
type Connection struct {
	Telegram bool  // whether a node that downloads for the site reaches Telegram
	Rate     int64 // bytes per second that downloads reach; 0 = unknown
}

// cacheRoutes tell players what a site has of a file, and whether it can get the rest.
type cacheRoutes struct {
	ranges     func(site string, f teleplay.File) []teleplay.Range // Options.Cached
	connection func(site string) Connection                        // Options.Connection
}

func newCacheRoutes(o Options) cacheRoutes {
	rt := cacheRoutes{o.Cached, o.Connection}
	if rt.ranges == nil {
		rt.ranges = func(string, teleplay.File) []teleplay.Range { return nil }
	}
	if rt.connection == nil {
		rt.connection = func(string) Connection { return Connection{Telegram: true} }
	}
	return rt
}

// isCutOff implements library.Streams.CutOff for the site of this node.
func (rt cacheRoutes) isCutOff(f teleplay.File) bool {
	return !rt.connection("").Telegram && !rt.isAtHome("", f)
}

// isAtHome implements library.Streams.AtHome.
func (rt cacheRoutes) isAtHome(site string, f teleplay.File) bool {
	return slices.Contains(rt.ranges(site, f), teleplay.Range{Length: f.Size})
}

type connectionJSON struct {
	Telegram bool `json:"telegram"`
}

type cachedJSON struct {
	Size     int64           `json:"size"`
	Ranges   []byteRangeJSON `json:"ranges"`
	Telegram bool            `json:"telegram"`
	Rate     int64           `json:"rate"`
}

type byteRangeJSON struct {
	Start int64 `json:"start"`
	End   int64 `json:"end"` // the first byte after the range
}

type keyframesJSON struct {
	Times   []float64 `json:"times"`
	Offsets []int64   `json:"offsets"`
}

// getKeyframes handles GET /api/files/{id}/keyframes.
func (cacheRoutes) getKeyframes(ctx context.Context, q *request, id int32) error {
	landings, err := q.library().Landings(ctx, q.viewer, q.site(), id)
	out := keyframesJSON{[]float64{}, []int64{}}
	for _, k := range landings {
		out.Times, out.Offsets = append(out.Times, k.Time), append(out.Offsets, k.Offset)
	}
	return q.respond(200, out, err)
}

// getConnection handles GET /api/connection.
func (rt cacheRoutes) getConnection(_ context.Context, q *request) error {
	return q.respond(200, connectionJSON{rt.connection(q.site()).Telegram}, nil)
}

// getCached handles GET /api/files/{id}/cached. It asks neither Telegram nor another node, so it also
// responds at once during an outage.
func (rt cacheRoutes) getCached(ctx context.Context, q *request, id int32) error {
	f, err := q.view().File(ctx, id)
	if err != nil {
		return err
	}
	site := q.site()
	c := rt.connection(site)
	ranges := slicesx.Map(rt.ranges(site, f), func(r teleplay.Range) byteRangeJSON { return byteRangeJSON{r.Start, r.End()} })
	return q.respond(200, cachedJSON{f.Size, ranges, c.Telegram, c.Rate}, nil)
}
