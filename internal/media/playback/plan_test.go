package playback_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/textstest"
)

const (
	chromium = "mp4,mkv,webm,hls,h264,h264-10,av1,av1-10,vp9,vp9-10,vp8,aac,mp3,opus,vorbis,flac,pcm,pgs"
	firefox  = "mp4,webm,hls,h264,av1,av1-10,vp9,vp9-10,vp8,aac,mp3,opus,vorbis,flac,pgs"
	safari   = "mp4,hls,h264,hevc,hevc-10,aac,mp3,flac,ac3,eac3,surround,hdr,dolby-vision,pgs"
	oldTV    = "mp4,hls,h264,aac,mp3,max-1080"
	android  = "mp4,mkv,webm,ts,stream,h264,hevc,hevc-10,vp9,mpeg2,aac,mp3,opus,flac,ac3,surround,hdr,pgs,vobsub,tracks"
)

var able = playback.Converters{Sound: true, Picture: true, ToneMap: true}

// film returns a film of 1080p with an index. It has a subtitle track of each kind.
func film(container, video, audio string, channels int, change ...func(*facts.Facts)) facts.Facts {
	f := facts.Facts{
		Container: container, Duration: 6000, Bitrate: 8_000_000, Indexed: true,
		Video:     []facts.Track{{Codec: video, Width: 1920, Height: 1080, BitDepth: 8, Chroma: "420"}},
		Subtitles: []facts.Track{{Codec: "srt"}, {Codec: "pgs"}, {Codec: "vobsub"}},
	}
	if audio != "" {
		f.Audio = []facts.Track{{Codec: audio, Channels: channels}}
	}
	for _, c := range change {
		c(&f)
	}
	return f
}

func noIndex(f *facts.Facts)    { f.Indexed = false }
func fragmented(f *facts.Facts) { f.Fragmented = true }

func size(width, height int) func(*facts.Facts) {
	return func(f *facts.Facts) { f.Video[0].Width, f.Video[0].Height = width, height }
}

func hdr(kind string) func(*facts.Facts) {
	return func(f *facts.Facts) { f.Video[0].BitDepth, f.Video[0].HDR = 10, kind }
}

// plain is the wish for the first sound, if there is one, and nothing else.
func plain(f facts.Facts) playback.Wish {
	return playback.Wish{Audio: min(len(f.Audio), 1) - 1, Subtitle: playback.None}
}

// steps returns the steps before the external player: "direct" or their versions, with "!" after a flawed one.
func steps(p playback.Plan) string {
	var words []string
	for _, s := range p.Steps[:len(p.Steps)-1] {
		word := string(s.Kind)
		if s.Version != nil {
			word = s.Version.String()
		}
		if s.Flawed {
			word += "!"
		}
		words = append(words, word)
	}
	return strings.Join(words, " ")
}

