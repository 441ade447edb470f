// Package apk finds the file of the Android app that a node offers to televisions and phones, checks it, and
// reads its version.
package apk

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"strings"
)

const (
	// FileName is the name of the APK in a node's directories, and of the download.
	FileName = "teleplay.apk"
	// MaxSize is the size of the largest APK in bytes. A node keeps it in memory; a release has at most 8 MB.
	MaxSize = 64 << 20

	packageName = "app.teleplay.android"
	maxUnpacked = 4 * MaxSize // bytes of all entries together
	maxManifest = 1 << 20     // bytes; the app's manifest has about 10 KB
)

// File is a checked APK. Nobody changes it.
type File struct {
	Version     string // what people see, such as 1.2.0
	VersionCode int32  // Android installs an update only over a lower one
	Bytes       []byte
	SHA256      [sha256.Size]byte
}

// The texts of all errors continue a sentence that begins with the file, and contain nothing from it.
var (
	errNoZIP    = errors.New("is no APK, or was not copied completely")
	errDamaged  = errors.New("is damaged")
	errNoApp    = errors.New("is a ZIP archive, but no APK. If the APK is inside it, unpack it")
	errOtherApp = errors.New("is another app than TelePlay")
	errDebug    = errors.New("is a build for debugging. Build it again without DEBUG=1")
	errTooLarge = fmt.Errorf("is too large: the limit is %d MB", MaxSize>>20)
)

// Parse checks that b is a whole APK of TelePlay. It leaves the signature to Android.
func Parse(b []byte) (*File, error) {
	archive, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil {
		return nil, errNoZIP
	}
	var xml bytes.Buffer
	left := uint64(maxUnpacked)
	for _, entry := range archive.File {
		to, most := io.Discard, left
		if entry.Name == "AndroidManifest.xml" {
			xml.Reset()
			to, most = &xml, min(left, maxManifest)
		}
		if entry.UncompressedSize64 > most {
			return nil, errTooLarge
		}
		left -= entry.UncompressedSize64
		if unpack(to, entry) != nil {
			return nil, errDamaged
		}
	}
	if xml.Len() == 0 {
		return nil, errNoApp
	}
	m, ok := parseManifest(xml.Bytes())
	switch {
	case ok && m.pkg != packageName:
		return nil, errOtherApp
	case !ok || m.versionCode < 1:
		return nil, errDamaged
	case strings.HasSuffix(m.versionName, ".debug"): // see android/apk.sh
		return nil, errDebug
	case m.versionName == "":
		m.versionName = fmt.Sprint(m.versionCode)
	}
	return &File{m.versionName, m.versionCode, b, sha256.Sum256(b)}, nil
}

// unpack fails if the entry has another size or checksum than the archive says.
func unpack(to io.Writer, entry *zip.File) error {
	r, err := entry.Open()
	if err != nil {
		return err
	}
	defer r.Close()
	_, err = io.Copy(to, r)
	return err
}
