package main

import "strings"

// figureLimit has the goal and the limit of a figure. The limit guards against getting worse, and a run fails if it is missed.
// The goal is what TelePlay should reach, and a run only says if it is missed.
type figureLimit struct {
	isMinimum bool
	goal      float64 // 0 = the limit
	limit     float64
	unit      string
}

// meets reports whether a value is at least as good as a goal or a limit.
func (l figureLimit) meets(value, bound float64) bool {
	if l.isMinimum {
		return value >= bound
	}
	return value <= bound
}

// limitOf returns the limit of a figure. Conditions may follow the figure's name, each after a space. The longest key in limits counts.
func limitOf(name string) (figureLimit, bool) {
	l, ok := limits[name]
	if i := strings.LastIndexByte(name, ' '); !ok && i >= 0 {
		return limitOf(name[:i])
	}
	return l, ok
}

// These are the baselines of times and rates. The first three are computed for the simulated network
// "bench" (network_profile.go). The others are measured in turn with the figure.
// The connections' own time is one round trip plus the transfer at their full rate.
const (
	ofConnections = "× the connections' own time"
	ofLanes       = "% of the lanes' rate"
	roundTrips    = "round trips"
	ofBareCall    = "× a bare call to Telegram"
	ofGotd        = "× gotd's client"
	ofPlainServer = "× the plain server"
	ofProxy       = "× the plain proxy"
	ofRelay       = "× the TLS relay"
	ofAPIStream   = "× /api/stream"
	ofSliceCache  = "× nginx's slice cache"
	ofRelease     = "× the last release"
	ofTenth       = "× a tenth of the files"
	ofLimit       = "× the limit"
	ofLine        = "% of the line"
	ofWebServer   = "× the web server"
	ofFillOff     = "× FILL=off"
)