func TestPlansOfFiveClients(t *testing.T) {
	const (
		all     = "direct copy-copy0 copy-stereo0 1080-stereo0"
		copied  = "copy-copy0 copy-stereo0 1080-stereo0"
		sound   = "copy-stereo0 1080-stereo0"
		picture = "1080-stereo0"
		late    = copied + " direct!"
		dolby   = "copy-dolby0 copy-stereo0 1080-dolby0 1080-stereo0"
		passed  = "copy-copy0 copy-dolby0 copy-stereo0 1080-copy0 1080-stereo0"
	)
	for name, c := range map[string]struct {
		film facts.Facts
		want [5]string // for Chromium, Firefox, Safari, the old TV and Android
	}{
		"MP4":        {film("mp4", "h264", "aac", 2), [5]string{all, all, all, all, all}},
		"MKV":        {film("mkv", "h264", "aac", 2), [5]string{all, copied, copied, copied, all}},
		"no sound":   {film("mkv", "h264", "", 0), [5]string{"direct copy 1080", "copy 1080", "copy 1080", "copy 1080", "direct copy 1080"}},
		"Dolby Plus": {film("mkv", "h264", "eac3", 6), [5]string{sound, sound, passed, sound, dolby}},
		"Dolby":      {film("mp4", "h264", "ac3", 6), [5]string{sound, sound, "direct " + passed, sound, "direct " + passed}},
		"DTS":        {film("mkv", "h264", "dts", 6), [5]string{sound, sound, dolby, sound, dolby}},
		"Vorbis":     {film("webm", "vp9", "vorbis", 2), [5]string{"direct " + sound, "direct " + sound, picture, picture, sound}},
		"VP8":        {film("webm", "vp8", "opus", 2), [5]string{"direct " + picture, "direct " + picture, picture, picture, picture}},
		"a phone":    {film("mp4", "hevc", "aac", 2, size(1080, 1920)), [5]string{picture, picture, all, picture, all}},
		"4K":         {film("mp4", "h264", "aac", 2, size(3840, 1600)), [5]string{all, all, all, picture, all}},
		"HDR": {film("mp4", "av1", "aac", 2, hdr(facts.HDR10)),
			[5]string{picture + " direct! copy-copy0! copy-stereo0!", picture + " direct! copy-copy0! copy-stereo0!", picture, picture, picture}},
		"HDR in 4K":     {film("mp4", "av1", "aac", 2, hdr(facts.HLG), size(3840, 2160)), [5]string{all, all, picture, picture, picture}},
		"HEVC with HDR": {film("mkv", "hevc", "aac", 2, hdr(facts.HDR10)), [5]string{picture, picture, copied, picture, all}},
		"Dolby Vision": {film("mp4", "hevc", "aac", 2, hdr(facts.DolbyVision)),
			[5]string{"direct!", "direct!", "direct copy-copy0 copy-stereo0", "direct!", "direct!"}},
		"10 bits": {film("mkv", "h264", "aac", 2, func(f *facts.Facts) { f.Video[0].BitDepth = 10 }), [5]string{all, picture, picture, picture, picture}},
		"4:2:2": {film("mp4", "h264", "aac", 2, func(f *facts.Facts) { f.Video[0].Chroma = "422" }),
			[5]string{picture, picture, picture, picture, picture}},
		"a broadcast":   {film("ts", "h264", "aac", 2, noIndex), [5]string{picture, picture, picture, picture, "direct " + picture}},
		"MKV, no index": {film("mkv", "h264", "aac", 2, noIndex), [5]string{picture + " direct!", picture, picture, picture, picture + " direct!"}},
		"a late start":  {film("mp4", "h264", "aac", 2, func(f *facts.Facts) { f.Start = 600 }), [5]string{late, late, late, late, late}},
		"a recording":   {film("mp4", "h264", "aac", 2, fragmented), [5]string{late, late, late, late, late}},
		"a short one":   {film("mp4", "h264", "aac", 2, fragmented, func(f *facts.Facts) { f.Duration = 10 }), [5]string{all, all, all, all, all}},
		"DivX": {film("avi", "mpeg4", "mp3", 2, noIndex, size(640, 352)),
			[5]string{"360-stereo0", "360-stereo0", "360-stereo0", "360-stereo0", "360-stereo0"}},
		"a DVD": {film("ps", "mpeg2", "ac3", 6, noIndex, size(720, 576)),
			[5]string{"720-stereo0", "720-stereo0", "720-copy0 720-stereo0", "720-stereo0", "720-copy0 720-stereo0"}},
	} {
		for i, can := range []string{chromium, firefox, safari, oldTV, android} {
			if got := steps(playback.NewPlan(c.film, playback.ParseClient(can), plain(c.film), able)); got != c.want[i] {
				t.Errorf("%s, %s: got %q, want %q", name, []string{"Chromium", "Firefox", "Safari", "old TV", "Android"}[i], got, c.want[i])
			}
		}
	}
}

