package apk

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"errors"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
	"unicode/utf16"
)

// linked returns an APK without code that aapt2 has linked, with the version 1.2.0 and the code 29975040.
func linked(t testing.TB) []byte {
	b, err := os.ReadFile("testdata/teleplay.apk")
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func pack(values ...any) (b []byte) {
	for _, v := range values {
		b, _ = binary.Append(b, binary.LittleEndian, v)
	}
	return b
}

func chunk(kind uint16, header, body []byte) []byte {
	return pack(kind, uint16(8+len(header)), uint32(8+len(header)+len(body)), header, body)
}

// encode writes a manifest. The names of the version's attributes are empty, as tools that shrink APKs leave them.
func encode(m manifest, utf8 bool) []byte {
	texts := []string{"", "", "manifest", "package", m.pkg, m.versionName}
	var offsets, pool []byte
	flags := uint32(0)
	for _, s := range texts {
		offsets = pack(offsets, uint32(len(pool)))
		if units := utf16.Encode([]rune(s)); utf8 {
			flags, pool = flagUTF8, pack(pool, uint8(len(units)), uint8(len(s)), []byte(s), uint8(0))
		} else {
			pool = pack(pool, uint16(len(units)), units, uint16(0))
		}
	}
	attribute := func(name uint32, kind uint8, value uint32) []byte {
		return pack(^uint32(0), name, ^uint32(0), uint16(8), uint8(0), kind, value)
	}
	return chunk(chunkXML, nil, pack(
		chunk(chunkStrings, pack(uint32(len(texts)), uint32(0), flags, uint32(28+len(offsets)), uint32(0)), pack(offsets, pool)),
		chunk(chunkResourceIDs, nil, pack(uint32(idVersionCode), uint32(idVersionName))),
		chunk(chunkStartTag, make([]byte, 8), pack(^uint32(0), uint32(2), []uint16{20, 20, 3, 0, 0, 0},
			attribute(0, typeDecimal, uint32(m.versionCode)), attribute(1, typeString, 5), attribute(3, typeString, 4)))))
}

func zipped(name string, content []byte) []byte {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	entry, _ := w.CreateHeader(&zip.FileHeader{Name: name})
	_, _ = entry.Write(content)
	_ = w.Close()
	return b.Bytes()
}

func apkOf(m manifest) []byte { return zipped("AndroidManifest.xml", encode(m, false)) }

func TestVersion(t *testing.T) {
	if f, err := Parse(linked(t)); err != nil || f.Version != "1.2.0" || f.VersionCode != 29975040 {
		t.Errorf("the APK from aapt2 gives %+v and the error %v", f, err)
	}
	if f, err := Parse(apkOf(manifest{packageName, "", 7})); err != nil || f.Version != "7" {
		t.Errorf("an APK without the name of its version gives %+v and the error %v, want its code as the name", f, err)
	}
}

func TestBadFiles(t *testing.T) {
	good := linked(t)
	flipped := bytes.Clone(good)
	flipped[100]++
	var bomb bytes.Buffer
	w := zip.NewWriter(&bomb)
	_, _ = w.CreateRaw(&zip.FileHeader{Name: "classes.dex", UncompressedSize64: 1 << 40})
	_ = w.Close()
	for name, c := range map[string]struct {
		file []byte
		want error
	}{
		"empty":               {nil, errNoZIP},
		"a web page":          {[]byte("<html>Not found</html>"), errNoZIP},
		"cut":                 {good[:len(good)-30], errNoZIP},
		"a wrong byte":        {flipped, errDamaged},
		"the APK in a ZIP":    {zipped(FileName, good), errNoApp},
		"a manifest as text":  {zipped("AndroidManifest.xml", []byte(`<manifest package="app.teleplay.android"/>`)), errDamaged},
		"another app":         {apkOf(manifest{"org.videolan.vlc", "3", 3}), errOtherApp},
		"a debug build":       {apkOf(manifest{packageName, "1.2.0.debug", 3}), errDebug},
		"no version code":     {apkOf(manifest{packageName, "1", 0}), errDamaged},
		"a huge entry inside": {bomb.Bytes(), errTooLarge},
	} {
		if _, err := Parse(c.file); !errors.Is(err, c.want) {
			t.Errorf("%s: got the error %v, want %v", name, err, c.want)
		}
	}
}

// Each manifest is read as it was written, in both encodings, and no beginning of it counts as a manifest.
func TestManifestsAreReadAsWritten(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	letters := []rune("ab.+-09ü語🎬")
	text := func() (s string) {
		for range r.IntN(30) {
			s += string(letters[r.IntN(len(letters))])
		}
		return s
	}
	for range 1000 {
		want := manifest{text(), text(), r.Int32()}
		xml := encode(want, r.IntN(2) == 0)
		if got, ok := parseManifest(xml); !ok || got != want {
			t.Fatalf("wrote %+v, read %+v (%v)", want, got, ok)
		}
		if got, ok := parseManifest(xml[:r.IntN(len(xml))]); ok {
			t.Fatalf("a part of a manifest was read as %+v", got)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add(linked(f))
	f.Add(encode(manifest{packageName, "1.2.0", 7}, true))
	f.Add(encode(manifest{packageName, "1.2.0", 7}, false))
	f.Fuzz(func(t *testing.T, b []byte) {
		for _, file := range [][]byte{b, zipped("AndroidManifest.xml", b)} {
			if got, err := Parse(file); err == nil && (got.Version == "" || got.VersionCode < 1) {
				t.Errorf("an accepted APK has the version %q and the code %d", got.Version, got.VersionCode)
			}
		}
	})
}

func TestFinderFollowsTheFiles(t *testing.T) {
	var log strings.Builder
	own, packaged := t.TempDir(), t.TempDir()
	finder := &Finder{Places: []Place{{own, "here"}, {packaged, "there"}}, Log: slog.New(slog.NewTextHandler(&log, nil))}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	changed := time.Unix(1_800_000_000, 0)
	put := func(dir string, b []byte) {
		changed = changed.Add(time.Second)
		must(os.WriteFile(filepath.Join(dir, FileName), b, 0o644))
		must(os.Chtimes(filepath.Join(dir, FileName), changed, changed))
	}
	want := func(text string) {
		t.Helper()
		for range 2 {
			if f, err := finder.Find(); (err == nil && f.Version != text) || (err != nil && (f != nil || err.Error() != text)) {
				t.Fatalf("found %v with the error %v, want %q", f != nil, err, text)
			}
		}
	}
	want(ErrMissing.Error())
	put(own, linked(t)[:300])
	want("The file teleplay.apk here is no APK, or was not copied completely.")
	if n := strings.Count(log.String(), filepath.Join(own, FileName)); n != 1 {
		t.Errorf("the log names the bad file %d times, want once:\n%s", n, &log)
	}
	put(own, apkOf(manifest{packageName, "1.0.0", 1}))
	want("1.0.0")
	put(own, apkOf(manifest{packageName, "1.0.1", 2})) // it has the same size
	want("1.0.1")
	must(os.Truncate(filepath.Join(own, FileName), MaxSize+1))
	want("The file teleplay.apk here is too large: the limit is 64 MB.")
	put(packaged, linked(t))
	want("1.2.0")
	put(own, apkOf(manifest{packageName, "1.0.1", 2}))
	want("1.2.0")
	put(own, apkOf(manifest{packageName, "2.0.0", 1 << 30}))
	want("2.0.0")
	must(os.Remove(filepath.Join(own, FileName)))
	must(os.Remove(filepath.Join(packaged, FileName)))
	must(os.Mkdir(filepath.Join(own, FileName), 0o755))
	want("The file teleplay.apk here is a directory or a device.")
}