// limits maps the name of a benchmark's figure to the figure's limit. A time or rate has a limit only
// as a ratio to a baseline, so that the limit does not depend on the machine's speed.
// A new limit marks what a household can notice, and leaves room for noise.
//
// cpu_of_stock and serve_without_disk depend on the processor. Their limits are for a Xeon without SHA instructions.
// Both uploaders of upload_of_gotd fill the line, so their ratio is near 1.
//
// proxy_baseline is the time of the plain proxy's seek. Its limit shows that nothing slowed the baseline down.
//
// The limits that end in _filled show that the site was filling while the other viewer was measured.
var limits = map[string]figureLimit{
	"cold_2x4_first_byte_p50":      {limit: 1.1, unit: ofConnections},
	"cold_2x4_first_byte_p95":      {limit: 1.4, unit: ofConnections},
	"cold_2x4_first_64k_p50":       {limit: 1.22, unit: ofConnections},
	"cold_2x4_whole_p50":           {limit: 1.15, unit: ofConnections},
	"cold_2x2_whole_p50":           {limit: 1.15, unit: ofConnections},
	"cold_2x1_whole_p50":           {limit: 1.15, unit: ofConnections},
	"cold_2x4_idle_first_byte_p50": {limit: 1.1, unit: ofConnections},
	"cold_4x1_first_byte_p50":      {limit: 1.7, unit: ofConnections},
	"sustained_2x4":                {isMinimum: true, limit: 95, unit: ofLanes},
	"sustained_4x1":                {isMinimum: true, limit: 95, unit: ofLanes},
	"sustained_main_and_3x1":       {isMinimum: true, limit: 95, unit: ofLanes},
	"cpu_of_stock":                 {goal: 0.55, limit: 0.95, unit: ofGotd},
	"cpu_allocated":                {limit: 2.1, unit: "B/B"},
	"cpu_fake":                     {limit: 0.95, unit: ofGotd},
	"trouble_wrong_bytes":          {limit: 0, unit: "B"},
	"fake_timing_warm":             {limit: 0.2, unit: roundTrips},
	"fake_timing_idle":             {limit: 0.2, unit: roundTrips},
	"proxy_wrong_bytes":            {limit: 0, unit: "B"},
	"proxy_first_seek":             {limit: 0.35, unit: ofProxy},
	"proxy_repeated_seek":          {limit: 1, unit: "% of the plain proxy's time"},
	"proxy_three_viewers":          {limit: 1.05, unit: "× the film"},
	"proxy_baseline":               {limit: 1.3, unit: ofConnections},
	"storm_wrong_bytes":            {limit: 0, unit: "B"},
	"storm_cached_first_byte_p95":  {limit: 2.3, unit: ofPlainServer},
	"storm_cold_first_byte_p50":    {limit: 1.11, unit: ofBareCall},
	"storm_cold_first_byte_p95":    {limit: 1.39, unit: ofBareCall},
	"storm_attached_seek_p50":      {limit: 1.1, unit: "× a stored film"},
	"storm_open_range":             {limit: 5, unit: "MiB"},
	"storm_one_film":               {limit: 1.01, unit: "× the film"},
	"storm_one_chunk":              {limit: 1, unit: "× the chunk"},
	"storm_same_again":             {isMinimum: true, limit: 0.7, unit: ofPlainServer},
	"storm_restart_fetched":        {limit: 0, unit: "B"},
	"memory_wrong_bytes":           {limit: 0, unit: "B"},
	"memory_paused_growth":         {limit: 16, unit: "MB"},
	"memory_paused_fetched":        {limit: 10, unit: "MB"},
	"memory_paused_left":           {limit: 0, unit: "MB"},
	"memory_over_data":             {limit: 1.35, unit: "× the cached data"},
	"memory_stalled":               {limit: 1, unit: "MB"},
	"cluster_wrong_bytes":          {limit: 0, unit: "B"},
	"cluster_one_film":             {limit: 1, unit: "× the film"},
	"cluster_one_film_worst":       {goal: 1, limit: 1.05, unit: "× the film"},
	"cluster_second_node":          {limit: 2.9, unit: ofRelay},
	"cluster_found":                {isMinimum: true, limit: 10, unit: "percentage points more"},
	"serve_cached":                 {goal: 1.15, limit: 1.55, unit: ofSliceCache},
	"serve_cached_reno":            {goal: 1.15, limit: 1.6, unit: ofSliceCache},
	"serve_without_disk":           {goal: 2.2, limit: 2.7, unit: ofSliceCache},
	"serve_first_byte_p99":         {goal: 1.25, limit: 2.15, unit: ofSliceCache},
	"serve_first_byte_p99_reno":    {goal: 1.25, limit: 2.15, unit: ofSliceCache},
	"serve_tls":                    {limit: 0.8, unit: "× nginx"},
	"serve_uncached":               {limit: 1.1, unit: ofRelease},
	"serve_first_from_disk":        {limit: 1.1, unit: ofRelease},
	"serve_webdav":                 {limit: 1.1, unit: ofAPIStream},
	"serve_jellyfin_token":         {limit: 1.1, unit: ofAPIStream},
	"serve_jellyfin_id":            {limit: 1.1, unit: ofAPIStream},
	"evening_failed_parts":         {limit: 0, unit: "parts"},
	"evening_wrong_bytes":          {limit: 0, unit: "B"},
	"evening_outage_skips":         {isMinimum: true, limit: 100, unit: "% of the skips"},
	"evening_outage_rest":          {isMinimum: true, limit: 100, unit: "% of the rest of the episode"},
	"evening_outage_next":          {isMinimum: true, limit: 60, unit: "s of the next episode"},
	"evening_memory":               {limit: 100, unit: "MB more than FILL=off"},
	"evening_fetched":              {limit: 1.01, unit: "× the filled files"},
	"evening_room_three_nodes":     {isMinimum: true, limit: 2.5, unit: "× one node"},
	"evening_room_small_node":      {isMinimum: true, limit: 1, unit: "× three nodes"},
	"evening_seek_first_byte_p95":  {limit: 1.25, unit: ofFillOff},
	"evening_seek_first_mib_p95":   {limit: 1.25, unit: ofFillOff},
	"evening_seek_filled":          {isMinimum: true, limit: 100, unit: "MB"},
	"evening_line_stalls":          {limit: 0, unit: "stalls"},
	"evening_line_filled":          {isMinimum: true, limit: 10, unit: "MB"},
	"evening_player_leaves":        {limit: 1.1, unit: ofFillOff},
	"evening_player_stops":         {limit: 1.1, unit: ofFillOff},
	"evening_last_call":            {limit: 10, unit: roundTrips},
	"settle_import":                {limit: 12, unit: ofTenth},
	"settle_restore":               {limit: 12, unit: ofTenth},
	"settle_scan":                  {limit: 12, unit: ofTenth},
	"small_wrong_bytes":            {limit: 0, unit: "B"},
	"small_stalls":                 {limit: 0, unit: "stalls"},
	"small_memory":                 {limit: smallMemory / 1e6 * 0.9, unit: "MB"},
	"upload_of_line":               {isMinimum: true, limit: 90, unit: "% of the uplink's rate"},
	"upload_of_gotd":               {isMinimum: true, goal: 1, limit: 0.95, unit: ofGotd},
	"upload_node_growth":           {limit: 64, unit: "MB"},
	"upload_slow_bytes":            {limit: 1.1, unit: "× the file"},
	"upload_slow_reply":            {limit: 10, unit: roundTrips},

	"line_seek":                    {limit: 1.6, unit: ofLimit},
	"line_seek_of_web":             {limit: 1, unit: ofWebServer},
	"line_seek_of_web 8mbit/250ms": {limit: 0.75, unit: ofWebServer},
	"line_timeline_of_web":         {limit: 0.4, unit: ofWebServer},
	"line_start_of_web":            {limit: 0.3, unit: ofWebServer},
	"line_resume_of_web":           {limit: 0.3, unit: ofWebServer},
	"line_away_first_minute":       {limit: 2, unit: "stalls"},
	"line_away_later":              {limit: 0, unit: "stalls"},
	"line_away_next_start":         {limit: 0, unit: "stalls"},
	"line_fast_converted":          {limit: 0, unit: "films"},
	"line_recording_adding":        {limit: 15, unit: "MB"},
	"line_recording_start":         {limit: 15, unit: "MB"},
	"line_recording_seek":          {limit: 15, unit: "MB"},
	"line_busy_seek":               {limit: 2, unit: ofLimit},
	"line_second_viewer":           {limit: 2.5, unit: ofLimit},
	"line_fast_seek":               {limit: 1, unit: ofRelease},
	"line_stalls":                  {limit: 1, unit: "stalls"},
	"line_added_delay":             {limit: 100, unit: "ms"},
	"line_free_share":              {isMinimum: true, limit: 80, unit: ofLine},
	"line_rival_stalls":            {limit: 0, unit: "more than the last release"},
	"line_rival_stalled":           {limit: 0, unit: "s more than the last release"},
	"line_rival_share":             {isMinimum: true, limit: 10, unit: ofLine},
	"line_fetched_twice":           {limit: 5, unit: "% of the bytes"},
	"line_calls":                   {limit: 1, unit: "× 10 a second, or 1.2 a MiB"},
	"line_flood_waits":             {limit: 2, unit: "waits"},
	"line_player_errors":           {limit: 0, unit: "errors"},
	"line_failed_cases":            {limit: 0, unit: "cases"},

	// TelePlay's cache may fetch at most this many times as many chunks as a cache that uses S3-FIFO or LRU.
	"policy_of_s3fifo":     {limit: 1.03, unit: "× S3-FIFO"},
	"policy_of_lru":        {limit: 1, unit: "× LRU"},
	"policy_fetched_twice": {limit: 0, unit: "chunks"},
}