func TestWishes(t *testing.T) {
	f := film("mkv", "h264", "aac", 2, func(f *facts.Facts) { f.Audio = append(f.Audio, facts.Track{Codec: "dts", Channels: 6}) })
	for _, c := range []struct {
		can  string
		wish playback.Wish
		want string
	}{
		{chromium, playback.Wish{Audio: 1, Subtitle: 0}, "copy-stereo1 1080-stereo1"},
		{chromium + ",surround", playback.Wish{Audio: 1, Subtitle: 1}, "copy-surround1 copy-stereo1 1080-surround1 1080-stereo1"},
		{chromium, playback.Wish{Subtitle: 2}, "1080-stereo0-burn2 direct! copy-copy0! copy-stereo0!"},
		{oldTV, playback.Wish{Subtitle: 1}, "1080-stereo0-burn1 copy-copy0! copy-stereo0!"},
		{android, playback.Wish{Subtitle: 1}, "direct 1080-stereo0-burn1 copy-copy0! copy-stereo0!"},
		{chromium, playback.Wish{Quality: 1080}, "direct copy-copy0 copy-stereo0 1080-stereo0"},
		{android, playback.Wish{Audio: 1, Quality: 720}, "720-dolby1 720-stereo1"},
		{android, playback.Wish{Audio: 1, Subtitle: 2, Quality: 500}, "480-stereo1-burn2"},
		{"mkv,h264,aac", playback.Wish{Quality: 360}, "direct"},
	} {
		if got := steps(playback.NewPlan(f, playback.ParseClient(c.can), c.wish, able)); got != c.want {
			t.Errorf("%+v for %s: got %q, want %q", c.wish, c.can, got, c.want)
		}
	}
}

func TestWordsOfDeviceProfiles(t *testing.T) {
	const (
		device = "mp4,hls,h264,hevc,hevc-10,av1,aac,ac3,eac3,opus,surround,hdr,dolby-vision,"
		listed = "hls-codecs,hls-h264,hls-aac"
	)
	extendedAAC := film("mkv", "h264", "aac", 2)
	extendedAAC.Audio[0].CodecString = "mp4a.40.42"
	for _, c := range []struct {
		words string
		film  facts.Facts
		want  string
	}{
		{"ts-segments", film("mp4", "h264", "aac", 2), "direct copy-copy0-ts copy-stereo0-ts 1080-stereo0-ts"},
		{"ts-segments", film("mkv", "hevc", "eac3", 6), "copy-copy0-ts copy-dolby0-ts copy-stereo0-ts 1080-copy0-ts 1080-stereo0-ts"},
		{"ts-segments", extendedAAC, "copy-stereo0-ts 1080-stereo0-ts"},
		{"ts-segments", film("mkv", "h264", "", 0), "copy-ts 1080-ts"},
		{"ts-segments", film("mkv", "h264", "opus", 2), "copy-stereo0-ts 1080-stereo0-ts"},
		{"ts-segments", film("mkv", "av1", "opus", 6), "1080-dolby0-ts 1080-stereo0-ts"},
		{"ts-segments", film("mkv", "hevc", "aac", 2, hdr(facts.DolbyVision)), "direct!"},
		{"ts-segments", film("mkv", "hevc", "aac", 2, func(f *facts.Facts) { f.Video[0].Rotation = 90 }), "1080-stereo0-ts"},
		{listed, film("mp4", "hevc", "eac3", 6), "direct 1080-surround0 1080-stereo0"},
		{listed + ",hls-hevc", film("mkv", "hevc", "eac3", 6), "copy-surround0 copy-stereo0 1080-surround0 1080-stereo0"},
		{listed + ",hls-ac3", film("mkv", "h264", "eac3", 6), "copy-dolby0 copy-stereo0 1080-dolby0 1080-stereo0"},
		{listed + ",hls-eac3", film("mkv", "h264", "eac3", 6), "copy-copy0 copy-surround0 copy-stereo0 1080-copy0 1080-stereo0"},
		{listed + ",hls-vp9,hls-flac", film("mkv", "vp9", "flac", 2), "1080-stereo0"},
		{listed + ",hls-opus,ts-segments", film("mkv", "h264", "opus", 2), "copy-stereo0-ts 1080-stereo0-ts"},
		{"zero-segments", film("mp4", "h264", "aac", 2), "direct copy-copy0-zero copy-stereo0-zero 1080-stereo0-zero"},
		{"zero-segments,ts-segments", film("mkv", "h264", "", 0), "copy-ts 1080-ts"},
		{"no-direct", film("mp4", "h264", "aac", 2), "copy-copy0 copy-stereo0 1080-stereo0"},
		{"no-direct", film("mp4", "h264", "aac", 2, func(f *facts.Facts) { f.Start = 600 }), "copy-copy0 copy-stereo0 1080-stereo0"},
		{"no-direct", film("mp4", "h264", "aac", 2, func(f *facts.Facts) { f.Duration = 0 }), "direct"},
	} {
		if got := steps(playback.NewPlan(c.film, playback.ParseClient(device+c.words), plain(c.film), able)); got != c.want {
			t.Errorf("%s, %+v, %+v: got %q, want %q", c.words, c.film.Video, c.film.Audio, got, c.want)
		}
	}
}

func TestASecondSoundInABroadcastNeedsAClientThatChoosesTracks(t *testing.T) {
	f := film("ts", "h264", "aac", 2, noIndex, func(f *facts.Facts) { f.Audio = append(f.Audio, f.Audio[0]) })
	for can, want := range map[string]string{android: "direct 1080-stereo1", oldTV + ",ts": "1080-stereo1"} {
		if got := steps(playback.NewPlan(f, playback.ParseClient(can), playback.Wish{Audio: 1, Subtitle: playback.None}, able)); got != want {
			t.Errorf("%s: got %q, want %q", can, got, want)
		}
	}
}

func TestQualitiesNeedLessBandwidthThanTheFilm(t *testing.T) {
	for _, c := range []struct {
		film      facts.Facts
		maxHeight int
		want      []int
	}{
		{film("mp4", "h264", "aac", 2), 0, []int{720, 480, 360}},
		{film("mp4", "h264", "aac", 2, size(1920, 1088), func(f *facts.Facts) { f.Bitrate = 30e6 }), 2160, []int{1080, 720, 480, 360}},
		{film("mp4", "h264", "aac", 2, size(3840, 2160)), 480, []int{480, 360}},
		{film("mp4", "h264", "aac", 2, size(320, 180), func(f *facts.Facts) { f.Bitrate = 500e3 }), 0, nil},
	} {
		var got []int
		for _, q := range playback.NewPlan(c.film, playback.ParseClient(chromium), plain(c.film),
			playback.Converters{Sound: true, Picture: true, MaxHeight: c.maxHeight, Machine: playback.Machine{Speed: 9}}).Qualities {
			got = append(got, q.Height)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%+v: got %v, want %v", c.film.Video, got, c.want)
		}
	}
}

func TestAPlanSaysWhatTheServerLacks(t *testing.T) {
	noToneMap := playback.Converters{Sound: true, Picture: true}
	for _, c := range []struct {
		film                 facts.Facts
		converters           playback.Converters
		want, reason, advice string
	}{
		{film("mkv", "h264", "aac", 2), playback.Converters{}, "direct", "as it is", "Install ffmpeg"},
		{film("mp4", "h264", "aac", 2, fragmented), playback.Converters{}, "direct!", "load the whole recording before it starts", "Install ffmpeg"},
		{film("mkv", "h264", "dts", 6), playback.Converters{}, "direct!", "cannot play DTS sound", "Install ffmpeg"},
		{film("mkv", "h264", "eac3", 6), playback.Converters{Sound: true}, "copy-stereo0",
			"cannot play Dolby Digital Plus sound, so the server converts the sound", "libx264"},
		{film("mkv", "av1", "aac", 2, hdr(facts.HDR10)), noToneMap, "direct! copy-copy0! copy-stereo0!",
			"does not show HDR", "ffmpeg-full, name it in FFMPEG_PATH"},
		{film("mkv", "hevc", "aac", 2, hdr(facts.HDR10)), noToneMap, "direct!", "cannot play HEVC video", "zscale"},
		{film("ts", "h264", "aac", 2, func(f *facts.Facts) { f.Duration = 0 }), able, "direct!", "cannot open MPEG-TS files", "how long"},
		{film("ts", "h264", "aac", 2, noIndex), able, "1080-stereo0", "cannot open MPEG-TS files, so the server converts the picture", ""},
		{facts.Facts{}, playback.Converters{}, "direct", "as it is", "Install ffmpeg"},
		{facts.Facts{}, able, "direct", "as it is", ""},
	} {
		p := playback.NewPlan(c.film, playback.ParseClient(chromium), plain(c.film), c.converters)
		if steps(p) != c.want || !strings.Contains(p.Steps[0].Reason.String(), c.reason) ||
			!strings.Contains(p.Advice.String(), c.advice) || p.Advice.IsZero() != (c.advice == "") {
			t.Errorf("got %q, %q, %q; want %q, %q, %q", steps(p), p.Steps[0].Reason, p.Advice, c.want, c.reason, c.advice)
		}
	}
}

func TestFirefoxIsToldThatMatroskaStartsLate(t *testing.T) {
	f, firefox := film("mkv", "h264", "aac", 2), playback.ParseClient("mp4,slow-mkv,h264,aac,hls")
	p := playback.NewPlan(f, firefox, plain(f), playback.Converters{})
	note := p.Steps[0].Reason.String() + " " + p.Advice.String()
	if steps(p) != "direct!" || !strings.HasPrefix(note, "This browser may take long to start MKV files. Install ffmpeg") {
		t.Errorf("without ffmpeg, got %q with the note %q", steps(p), note)
	}
	if got := steps(playback.NewPlan(f, firefox, plain(f), able)); got != "copy-copy0 copy-stereo0 1080-stereo0" {
		t.Errorf("with ffmpeg, got %q", got)
	}
}

func TestEachPlanAsksOnlyForWhatCanBeMade(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	pick := func(words string) string { all := strings.Split(words, ","); return all[r.IntN(len(all))] }
	coin := func() bool { return r.IntN(2) == 0 }
	sentences := map[texts.Message]bool{}
	for range 5000 {
		f := film(pick("mp4,mkv,ts,avi"), pick("h264,hevc,av1,mpeg2,"), pick("aac,ac3,dts,"), r.IntN(9), size(r.IntN(8000), r.IntN(5000)))
		f.Indexed, f.Video[0].HDR = coin(), pick(",,hdr10,dolby-vision")
		client := slices.DeleteFunc(playback.ParseClient(android+","+oldTV+",ts-segments,no-direct,hls-codecs,hls-h264,hls-aac"),
			func(string) bool { return r.IntN(4) == 0 })
		wish := playback.Wish{Audio: plain(f).Audio, Subtitle: r.IntN(4) - 1, Quality: r.IntN(2) * r.IntN(3000)}
		converters := playback.Converters{Sound: coin(), Picture: coin(), ToneMap: coin(), MaxHeight: r.IntN(2200)}
		p := playback.NewPlan(f, client, wish, converters)
		ok := len(p.Steps) >= 2 && p.Steps[len(p.Steps)-1].Kind == playback.External
		for _, s := range p.Steps {
			sentences[s.Reason], sentences[p.Advice] = true, true
			ok = ok && strings.HasSuffix(s.Reason.String(), ".") && len(s.Reason.String()) > 10
			if v := s.Version; v != nil {
				parsed, err := playback.ParseVersion(v.String())
				ok = ok && err == nil && parsed == *v && converters.Sound && v.Audio == wish.Audio && (v.Height > 0) == (s.Kind == playback.ConvertedPicture)
				ok = ok && v.TS == slices.Contains(client, "ts-segments")
				copiesPicture := v.Height == 0 && f.Indexed
				ok = ok && (copiesPicture || (v.Height > 0 && converters.Picture && (f.Video[0].HDR == "" || converters.ToneMap)))
			}
		}
		if !ok {
			t.Fatalf("%+v, %v, %+v, %+v: got %+v", f, client, wish, converters, p)
		}
	}
	for m := range sentences {
		if err := textstest.Check(m, m.String()); err != nil {
			t.Error(err)
		}
	}
}
